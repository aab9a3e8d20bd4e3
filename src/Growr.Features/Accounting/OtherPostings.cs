using System.Text.Json.Nodes;
using Growr.Actors.Accounting;
using Growr.Actors.Books;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Registers;

namespace Growr.Features.Accounting;

/// <summary>
/// The postings that belong to no loan: capital, the cash book, and money that waits. Their sources keep no
/// history, so a closed month stores them. What has changed since then is booked on the day of the change.
/// </summary>
/// <param name="loans">Of the same moment.</param>
/// <param name="dayOf">The day of an instant where the organization is.</param>
internal sealed class OtherPostings(PastLoans loans, Func<DateTimeOffset, DateOnly> dayOf)
{
    public required BookReader Funding
    {
        get;
        init => (field, FundingBlocks) = (value, value.LengthBlocks);
    }

    public ulong FundingBlocks { get; private init; }

    public required List<CashEntry> Cash { get; init; }

    /// <summary>Incoming transfers that are not wholly divided.</summary>
    public required List<JointTransfer> Transfers { get; init; }

    public OrderedDictionary<EntityId, WaitingMoney> Waiting { get; } = [];

    /// <summary>What networks have charged for payouts.</summary>
    public List<Posting> Fees { get; } = [];

    /// <summary>Those of closed months.</summary>
    public required List<PlacedPosting> Closed { get; init; }

    /// <summary>The arrivals whose repayments were taken out of a loan again, each with the day.</summary>
    public static IEnumerable<(EntityId Arrival, DateOnly On)> TakenBackIn(PastLoan loan)
    {
        foreach (var (on, @event) in loan.Events)
            if (@event is LoanEvents.RepaymentReversed back
                && Arrival.Behind(PaymentGateway.IdOf(loan.State.Id.Tenant, back.PaymentKey)) is { } id)
                yield return (id, on);
    }

    /// <summary>Money that waits was in its loan until the repayment was taken back.</summary>
    public void Note(IEnumerable<(EntityId Arrival, DateOnly On)> takenBack)
    {
        foreach (var (id, on) in takenBack)
            if (Waiting.TryGetValue(id, out var money) && money.On < on)
                Waiting[id] = money with { On = on };
    }

    /// <summary>Those of open days, after all loans were noted.</summary>
    public List<PlacedPosting> Open => field ??= [.. OfOpenDays()];

    private IEnumerable<PlacedPosting> OfOpenDays()
    {
        var firstOpen = loans.Calendar.FirstOpenOn;
        var isOpen = Present().ToLookup(one => one.Posting.On >= firstOpen);
        return isOpen[true].Concat(
            from one in isOpen[false].Concat(Closed.Select(Undone))
            group one by (one.Posting.ProjectKey, one.Posting.Document, one.Posting.Branch) into same
            let first = same.First()
            let lines = Posting.Of(default, "", same.Key.Document, same.SelectMany(one => one.Posting.Lines)).Lines
            where !lines.IsEmpty
            let changed = ChangedOn(first)
            let posting = Posting.Of(changed > firstOpen ? changed : firstOpen,
                $"For a closed month: {first.Posting.Text}", same.Key.Document, lines)
            let named = posting with { Reference = first.Posting.Reference, Branch = same.Key.Branch }
            select new PlacedPosting(named with { ProjectKey = same.Key.ProjectKey }, first.Place));

        static PlacedPosting Undone(PlacedPosting one) =>
            one with { Posting = one.Posting.Reversed(one.Posting.On, one.Posting.Text) };
    }

    /// <summary>The rows of capital as they are now.</summary>
    public List<JsonObject> Capital => field ??= [.. Rows(BookKeys.AllFunding).Select(row => row.Value)];

    /// <summary>All of them as their sources have them now, without corrected mistakes.</summary>
    public IEnumerable<PlacedPosting> Present() =>
    [
        .. from entry in Cash
           where entry.Status != CashEntryStatus.Reversed
           from posting in OfficePostings.Of(entry)
           select entry.Facts.Kind == CashEntryKind.Withdrawal ? new(posting, Drawn) : PlacedPosting.Of(posting),
        .. Rows(BookKeys.AllDepositsUsed).Select(LedgerRows.DepositsUsedOf)
            .Concat(CapitalWithoutMistakes().GroupBy(row => row.Text("projectKey"), LedgerRows.CapitalOf)
                .SelectMany(project =>
                    CapitalPostings.Of(new ProjectKey(project.Key), [.. project], loans.Calendar.PresentRulesFrom)))
            .Concat(Fees).Concat(Transfers.SelectMany(OfficePostings.Of)).Select(PlacedPosting.Of),
        .. Waiting.Values.SelectMany(one => one.Postings()).Select(posting => new PlacedPosting(posting, Waits)),
    ];

    /// <summary>An entry that a closed month has stored needs its reversal.</summary>
    private IEnumerable<JsonObject> CapitalWithoutMistakes()
    {
        var stored = Closed.Select(one => one.Posting.Document).ToHashSet();
        return LedgerRows.WithoutMistakes(Capital, (entry, _) => !stored.Contains(entry.Text("key")));
    }

    private DateOnly ChangedOn(PlacedPosting one)
    {
        var document = one.Posting.Document;
        if (one.Posting.ProjectKey is not null)
        {
            var day = Capital.Where(row => row.Text("key") == document || row.TextOrNull("reverts") == document)
                .Select(row => dayOf(row["at"]!.GetValue<DateTimeOffset>())).DefaultIfEmpty().Max();
            // Capital stays in the first open month: its export lists it there, and it may correct a reversal there.
            var last = BookingCalendar.EndOfMonth(loans.Calendar.FirstOpenOn);
            return day < last ? day : last;
        }
        var holder = Cash.Find(entry => entry.Key == document)?.AgentId ?? CashFloat.Office;
        var events = one.Place == Waits ? loans.EventsOf(new(loans.Tenant, EntityKinds.Arrivals, document))
            : IsOfTransfer(one.Posting) ? loans.EventsOf(new(loans.Tenant, EntityKinds.Proofs, document))
            : loans.EventsOf(CashFloat.IdOf(loans.Tenant, holder))
                .Where(stored => CashFloatEvents.PostedBy(stored.Event) == document);
        return loans.Calendar.LateOn(events.LastOrDefault()?.Offset ?? 0);
    }

    private bool IsOfTransfer(Posting posting) => posting.Lines.Any(line => line.Account == LedgerAccount.Held)
        && !Cash.Exists(entry => entry.Key == posting.Document);

    private IEnumerable<(string Key, JsonObject Value)> Rows(string prefix) =>
        Funding.Changes(prefix, 0, FundingBlocks).Select(row => (row.Key, row.Value!));

    // Places within a day. Cash is drawn before it is paid out.
    private const string Drawn = "1", Waits = "3";
}

/// <summary>Money that waits for an admin, with the day on which it came.</summary>
internal sealed record WaitingMoney(ArrivalView Arrival, DateOnly On)
{
    /// <summary>The day on which it went back to its payer; null while it waits.</summary>
    public DateOnly? LeftOn { get; init; }

    public IEnumerable<Posting> Postings() => OfficePostings.Of(Arrival, On) is var came && LeftOn is { } left
        ? [came, came.Reversed(left > On ? left : On, $"Given back: {came.Text}")]
        : [came];
}
