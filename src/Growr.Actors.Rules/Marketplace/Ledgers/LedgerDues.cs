using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Marketplace.Remote;

namespace Growr.Actors.Marketplace.Ledgers;

/// <summary>What is due by the terms that the investor has signed, from the ledger and the reader's own day.</summary>
/// <param name="Dues">Those of all rounds, oldest first.</param>
/// <param name="Principal">The senior principal that is still out.</param>
/// <param name="IsLateByBounce">Whether nothing would be late if no refund had been reverted.</param>
internal sealed record LedgerDues(ImmutableArray<CapitalDue> Dues, Money Principal, bool IsLateByBounce)
{
    public ImmutableArray<LatePayment> LatePayments { get; private init; } = [];

    public static LedgerDues Of(LedgerFacts facts, ImmutableArray<LedgerItem> items, List<EntryHistory> entries)
    {
        var none = Money.Zero(facts.Currency);
        var rounds = items.Join(entries, item => item.FundingKey, one => one.Entry.Key, (item, one) => (item, one))
            .ToLookup(pair => pair.one.Round);
        var unstated = Unstated(items, none).ToLookup(came => facts.Promises.Select(signed => signed.Round)
            .LastOrDefault(round => rounds[round].Any(pair => pair.one.IsPayment && pair.item.On <= came.On)));
        var principal = facts.Promises.SelectMany(signed => Counted(signed, withBounced: false))
            .Where(entry => entry.Kind == FundingKind.Principal)
            .Aggregate(none, (sum, one) =>
                sum + (one.Direction == FundingDirection.Incoming ? one.Amount : -one.Amount));
        var paid = RoundsOf(withBounced: false).ToList();
        return new([.. paid.SelectMany(round => round.Dues).OrderBy(due => due.On)], Money.Max(none, principal),
            !RoundsOf(withBounced: true).SelectMany(round => round.Dues).Any(due => due.DaysLate > 0))
        {
            LatePayments =
                [.. paid.SelectMany(round => LatePayment.Of(round.Dues, round.Entries)).OrderBy(late => late.DueOn)],
        };

        IEnumerable<(ImmutableArray<CapitalDue> Dues, List<CapitalDues.Entry> Entries)> RoundsOf(bool withBounced) =>
            from signed in facts.Promises
            let counted = Counted(signed, withBounced)
            where counted.Exists(entry => entry.Direction == FundingDirection.Incoming)
            let dues = CapitalDues.Of(signed.Promise.Terms, signed.Promise.Rate, facts.Currency, counted, facts.Today)
            select (dues, counted);

        List<CapitalDues.Entry> Counted((IntentId Round, SeniorPromise Promise) signed, bool withBounced) =>
            unstated[signed.Round].Aggregate(Stated(signed.Round, withBounced).ToList(),
                (before, came) => [.. before, .. Split(came.Amount, came.On, signed.Promise, before)]);

        IEnumerable<CapitalDues.Entry> Stated(IntentId round, bool withBounced) => rounds[round]
            .Select(pair => pair.one.IsPayment ? PaymentOf(pair.item, pair.one)
                : RefundOf(pair.item, withBounced && HasBounced(pair.item, round)))
            .OfType<CapitalDues.Entry>();

        // A lender reverts a refund that came back. That excuses nothing after a dispute, or after its next try.
        bool HasBounced(LedgerItem refund, IntentId round) => refund.IsReverted
            && !facts.Lines.Any(line => line.Kind == LineKind.Disputed && line.FundingKey == refund.FundingKey)
            && !rounds[round].Any(pair => pair.item is { PaymentType: FundingDirection.Outgoing, Counts: true } next
                && next.Kind == refund.Kind && next.On >= refund.On);
    }

    /// <summary>
    /// The repayments that only the investor has noted. Unconfirmed entries of about that time may be the same money,
    /// also in several parts, so only the rest counts.
    /// </summary>
    private static IEnumerable<(Money Amount, DateOnly On)> Unstated(ImmutableArray<LedgerItem> items, Money none)
    {
        var notes = items.Where(item => item.State == ItemState.NotStated).ToList();
        if (notes is [])
            yield break;
        var since = notes[0].On.AddDays(-LedgerItems.DaysApartMax);
        var stated = items.Where(item => item.On >= since).Aggregate(none, (sum, item) => sum + item.Stated());
        foreach (var note in notes)
        {
            var twice = Money.Min(stated, note.Amount);
            stated -= twice;
            yield return (note.Amount - twice, note.On);
        }
    }

    /// <summary>A note does not say what the money is, so it pays the oldest due first, and its yield first.</summary>
    private static IEnumerable<CapitalDues.Entry> Split(
        Money left, DateOnly on, SeniorPromise promise, List<CapitalDues.Entry> before)
    {
        var none = Money.Zero(left.Currency);
        var paid = before.Where(entry => entry.Direction == FundingDirection.Outgoing)
            .AggregateBy(entry => entry.Kind, none, (sum, entry) => sum + entry.Amount).ToDictionary();
        var dues = CapitalDues.Of(promise.Terms, promise.Rate, left.Currency, before, on).SelectMany(due =>
            new[] { (FundingKind.Yield, due.Yield), (FundingKind.Principal, due.Principal) });
        foreach (var (kind, due) in dues)
        {
            var covered = Money.Min(due, paid.GetValueOrDefault(kind, none));
            paid[kind] = paid.GetValueOrDefault(kind, none) - covered;
            var part = Money.Min(left, due - covered);
            left -= part;
            if (part.IsPositive)
                yield return new(FundingDirection.Outgoing, kind, part, on);
        }
    }

    // A payment that has once counted stays owed until the investor agrees that it does not.
    private static CapitalDues.Entry? PaymentOf(LedgerItem item, EntryHistory one) =>
        (one.Counts || item.State is ItemState.Changed or ItemState.Disputed)
        && one.Versions.LastOrDefault(version => version.Status == FundingRowStatus.Confirmed) is { } counted
            ? new(FundingDirection.Incoming, counted.Kind, counted.Amount,
                counted.EarnsFrom ?? (item.HasOtherDay ? item.Payment!.On : counted.ValueDate))
            : null;

    // A stated refund counts as paid unless it is disputed. If amounts or days differ, the investor's count.
    private static CapitalDues.Entry? RefundOf(LedgerItem item, bool countsAnyway) => item.Dispute is not null
        ? null
        : new(FundingDirection.Outgoing, item.Kind,
            countsAnyway ? item.Amount : Money.Min(item.Amount, item.Stated() + item.Confirmed()),
            item.HasOtherDay ? item.Arrival!.On : item.On);
}
