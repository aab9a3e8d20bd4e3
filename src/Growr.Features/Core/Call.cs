using System.Text.Json;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Repeats;

namespace Growr.Features.Core;

/// <summary>One run of a use case, for somebody who has the right to it.</summary>
/// <param name="Gate">Which the caller came through.</param>
/// <param name="Caller">Who asks.</param>
/// <param name="Scope">How far the right goes; the use case keeps within it.</param>
internal sealed record Call(Gate Gate, Caller Caller, Scope Scope)
{
    public GrowrNode Node => Gate.Node;

    /// <summary>A service that the use case needs.</summary>
    public T Get<T>() where T : notnull => Gate.Get<T>();

    public ActorId User => Caller.User;

    /// <summary>For operators and investors this is not an organization.</summary>
    public TenantId Tenant => Caller.Tenant;

    /// <summary>The ID of the caller's organization. A call that the gate has admitted can outlast a move.</summary>
    /// <exception cref="RefusedError">NOT_FOUND: the caller belongs to none.</exception>
    public TenantId OwnTenant =>
        Node.Books.ContainsKey(Tenant) ? Tenant : throw RefusedError.NotFound("No such organization.");

    /// <inheritdoc cref="OwnTenant"/>
    public Organization Organization => Node.FindOrganization(OwnTenant)!;

    /// <inheritdoc cref="OwnTenant"/>
    public TenantBooks Books => Node.BooksOf(OwnTenant);

    /// <summary>The keys of the caller's organization.</summary>
    public OrganizationKeys Keys => Get<AccountKeys>().Of(Tenant);

    public DateTimeOffset Now => Node.Now;

    /// <summary>Ends when nobody waits for the answer any more.</summary>
    public CancellationToken Stop { get; init; }

    /// <summary>The client's own ID of a command.</summary>
    public string? ClientId { private get; init; }

    public UseCase? Asked { get; init; }

    /// <summary>Null unless this call repeats a command that was carried out in full.</summary>
    public CommandReceipt? Receipt { get; init; }

    /// <summary>Null unless this call runs a command that gets a receipt, and has none yet.</summary>
    public CommandStamp? Stamp { get; init; }

    /// <summary>
    /// The last writes of a command, which need no commit of their own: if it succeeds, they are stored with its entry
    /// in the audit log, before the answer leaves. No constraint may refuse them.
    /// </summary>
    public List<Sql> WithAudit =>
        Audit?.Beside ?? throw new InvalidOperationException("Only commands of signed-in callers always get an entry.");

    /// <summary>Null unless this call runs a command of a signed-in caller.</summary>
    public Audited? Audit { get; init; }

    public override string ToString() => $"call of {Caller.Actor}";

    /// <summary>
    /// The command as entities know it, made from its sender and the client's ID. Never that ID itself: the node's own
    /// processes send commands with IDs of their own, and nobody may take one of these.
    /// </summary>
    public CommandId Command
    {
        get
        {
            var hash = ShortHashes.Sha256($"{User}\0{Input.Id(ClientId!, "commandId")}");
            return new($"api:{Convert.ToHexStringLower(hash.AsSpan(0, 20))}");
        }
    }

    /// <summary>This call as one by which somebody comes in: known again by all its arguments.</summary>
    public Attempt Attempt => Attempt.Of(
        Get<AccountKeys>(),
        JsonSerializer.Serialize<object?[]>([Asked!.ToString(), User.Value, ClientId, Asked], Wire),
        Caller.From, Caller.Site);

    /// <summary>An ID for something that this command makes; a repeat gets the same one.</summary>
    public string NewId(string kind) => Keys.MadeBy(kind, User, Command);

    /// <summary>The same for a new entity that moves money. A repeat also gets it at the next host.</summary>
    public string NewKey(string kind) => Keys.CarriedId(kind, User, Command);

    /// <summary>The business date of the caller's organization.</summary>
    /// <exception cref="RefusedError">NOT_FOUND, or ILLEGAL_STATE before its first day.</exception>
    public Task<DateOnly> TodayAsync() => Node.TodayAsync(OwnTenant);

    /// <summary>Refuses callers whose right goes elsewhere.</summary>
    /// <exception cref="RefusedError">FORBIDDEN.</exception>
    public void Needs(params ReadOnlySpan<Scope> scopes)
    {
        if (!scopes.Contains(Scope))
            throw new RefusedError(Codes.Forbidden, "Your kind of account may not do this.");
    }

    /// <summary>For what the admins of a lender set up, and a fund has no use for.</summary>
    /// <exception cref="RefusedError">FORBIDDEN.</exception>
    public void NeedsLender()
    {
        if (Caller.IsOfFund)
            throw new RefusedError(Codes.Forbidden, "Your kind of account may not do this.");
    }

    /// <summary>For searching and sorting by borrowers, which tells who they are.</summary>
    /// <exception cref="RefusedError">FORBIDDEN.</exception>
    public void NeedsPeople()
    {
        if (Caller.Key?.RefusalOf(ApiRight.ReadPeople) is { } refusal)
            throw new RefusedError(refusal);
    }

    /// <summary>Whether the table of rights gives the caller something else, too.</summary>
    public bool May(Act act) => Caller.RightTo(act) != Scope.None;

    private static readonly JsonSerializerOptions Wire = WireTypes.JsonOptions();
}
