using Growr.Features.Core.Store;
using Growr.Features.Integrations;
using Growr.Features.Tenancy;
using Growr.Node.Hosting;

namespace Growr.Features.Network.Remote;

/// <summary>A fund's investments, for what every organization has: webhooks, an export and a deletion.</summary>
internal sealed class FundInvestments(
    AccountsStore store, Holders holders, RemoteIntents intents, RemotePapers papers, RemoteViews views,
    RemoteLines lines) : IFundInvestments, IExportedFile, IDeletionGuard
{
    /// <summary>For rows with a holder ID in <c>UserId</c>.</summary>
    public static TableOwner OfHolders { get; } = new() { Where = IsOfFund };

    public static TableOwner OfIntents { get; } =
        new() { Where = $""" "IntentId" IN (SELECT "Id" FROM remote_intents WHERE {IsOfFund})""" };

    public string Name => "remote-intents.jsonl";

    public async Task<bool> BelongsAsync(EntityId investment, TenantId fund) =>
        await store.DoAsync(async db => await db.RemoteIntents.FindAsync(investment.Key)) is { } row
        && (await holders.FundOfAsync(new(row.HolderId)))?.Id == fund;

    public async IAsyncEnumerable<object> LinesAsync(TenantId tenant, BookValues books)
    {
        foreach (var deal in await OfAsync(tenant))
            yield return new
            {
                Intent = await views.OfAsync(deal),
                Contracts = await AllAsync(deal, isContract: true, hash => papers.ContractAsync(deal, hash)),
                Statements = await AllAsync(deal, isContract: false, digest => papers.TextAsync(deal, digest)),
            };
    }

    public async Task RequireDeletableAsync(TenantId tenant)
    {
        if (await lines.BindAsync(await OfAsync(tenant)))
            throw new RefusedError(Codes.IllegalState,
                "This fund has a contract or capital at a lender. It cannot be deleted until that is settled.");
    }

    private async Task<List<RemoteDeal>> OfAsync(TenantId fund) =>
        await intents.OfAsync(await holders.OfFundAsync(fund));

    private async Task<List<T>> AllAsync<T>(RemoteDeal deal, bool isContract, Func<string, Task<T>> read)
    {
        var all = new List<T>();
        foreach (var (hash, _) in (await papers.ListAsync(deal, isContract)).OrderBy(one => one.Value))
            all.Add(await read(hash));
        return all;
    }

    private const string IsOfFund = """
        ("UserId" = @p1 OR "UserId" IN (SELECT "HolderId" FROM remote_hand_overs WHERE "TenantId" = @p1 AND "IsDone"))
        """;
}
