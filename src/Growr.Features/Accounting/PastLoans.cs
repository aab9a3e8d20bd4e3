using System.Collections.Immutable;
using Growr.Actors.Accounting;
using Growr.Actors.Books;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Registers;

namespace Growr.Features.Accounting;

/// <summary>Reads an organization's loans from its events up to one offset, a few at a time.</summary>
internal sealed class PastLoans(JournalReader journal, ListReader lists, long offset)
{
    public TenantId Tenant => lists.Tenant;

    public long Offset => offset;

    public required BookingCalendar Calendar { get; init; }

    /// <summary>The book of payments, which shows at least these events.</summary>
    public required RowsBelow Payments { get; init; }

    public static async Task<PastLoans> OpenAsync(
        GrowrNode node, TenantId tenant, ImmutableArray<ClosedPeriod> closings, ProvisionTable table)
    {
        var today = await node.TodayAsync(tenant);
        // The organization's own last event: one that is being stored can have a lower offset than another's.
        var written = (await node.ListsAsync(tenant)).Read(ListTables.MarkIn).Mark?.Offset ?? 0;
        var offset = LoanReplay.ChangedAfter(node.Journal, tenant, written).Newest;
        return new(node.Journal, await node.ListsAsync(tenant), offset)
        {
            Calendar = new(DaysUntil(offset, node.Journal, tenant, today), closings, table),
            Payments = node.BooksOf(tenant).Read("payments").AsOfNow(),
        };
    }

    /// <summary>Each business date with the offset at which it began.</summary>
    public static ImmutableArray<(long, DateOnly)> DaysUntil(
        long offset, JournalReader journal, TenantId tenant, DateOnly today) =>
        [.. journal.ReadOf([BusinessDay.IdOf(tenant)], offset).SelectMany(DayBegunBy).DefaultIfEmpty((0, today))];

    /// <summary>By project and key, each before its first day.</summary>
    public IEnumerable<PastLoan> All(CancellationToken stop)
    {
        foreach (var loan in Of(lists.Loans(new()).Select(row => row.Key), offset, stop))
            yield return loan;
        // Tables that were thrown away meanwhile have ended the list early; then this refuses.
        lists.Today();
    }

    /// <summary>The loans that have events after an earlier offset.</summary>
    public List<LoanKey> ChangedAfter(long earlier) =>
        [.. LoanReplay.ChangedAfter(journal, Tenant, earlier).Loans.Select(id => new LoanKey(id.Key))];

    /// <summary>Leaves out loans that began after the offset.</summary>
    public IEnumerable<PastLoan> Of(IEnumerable<LoanKey> few) => Of(few, offset, CancellationToken.None);

    /// <summary>The same up to another offset, which is not after its own.</summary>
    public IEnumerable<PastLoan> Of(IEnumerable<LoanKey> keys, long upTo, CancellationToken stop)
    {
        foreach (var ids in keys.Select(key => LendingGateway.IdOf(Tenant, key)).Chunk(LoansPerRead))
        {
            stop.ThrowIfCancellationRequested();
            var events = journal.ReadOf(ids, upTo)
                .ToLookup(one => one.Entity, one => (one.Offset, (ILoanEvent)one.Event));
            foreach (var id in ids.Where(events.Contains))
                yield return new(id, BookedEvent.Of(events[id], Calendar));
        }
    }

    public IReadOnlyList<StoredEvent> EventsOf(EntityId entity) => journal.ReadOf([entity], offset);

    /// <summary>How each payment of a loan travelled, and its reference.</summary>
    public Func<PaymentKey, (PaymentRail, string?)> WaysOf(LoanKey loan)
    {
        var ways = Payments(BookKeys.PaymentsOf(loan)).ToDictionary(
            row => row.Value.Text("key"), row => (row.Value.Code<PaymentRail>("rail"), row.Value.TextOrNull("proof")));
        return payment => ways.TryGetValue(payment.Value, out var way) ? way : (RailOf(payment), null);
    }

    /// <summary>A loan takes a payment a moment before the book has its row.</summary>
    private PaymentRail RailOf(PaymentKey payment)
    {
        var id = PaymentGateway.IdOf(Tenant, payment);
        return EventsOf(id).Aggregate(Payment.Empty(id), (state, one) => state.Apply((IPaymentEvent)one.Event))
            .Facts!.Rail;
    }

    private static IEnumerable<(long, DateOnly)> DayBegunBy(StoredEvent stored) => stored.Event switch
    {
        BusinessDayEvents.DaysOpened opened => [(stored.Offset, opened.On)],
        BusinessDayEvents.DayClosed closed => [(stored.Offset, closed.On.AddDays(1))],
        _ => [],
    };

    public const int LoansPerRead = 100;
}
