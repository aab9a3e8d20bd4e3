using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Features.Loans;

namespace Growr.Features.Credentials;

/// <summary>
/// Ends the history in a borrower's wallet or exported file when a day with a default or write-off is closed. Both are
/// shown to other lenders without asking us, so only the status list can tell them.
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
        foreach (var stored in events.Where(one => one.Event is LoanEvents.LoanDefaulted or LoanEvents.LoanWrittenOff))
            if (await node.Lending.Find(stored.Entity.Tenant, new(stored.Entity.Key)) is { } loan
                && await lookup.BorrowerOfAsync(stored.Entity.Tenant, loan) is { } borrower)
                await EndHistoryAsync(WalletGateway.IdOf(borrower.Tenant, borrower.Id));
        return null;
    }

    private async Task EndHistoryAsync(EntityId record)
    {
        if (await node.Wallets.Find(record) is { Custodian: Custodian.Self } or { Copy: not null })
            await histories.UpdateAsync(record);
        // A borrower who has used up the day's new histories must not keep the old one that way.
        else if ((await node.Wallets.KeyHistoryAsync(record)).IsOwnKeyKnown
            && !await histories.TryUpdateAsync(record, isLook: false))
            await histories.EndAsync(record, new(Ids.NewRandom()), ActorId.System);
    }
}
