using System.Linq.Expressions;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Investing;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Remote;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Remote;

/// <summary>Finds the investments on other nodes, sends commands to them, and encrypts what is typed.</summary>
internal sealed class RemoteIntents(
    AccountsStore store, EntityGateway entities, KnownOrganizations organizations, AccountKeys keys, Holders holders,
    TimeProvider clock)
{
    /// <summary>The most open or new projects of one investor at one lender, who could invent any number.</summary>
    public const int ProjectsMax = 100;

    private const int NewForDays = 30;

    /// <exception cref="RefusedError">NOT_FOUND, also for somebody else's.</exception>
    public async Task<RemoteDeal> OwnAsync(Call call, string id)
    {
        var (wanted, own) = (Input.Id(id), (await holders.OfAsync(call.Caller)).ConvertAll(one => one.Value));
        return (await WhereAsync(row => row.Id == wanted && own.Contains(row.HolderId))).SingleOrDefault()
            ?? throw RefusedError.NotFound("No such intent.");
    }

    /// <summary>The caller's in one project, oldest first. Only hand-overs can give a fund more than one.</summary>
    public async Task<List<RemoteDeal>> InAsync(Caller caller, string organizationDid, ProjectKey project)
    {
        var ids = (await holders.OfAsync(caller)).ConvertAll(holder => IdOf(holder, organizationDid, project));
        return [.. (await WhereAsync(row => ids.Contains(row.Id))).OrderBy(deal => deal.Row.CreatedAt)];
    }

    /// <summary>Those of a person, or of the caller's fund.</summary>
    public async Task<List<RemoteDeal>> OfAsync(Caller caller) => await OfAsync(await holders.OfAsync(caller));

    public Task<List<RemoteDeal>> OfAsync(List<ActorId> holderIds)
    {
        var ids = holderIds.ConvertAll(one => one.Value);
        return WhereAsync(row => ids.Contains(row.HolderId));
    }

    public Task<List<RemoteDeal>> OfAsync(MetLenderRow met) =>
        WhereAsync(row => row.HolderId == met.HolderId && row.OrganizationDid == met.OrganizationDid);

    /// <summary>Those with capital in their project: all, or those at one node.</summary>
    public async Task<List<RemoteDeal>> FundedAsync(string? nodeDid = null)
    {
        var there = nodeDid is null ? [] : (await organizations.OfNodeAsync(nodeDid)).ConvertAll(one => one.Did);
        return (await WhereAsync(row => nodeDid == null || there.Contains(row.OrganizationDid)))
            .FindAll(deal => deal.State.Kept is { IsFunded: true });
    }

    /// <summary>It follows from its parts, so it is the same after a restore.</summary>
    public string IdOf(ActorId investor, string organizationDid, ProjectKey project) =>
        keys.MadeBy($"remote intent at {organizationDid}", investor, new CommandId(project.Value));

    /// <summary>Finds or makes the deal for a project.</summary>
    /// <returns>Null if the investor has too many projects at this lender.</returns>
    public async Task<RemoteDeal?> OpenAsync(MetLenderRow met, ProjectKey project, string name, Currency currency)
    {
        var id = IdOf(new(met.HolderId), met.OrganizationDid, project);
        if (await store.DoAsync(db => db.RemoteIntents.FindAsync(id).AsTask()) is { } known)
            return await DealAsync(known);
        var ended = await store.DoAsync(CountAsync) < ProjectsMax
            ? 0
            : (await OfAsync(met)).Count(deal => !Counts(deal));
        var row = await store.DoAsync(async db => await db.RemoteIntents.FindAsync(id) ?? await AddAsync(db));
        return row is null ? null : await DealAsync(row);

        Task<int> CountAsync(AccountsDb db) => db.RemoteIntents
            .CountAsync(one => one.HolderId == met.HolderId && one.OrganizationDid == met.OrganizationDid);

        async Task<RemoteIntentRow?> AddAsync(AccountsDb db) => await CountAsync(db) >= ProjectsMax + ended
            ? null
            : db.RemoteIntents.Add(new()
            {
                Id = id,
                HolderId = met.HolderId,
                OrganizationDid = met.OrganizationDid,
                ProjectKey = project.Value,
                Project = TypedText.OneLine(name),
                Currency = currency.Code,
                CreatedAt = clock.GetUtcNow(),
            }).Entity;
    }

    /// <summary>Whether the investor has 80 % of the projects that they can have at the lender of a deal.</summary>
    public async Task<bool> HasManyAsync(RemoteDeal deal) =>
        new Fullness((await WhereAsync(AtLenderOf(deal))).Count(Counts), ProjectsMax).IsNearLimit;

    /// <summary>The length of all statements that the lender of a deal sends its investor at each visit.</summary>
    public Task<long> StatementCharsAsync(RemoteDeal deal) =>
        store.DoAsync(db => db.RemoteIntents.Where(AtLenderOf(deal)).SumAsync(row => row.StatementChars));

    public Task<bool> HasDoneAsync(string id, CommandId command) => entities.HasDone(RemoteDeal.EntityOf(id), command);

    public async Task SendAsync(IRemoteIntentCommand command) => (await entities.Send(command)).OrThrow();

    /// <summary>The account for repayments in the acceptance that waits for a signature; null without one.</summary>
    public string? AcceptedAccount(RemoteDeal deal) =>
        deal.State.Agreed is { Action: RemoteAction.AcceptInvitation } accepted
            ? (string?)Open<JsonObject>(deal.Id, accepted.Arguments)["commitment"]!["investorAddress"]
            : null;

    public string Seal<T>(string id, T value) =>
        keys.SealAlike(id, RemoteIntent.Kind, JsonSerializer.Serialize(value, PeerJson.WithoutNulls));

    public T Open<T>(string id, string box) =>
        JsonSerializer.Deserialize<T>(keys.OpenAlike(id, RemoteIntent.Kind, box), PeerJson.Options)!;

    private static Expression<Func<RemoteIntentRow, bool>> AtLenderOf(RemoteDeal deal) =>
        row => row.HolderId == deal.Row.HolderId && row.OrganizationDid == deal.OrganizationDid;

    // A new one counts for a while in any case, or a lender could invent ended ones without end.
    private bool Counts(RemoteDeal deal) =>
        deal.State.Step is not null || deal.State.Binds || (deal.Status is { } status && Intent.MayEnd(status))
        || deal.Row.CreatedAt > clock.GetUtcNow().AddDays(-NewForDays);

    private async Task<List<RemoteDeal>> WhereAsync(Expression<Func<RemoteIntentRow, bool>> isWanted)
    {
        var deals = new List<RemoteDeal>();
        var lenders = new Dictionary<string, KnownOrganization>();
        foreach (var row in await store.DoAsync(db => db.RemoteIntents.AsNoTracking().Where(isWanted).ToListAsync()))
        {
            var deal = await DealAsync(row, lenders.GetValueOrDefault(row.OrganizationDid));
            lenders[row.OrganizationDid] = deal.Lender;
            deals.Add(deal);
        }
        return deals.FindAll(deal => deal.State.Exists);
    }

    private async Task<RemoteDeal> DealAsync(RemoteIntentRow row, KnownOrganization? lender = null) => new(
        row,
        lender ?? (await organizations.FindAnyAsync(row.OrganizationDid))!,
        (await entities.Query<RemoteIntent>(new GetRemoteIntent(RemoteDeal.EntityOf(row.Id))))!);
}
