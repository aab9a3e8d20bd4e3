using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Growr.Features.Investing;
using Growr.Features.Loans;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Watching;

/// <summary>
/// Money that the node has seen on a chain or by Lightning, newest first. Admins see all of it. Borrowers and agents
/// must name a loan, and investors an intent.
/// </summary>
/// <param name="ProjectKey">Only that for this project.</param>
/// <param name="LoanKey">Only that for this loan.</param>
/// <param name="Provider">Only that on this rail, such as BITCOIN.</param>
/// <param name="IntentId">Only that for this intent.</param>
/// <param name="Unmatched">True for only what needs an admin: see `assignArrival` and `dismissArrival`.</param>
[Needs(Act.ReadProjects, InSuspension = true)]
internal sealed record GetPayments(
    ProjectKey? ProjectKey = null, LoanKey? LoanKey = null, string? Provider = null, IntentId? IntentId = null,
    bool Unmatched = false) : ListQuery<CountedPage<ArrivedMoney>>
{
    protected override async Task<CountedPage<ArrivedMoney>> RunAsync(Call call)
    {
        var (tenant, store) = (await TenantAsync(call), call.Get<AccountsStore>());
        var provider = Provider is null ? null : Input.Id(Provider);
        if (!call.Get<Wallets>().AreInUse)
            return new(this.EmptyPage<ArrivedMoney>(), 0);
        var page = await this.ReadAsync<ArrivedMoney>("seen/", async (after, size) =>
        {
            var rows = await store.DoAsync(async db => await (await BehindAsync(Wanted(db), db, tenant, after))
                .OrderByDescending(row => row.SeenAt).ThenBy(row => row.Key).Take(size + 1).ToListAsync());
            var shown = await Task.WhenAll(rows.Take(size).Select(call.Get<WatchedMoney>().ShownAsync));
            return ([.. shown.Select(one => call.May(Act.MoveLoans) ? one : ForPayer(one))], rows.Count > size);
        }, money => money.Key);
        return new(page, await store.DoAsync(db => Wanted(db).CountAsync()));

        IQueryable<SightingRow> Wanted(AccountsDb db)
        {
            var (project, loan, intent) = (ProjectKey?.Value, LoanKey?.Value, IntentId?.Value);
            var rows = db.SightingsOf(tenant).Where(row =>
                (project == null || row.ProjectKey == project) && (loan == null || row.LoanKey == loan)
                && (intent == null || row.IntentId == intent) && (provider == null || row.Provider == provider));
            return Unmatched ? rows.Where(row => row.IsListed) : rows;
        }
    }

    private async Task<TenantId> TenantAsync(Call call)
    {
        if (call.May(Act.MoveLoans))
            return call.OwnTenant;
        if (IntentId is { } intent)
            return (await call.Get<IntentDesk>().IntentAsync(With(Act.HandleIntents), intent)).Id.Tenant;
        await With(Act.ReadLoans).LoanAsync(
            LoanKey ?? throw new RefusedError(Codes.Forbidden, "Your kind of account may not do this."));
        return call.OwnTenant;

        Call With(Act act) => call with { Scope = call.Caller.RightTo(act) };
    }

    private static async Task<IQueryable<SightingRow>> BehindAsync(
        IQueryable<SightingRow> rows, AccountsDb db, TenantId tenant, string? key)
    {
        if (key is null)
            return rows;
        var at = (await db.Sightings.FindAsync(tenant.Value, key) ?? throw Paging.NoCursor).SeenAt;
        return rows.Where(row => row.SeenAt < at || (row.SeenAt == at && row.Key.CompareTo(key) > 0));
    }

    // An explorer would learn who has paid a loan.
    private static ArrivedMoney ForPayer(ArrivedMoney money) =>
        money with { Wish = null, ProofUrl = money.LoanKey is null ? money.ProofUrl : null };
}
