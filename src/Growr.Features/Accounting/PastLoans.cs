using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Growr.Actors.Accounting;
using Growr.Actors.Books;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Registers;

namespace Growr.Features.Accounting;

/// <summary>Reads an organization's loans from its events up to one offset, a few at a time.</summary>
internal sealed class PastLoans(JournalReader journal, ListReader lists, long offset, Action replayed)
{
    public TenantId Tenant => lists.Tenant;

    public long Offset => offset;

    public required BookingCalendar Calendar { get; init; }

    /// <summary>The book of payments, which shows at least these events.</summary>
    public required RowsBelow Payments { get; init; }

    /// <summary>The loans that this reading leaves out; null if it has all.</summary>
    public EndedLoans? Ended { get; private init; }

    public static async Task<PastLoans> OpenAsync(
        GrowrNode node, TenantId tenant, ImmutableArray<ClosedPeriod> closings, ProvisionTable table, Action replayed)
    {
        var today = await node.TodayAsync(tenant);
        // The organization's own last event: one that is being stored can have a lower offset than another's.
        var written = (await node.ListsAsync(tenant)).Read(ListTables.MarkIn).Mark?.Offset ?? 0;
        var offset = LoanReplay.ChangedAfter(node.Journal, tenant, written).Newest;
        return new(node.Journal, await node.ListsAsync(tenant), offset, replayed)
        {
            Calendar = new(DaysUntil(offset, node.Journal, tenant, today), closings, table),
            Payments = node.BooksOf(tenant).Read("payments").AsOfNow(),
        };
    }

    /// <summary>Each business date with the offset at which it began.</summary>
    public static ImmutableArray<(long, DateOnly)> DaysUntil(
        long offset, JournalReader journal, TenantId tenant, DateOnly today) =>
        [.. journal.ReadOf([BusinessDay.IdOf(tenant)], offset).SelectMany(DayBegunBy).DefaultIfEmpty((0, today))];

    public PastLoans Without(EndedLoans ended) =>
        new(journal, lists, offset, replayed) { Calendar = Calendar, Payments = Payments, Ended = ended };

    /// <summary>By project and key, each before its first day.</summary>
    public IEnumerable<PastLoan> All(CancellationToken stop)
    {
        var keys = Ended is null ? lists.Loans(new()).Select(row => row.Key) : InListOrder(Ended.ActiveKeys);
        foreach (var loan in Of(keys, stop))
            yield return loan;
        // Tables that were thrown away meanwhile have ended the list early; then this refuses.
        lists.Today();
    }

    /// <summary>Prefixes of the book of payments, in order, that cover all its rows that matter to a period.</summary>
    public IEnumerable<string> PaymentPrefixes(DateOnly from, DateOnly until) => Ended is null
        ? [BookKeys.AllPayments]
        // A payment that waits or was rejected does not make its loan active.
        : lists.Payments(new() { FromOn = from, UntilOn = until }, PaymentOrder.On).Select(payment => payment.LoanKey)
            .Union(Ended.ActiveKeys).Select(BookKeys.PaymentsOf).Order(StringComparer.Ordinal);

    /// <summary>The loans that have events after an earlier offset.</summary>
    public List<LoanKey> ChangedAfter(long earlier) =>
        [.. LoanReplay.ChangedAfter(journal, Tenant, earlier).Loans.Select(id => new LoanKey(id.Key))];

    /// <summary>Leaves out loans that began after the offset.</summary>
    public IEnumerable<PastLoan> Of(IEnumerable<LoanKey> keys, CancellationToken stop) =>
        Of(keys, offset, Calendar, stop);

    /// <summary>Some loans with the events and days that an earlier count gave them.</summary>
    public IEnumerable<PastLoan> AsCountedIn(EndedLoans count, IEnumerable<LoanKey> keys, CancellationToken stop) =>
        Of(keys, count.Offset, Calendar with { Closings = count.Closings }, stop);

    public IReadOnlyList<StoredEvent> EventsOf(EntityId entity) => journal.ReadOf([entity], offset);

    /// <summary>For each payment, the number of its guarantee; null for the borrower's money.</summary>
    public Dictionary<PaymentKey, int?> GuaranteesOf(IEnumerable<PaymentKey> payments) => journal
        .ReadOf(payments.Select(key => PaymentGateway.IdOf(Tenant, key)), long.MaxValue)
        .Select(stored => stored.Event).OfType<PaymentEvents.PaymentAdded>()
        .ToDictionary(added => added.PaymentKey, added => added.Facts.Guarantee);

    /// <summary>The account of money that each payment of a loan has changed, and its reference.</summary>
    public Func<PaymentKey, (LedgerAccount?, string?)> WaysOf(LoanKey loan)
    {
        var ways = Payments(BookKeys.PaymentsOf(loan)).ToDictionary(
            row => row.Value.Text("key"), row => (AccountIn(row.Value), row.Value.TextOrNull("proof")));
        return payment => ways.TryGetValue(payment.Value, out var way) ? way : (AccountOf(payment), null);

        static LedgerAccount? AccountIn(JsonObject row) => row.TextOrNull("method") == "MOVED"
            ? null
            : LedgerAccount.Of(row.Code<PaymentRail>("rail"), row["bankAccount"]?.GetValue<int>());
    }

    private IEnumerable<PastLoan> Of(
        IEnumerable<LoanKey> keys, long upTo, BookingCalendar calendar, CancellationToken stop)
    {
        foreach (var ids in keys.Select(key => LendingGateway.IdOf(Tenant, key)).Chunk(LoansPerRead))
        {
            stop.ThrowIfCancellationRequested();
            var events = journal.ReadOf(ids, upTo)
                .ToLookup(one => one.Entity, one => (one.Offset, (ILoanEvent)one.Event));
            foreach (var id in ids.Where(events.Contains))
            {
                replayed();
                yield return new(id, BookedEvent.Of(events[id], calendar, HasBounced, TransferOf));
            }
        }
    }

    private IEnumerable<LoanKey> InListOrder(IEnumerable<LoanKey> keys) => keys.Chunk(LoansPerRead)
        .SelectMany(some => lists.LoansOf(some).Values, (_, row) => (row.Id, row.Key))
        .OrderBy(row => row.Id, StringComparer.Ordinal).Select(row => row.Key);

    /// <summary>A loan takes a payment a moment before the book has its row.</summary>
    private LedgerAccount? AccountOf(PaymentKey payment) =>
        PaymentOf(payment).Facts is { Move: null } facts ? LedgerAccount.Of(facts.Rail, facts.BankAccount) : null;

    /// <summary>Whether the money of a reversed payment has really come and gone. Cash does not bounce.</summary>
    private bool HasBounced(PaymentKey payment) => PaymentOf(payment) is
    {
        WasEnteredWrongly: false,
        Method: not (ConfirmationMethod.TopUp or ConfirmationMethod.Moved),
        Facts.Rail: not PaymentRail.Cash,
    };

    private (PaymentRail, string?) TransferOf(PaymentKey key)
    {
        var payment = PaymentOf(key);
        var facts = payment.Facts!;
        return (facts.Rail, (payment.Proof ?? facts.Proof) is { } proof ? Reference.Canonical(proof) : null);
    }

    private Payment PaymentOf(PaymentKey payment)
    {
        var id = PaymentGateway.IdOf(Tenant, payment);
        return EventsOf(id).Aggregate(Payment.Empty(id), (state, one) => state.Apply((IPaymentEvent)one.Event));
    }

    private static IEnumerable<(long, DateOnly)> DayBegunBy(StoredEvent stored) => stored.Event switch
    {
        BusinessDayEvents.DaysOpened opened => [(stored.Offset, opened.On)],
        BusinessDayEvents.DayClosed closed => [(stored.Offset, closed.On.AddDays(1))],
        _ => [],
    };

    public const int LoansPerRead = 100;
}
