using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Features.Loans;

namespace Growr.Features.Credentials;

/// <summary>
/// Ends the history in a borrower's wallet or exported file when a day with a default, a write-off or another full week
/// of arrears is closed. Both are shown to other lenders without asking us, so only the status list can tell them.
/// </summary>
internal sealed class WalletDefaults(GrowrNode node, AccountsStore store, LoanLookup lookup, CreditHistories histories)
    : Job<TenantId>("wallet-defaults")
{
    public static readonly Mark<long> Cursor = Mark.Position("wallet-defaults");

    private readonly JournalFollower _journal = new(node, store, Cursor);

    public override IReadOnlyCollection<string> Kinds { get; } = [EntityKinds.Days];

    public override int KeysAtOnceMax => 1;

    // The next day's end continues a run that a restart has cut.
    public override Task<IEnumerable<TenantId>> FindAsync() => Found([]);

    protected override IEnumerable<TenantId> WokenBy(TenantId tenant, IEnumerable<TenantId> waiting) => [tenant];

    public override async Task<Next> RunAsync(TenantId tenant, CancellationToken stop)
    {
        while (await _journal.NextAsync(tenant, UpdateAsync))
            stop.ThrowIfCancellationRequested();
        return Next.Done;
    }

    private async Task<Func<AccountsDb, Task>?> UpdateAsync(IReadOnlyList<StoredEvent> events)
    {
        foreach (var stored in events.Where(IsBadNews))
            if (await node.Lending.Find(stored.Entity.Tenant, new(stored.Entity.Key)) is { } loan
                && (stored.Event is not LoanEvents.LoanAged || loan.Status != LoanStatus.Defaulted)
                && await lookup.BorrowerOfAsync(stored.Entity.Tenant, loan) is { } borrower)
                await EndHistoryAsync(WalletGateway.IdOf(borrower.Tenant, borrower.Id));
        return null;
    }

    // Each history takes a place in the status list for good, so arrears count by weeks, and only until a default.
    private static bool IsBadNews(StoredEvent stored) =>
        stored.Event is LoanEvents.LoanDefaulted or LoanEvents.LoanWrittenOff
        || (stored.Event is LoanEvents.LoanAged { DaysPastDue: > 0 and var days } && days % 7 == 0);

    private async Task EndHistoryAsync(EntityId record)
    {
        var kept = await node.Wallets.Find(record);
        if (kept is { Custodian: Custodian.Self, IsErased: false })
            await histories.CollectAsync(record, WalletGateway.HolderOf(kept));
        else if (kept is { Copy: not null })
            await histories.UpdateAsync(record);
        // A borrower who has used up the day's new histories must not keep the old one that way.
        else if ((await node.Wallets.KeyHistoryAsync(record)).IsOwnKeyKnown
            && !await histories.TryUpdateAsync(record, isLook: false))
            await histories.EndAsync(record, new(Ids.NewRandom()), ActorId.System);
    }
}
