using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Growr.Actors.Books;
using Growr.Actors.Funding;
using Growr.Actors.Investing;
using Growr.Actors.Marketplace.Ledgers;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Investing;

namespace Growr.Features.Ledgers;

/// <summary>
/// Looks for new warnings every hour, because time alone raises some. Its keys are the lenders of this node, and the
/// node itself for the investments on other nodes.
/// </summary>
internal sealed class WarningJob(
    GrowrNode node, LocalLedgers ledgers, ILedgersElsewhere elsewhere, WarningPost post, Outbox outbox,
    IntentDesk desk, UserAccounts users)
    : Job<TenantId>("warnings")
{
    private readonly ConcurrentDictionary<EntityId, Stamp> _seen = [];

    private sealed record Stamp(DateOnly On, long Version, int? Entries, HealthState? State);

    public override TimeSpan FindEvery => TimeSpan.FromHours(1);

    public override TimeSpan AfterFault => TimeSpan.FromMinutes(10);

    public override int KeysAtOnceMax => 2;

    public override Task<IEnumerable<TenantId>> FindAsync() => Found(
    [
        MembershipRules.Node,
        .. node.Organizations.Where(one => !one.IsSandbox && !one.IsFund).Select(one => one.Id).Where(node.Has),
    ]);

    public override async Task<Next> RunAsync(TenantId key, CancellationToken stop)
    {
        await (key == MembershipRules.Node ? elsewhere.WarnAsync(stop) : WarnAsync(key, stop));
        return Next.Rest(TimeSpan.FromSeconds(10));
    }

    /// <summary>
    /// A ledger reads all entries of its project, so it is made only once a day, and when its intents, the entries or
    /// the project's state have changed. An investment counts as seen when the caller asks for the next.
    /// </summary>
    public async IAsyncEnumerable<(EntityId Place, ActorId Investor, ProjectKey Project)> ChangedAsync(
        TenantId lender, [EnumeratorCancellation] CancellationToken stop)
    {
        // A new organization has no date for a moment.
        if (await node.Dates.OfAsync(lender) is not { } today)
            yield break;
        var books = node.BooksOf(lender);
        var places = books.ReadIfSound("funding", IntentRows.All)
            .Select(one => (one.Project, Place: IntentGateway.IdOf(lender, one.Id)));
        var named = books.ReadIfSound("funding", WithoutContract).ToDictionary(
            one => (one.Project, Place: desk.Between(one.Investor, lender, one.Project)), one => one.Investor);
        foreach (var project in places.Union(named.Keys).ToLookup(one => one.Project, one => one.Place))
        {
            var account = await node.Funding.Find(lender, project.Key);
            var entries = account?.Rows.Count(one => one.Status != FundingRowStatus.Detected);
            foreach (var place in project)
            {
                stop.ThrowIfCancellationRequested();
                var view = await node.Intents.Find(place);
                var stamp = new Stamp(today, view?.Version ?? 0, entries, account?.Senior?.State);
                if (_seen.GetValueOrDefault(place) == stamp)
                    continue;
                // Guests are warned by their own nodes.
                if (view?.Intents.FirstOrDefault(one => one.Contract?.Investor is not null) is { } intent)
                {
                    if (!GuestId.IsOne(intent.Investor))
                        yield return (place, intent.Investor, project.Key);
                }
                else if (named.TryGetValue((project.Key, place), out var investor)
                    && await users.FindAsync(investor) is { Type: UserType.Investor })
                    yield return (place, investor, project.Key);
                _seen[place] = stamp;
            }
        }
    }

    protected override TenantId? OwnerOf(TenantId key) => key == MembershipRules.Node ? null : key;

    private async Task WarnAsync(TenantId lender, CancellationToken stop)
    {
        await foreach (var (place, investor, project) in ChangedAsync(lender, stop))
        {
            var own = await ledgers.OfAsync(lender, investor, project);
            await post.TellAsync(place.Key, own.Ledger.Warnings, (news, command) => IsToldByLender(news, own.Ledger)
                ? Task.CompletedTask
                : outbox.TellAsync(Notice.InvestmentWarning, investor, lender, command));
        }
    }

    // The lender can type any reference, which need not be the ID of an account.
    private static IEnumerable<(ProjectKey Project, ActorId Investor)> WithoutContract(BookReader book) =>
        book.Rows(BookKeys.AllFunding).Select(row => row.Value)
            .Where(row => row["intentId"] is null && Ids.IsValid((string?)row["investorRef"]))
            .Select(row => (new ProjectKey((string)row["projectKey"]!), new ActorId((string)row["investorRef"]!)))
            .Distinct();

    // The lender's own letter tells of each new state, and of the missed day that has caused it. It counts a disputed
    // refund as paid, so it says nothing of a breach that follows from one.
    private static bool IsToldByLender(List<LedgerWarning> news, Ledger ledger) => ledger.Disputed.IsZero
        && news.Exists(one => one.Code == LedgerWarnings.Breach)
        && news.TrueForAll(one => one.Code is LedgerWarnings.Breach or LedgerWarnings.Overdue);
}
