using System.Collections.Frozen;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Wording;
using Growr.Features.Integrations;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Features.Tenancy;

namespace Growr.Web.Portals.Access;

/// <summary>
/// Finds the names behind the IDs of the audit log, each once, with the rights of the reader. The log itself has no
/// names, so an erased person is gone from it too.
/// </summary>
internal sealed class AuditNames(Visit visit)
{
    private static readonly FrozenDictionary<string, Type?> Targets = typeof(UseCase).Assembly.GetTypes()
        .Where(type => type.IsSubclassOf(typeof(UseCase)) && !type.IsAbstract).Select(UseCaseInfo.Of)
        .Where(info => info.IsCommand).ToFrozenDictionary(info => info.Name, TargetOf);

    private readonly Dictionary<(Type?, string), Named?> _known = [];
    private List<ApiKey>? _keys;

    private Words T => visit.Words;

    private bool IsOffice => Places.IsOffice(visit);

    public async Task<Named> ActorAsync(string id) =>
        await FindAsync(typeof(ActorId), id) ?? new(T["Somebody from outside"], null);

    /// <returns>Null if it is about nothing else that has a name, or the reader may not see it.</returns>
    public async Task<Named?> TargetAsync(AuditEntry entry) => entry.Target is not { } id || id == entry.Actor ? null
        : entry.Action == "export" ? new(T.Name(id), null)
        : entry.Action == LoanRefSearch.Action ? await FindAsync(typeof(LoanKey), id)
        : await FindAsync(Targets.GetValueOrDefault(entry.Action), id);

    /// <summary>The kind of ID that <see cref="Audited"/> notes: an argument, or else what came to be.</summary>
    private static Type? TargetOf(UseCaseInfo command)
    {
        var answer = command.Type.BaseType!.GenericTypeArguments.FirstOrDefault();
        var type = (command.IdArguments is [var first, ..] ? first : answer?.GetProperty("Key")
            ?? answer?.GetProperty("Id") ?? answer?.GetProperty("User")?.PropertyType.GetProperty("Id"))?.PropertyType;
        return type is null ? null : Nullable.GetUnderlyingType(type) ?? type;
    }

    private async Task<Named?> FindAsync(Type? kind, string id) => _known.TryGetValue((kind, id), out var known)
        ? known
        : _known[(kind, id)] = kind?.Name switch
        {
            _ when !Ids.IsValid(id) => null,
            nameof(ActorId) => await PersonAsync(new(id)) ?? await KeyAsync(id),
            nameof(TenantId) when !IsOffice && await visit.AskAsync(new GetOrganization(new(id))) is { } one =>
                new(one.Name, $"node/organizations/{id}"),
            nameof(ProjectKey) when IsOffice && await visit.AskAsync(new GetProject(new(id))) is { } project =>
                new(project.Offer.Name, $"office/projects/{id}"),
            nameof(LoanKey) when IsOffice => await LoanAsync(new(id), null),
            nameof(PaymentKey) when IsOffice && await visit.AskAsync(new GetPayment(new(id))) is { } payment =>
                await LoanAsync(payment.Facts.LoanKey, payment.Facts.Amount),
            _ => null,
        };

    private async Task<Named?> PersonAsync(ActorId id) => await visit.AskAsync(new GetUser(id)) switch
    {
        null => null,
        { Status: UserStatus.Erased } => new(T["Name erased"], null),
        var one => new(one.Name, IsOffice && one.Tenant == visit.Caller.Tenant ? $"office/people/{id}" : null),
    };

    private async Task<Named?> KeyAsync(string id) =>
        visit.May(Act.ManageOrganization)
        && (_keys ??= await visit.AllAsync(new ListApiKeys())).Find(key => key.Id.Value == id) is { } found
            ? new(T["API key {0}", found.Name], "office/settings/keys")
            : null;

    private async Task<Named?> LoanAsync(LoanKey key, Money? paid)
    {
        if (await visit.AskAsync(new GetLoan(key)) is not { } loan)
            return null;
        var name = (await visit.BorrowersAsync([loan.UserDid])).GetValueOrDefault(loan.UserDid)?.Name
            ?? T["Name erased"];
        return new(paid is null ? T["{0}, loan of {1}", name, loan.ContractAmount] : $"{name}, {T.Of(paid)}",
            $"office/loans/{key}");
    }

    /// <summary>A name, and the page that it leads to.</summary>
    internal sealed record Named(string Text, string? Path);
}
