using System.Text.Json.Nodes;
using Growr.Actors.Accounting;
using Growr.Actors.Books;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Features.Accounting;
using Growr.Features.Registers;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Features.Exports;

/// <summary>
/// The loans, payments and capital of a period as they stood on its last day. They have the days of the journal, so
/// the rows of a closed month stay as they are.
/// </summary>
internal sealed class PastRows(PastLoans loans, DateOnly from, DateOnly until, LedgerView view, CancellationToken stop)
{
    private readonly DateOnly _last = until < loans.Calendar.Today ? until : loans.Calendar.Today;

    /// <summary>Whether the books have its rows without a replay, as for a period of all days so far.</summary>
    public bool IsAsOfToday => from == DateOnly.MinValue && until >= loans.Calendar.Today;

    public bool IsIn(DateOnly day) => day >= from && day <= until;

    /// <summary>Those that were applied for, were running or have changed in the period.</summary>
    public IEnumerable<ExportedLoan> Loans() => from > _last ? [] : loans.All(stop)
        .Where(loan => loan.GoTo(_last).State is { Status: not null } state
            && (loan.IsRunning || IsIn(state.Application!.On) || loan.Events.Any(IsChange)))
        .Select(loan => loan.StateIn(loans.Calendar))
        .Select(loan => new ExportedLoan(
            LoanEntry.Of(loan, _last)!, loan.Disbursement?.On, loan.Disbursement?.Amount, loan.WrittenOffOn,
            loan.Account?.Waived, loan.Contract!.Terms.InterestRate, loan.Contract.DurationPeriods));

    /// <summary>The risk of each project on the last day; without a project, that of all in a currency.</summary>
    public IEnumerable<(ProjectKey? Project, PortfolioRisk Risk)> Risks()
    {
        var replayed =
            from loan in loans.All(stop)
            let state = loan.GoTo(_last).State
            where state.Account is not null && view.Shows(state.Branch)
            let risk = PortfolioRisk.Of(state.Account!.Currency, Exposure.Of(state.Account), _last)
            select (Project: state.Application!.ProjectKey, Risk: risk);
        var ended = (loans.Ended?.ProjectsIn(view) ?? [])
            .Select(lent => (lent.Project, Risk: PortfolioRisk.Of(lent.Currency, [], _last)));
        var shares =
            from loan in replayed.Concat(ended).OrderBy(loan => BookKeys.Loan(loan.Project, ""), StringComparer.Ordinal)
            from project in (ProjectKey?[])[loan.Project, null]
            select (Key: (Project: project, loan.Risk.Principal.Currency), loan.Risk);
        return shares
            .AggregateBy(one => one.Key, key => PortfolioRisk.Of(key.Currency, [], _last), (sum, one) => new(
                sum.Principal + one.Risk.Principal, sum.WrittenOff + one.Risk.WrittenOff, sum.AtRisk + one.Risk.AtRisk))
            .OrderBy(one => one.Key.Project is null).Select(one => (one.Key.Project, one.Value));
    }

    /// <summary>
    /// Those booked or taken back in the period; for open days also those that never counted. Mistakes that the journal
    /// leaves out are left out here too.
    /// </summary>
    public IEnumerable<ExportedPayment> Payments()
    {
        var rows = loans.PaymentPrefixes(from, until).SelectMany(prefix => loans.Payments(prefix))
            .Select(row => ExportedPayment.Of(row.Value));
        var listed = IsAsOfToday
            ? rows.Where(row => IsIn(row.Entry.On)).Chunk(PastLoans.LoansPerRead).SelectMany(WithoutMistakes)
            : rows.Where(row => row.Entry.On <= until).Chunk(PastLoans.LoansPerRead).SelectMany(AsTheyStood);
        return listed.Chunk(PastLoans.LoansPerRead).SelectMany(WithGuarantees);
    }

    /// <summary>By value date; what was entered for a closed month, in the first month that was open.</summary>
    public IEnumerable<JsonObject> Funding(BookReader book)
    {
        var closings = loans.Calendar.Closings
            .Select(one => (one.Until, Keys: RowsAt(one).Select(KeyOf).ToHashSet())).ToList();
        var all = RowsAt(loans.Calendar.ClosingOf(until)).ToList();
        var refused = LedgerRows.Refused(all).Where(row => DayOf(row) >= loans.Calendar.PresentJournalFrom);
        var rows = all.Except(refused).Where(row => IsIn(DayOf(row))).ToList();
        return LedgerRows.WithoutMistakes(rows, (entry, reversal) =>
            DayOf(entry) == DayOf(reversal) && DayOf(entry) >= loans.Calendar.PresentJournalFrom);

        DateOnly DayOf(JsonObject row) => closings.Aggregate(row.Day("valueDate"), (day, closed) =>
            day <= closed.Until && !closed.Keys.Contains(KeyOf(row)) ? closed.Until.AddDays(1) : day);

        IEnumerable<JsonObject> RowsAt(ClosedPeriod? closing) => book
            .Changes(BookKeys.AllFunding, 0, (ulong?)closing?.FundingBlocks ?? book.LengthBlocks)
            .Select(row => row.Value!);

        static (string, string) KeyOf(JsonObject row) => (row.Text("projectKey"), row.Text("key"));
    }

    /// <summary>A new status follows from another change, or is what a mistake has left behind. A meeting changes only
    /// running loans, which are listed anyway.</summary>
    private bool IsChange(BookedEvent booked) => IsIn(booked.On) && (booked.On < loans.Calendar.PresentJournalFrom
        || booked.Event is not (LoanRepaid or LoanReopened or LoanDefaulted or LoanCured or WriteOffUndone
            or MeetingNoted or MeetingStatusSet or BranchChanged));

    // The book of payments does not say whose money it was.
    private IEnumerable<ExportedPayment> WithGuarantees(ExportedPayment[] rows)
    {
        var guarantees = loans.GuaranteesOf(rows.Select(row => row.Entry.Key));
        return rows.Select(row => row with { Guarantee = guarantees.GetValueOrDefault(row.Entry.Key) });
    }

    private IEnumerable<ExportedPayment> WithoutMistakes(ExportedPayment[] rows)
    {
        var booked = loans.Of(rows.Where(row => row.IsReversed).Select(row => row.Entry.LoanKey).Distinct(), stop)
            .SelectMany(loan => loan.Events, (loan, one) => (Payment: BookedEvent.PaymentOf(one.Event), Loan: loan))
            .ToLookup(one => one.Payment, one => one.Loan);
        return rows.Where(row => !row.IsReversed || booked.Contains(row.Entry.Key)).Select(row => row.IsReversed
            ? row with { Split = SplitOf(booked[row.Entry.Key].First(), row.Entry.Key) ?? row.Split }
            : row);
    }

    private IEnumerable<ExportedPayment> AsTheyStood(ExportedPayment[] rows)
    {
        var ofLoan = rows.ToLookup(row => row.Entry.LoanKey);
        foreach (var loan in loans.Of(ofLoan.Select(some => some.Key), stop))
        {
            var booked = loan.Events.ToLookup(one => BookedEvent.PaymentOf(one.Event), one => one.On);
            var branch = loan.GoTo(_last).State.Branch;
            foreach (var row in ofLoan[loan.State.Key].Select(row => row with { Branch = branch }))
                if (booked[row.Entry.Key].ToList() is not [var day, .. var takenBack])
                {
                    if (!row.IsReversed && IsIn(row.Entry.On) && row.Entry.On >= loans.Calendar.FirstOpenOn)
                        yield return row;
                }
                else if (IsIn(day) || takenBack.Exists(IsIn))
                    yield return row with
                    {
                        Status = takenBack.Exists(IsIn) ? "REVERSED" : "CONFIRMED",
                        Split = SplitOf(loan, row.Entry.Key),
                    };
        }
    }

    private PaymentSplit? SplitOf(PastLoan loan, PaymentKey payment) =>
        loan.GoTo(_last).AllocationOf(payment, loans.Calendar) is { } allocation ? PaymentSplit.Of(allocation) : null;
}

internal sealed record ExportedLoan(
    LoanEntry Entry, DateOnly? PaidOutOn, Money? PaidOut, DateOnly? WrittenOffOn, Money? Waived, RateE4 InterestRate,
    int Instalments)
{
    /// <summary>The waived charges, and the waived principal.</summary>
    public object[] Waivers() =>
    [
        Waived ?? Money.Zero(Entry.ContractAmount.Currency),
        new Money(Entry.Position.WaivedMinorUnits, Entry.ContractAmount.Currency),
    ];

    /// <summary>As it stands today, with its row of the book.</summary>
    public static ExportedLoan Of(LoanEntry entry, JsonObject row)
    {
        var payout = row["disbursement"]?.AsObject();
        return new(entry, payout?.Day("on"), payout?.Amount("amount", entry.ContractAmount.Currency),
            row["writtenOffOn"] is null ? null : row.Day("writtenOffOn"),
            row["waived"] is null ? null : row.Amount("waived", entry.ContractAmount.Currency),
            RateE4.Parse(row.Text("interestRate")), row["duration"]!.GetValue<int>());
    }
}

internal sealed record ExportedPayment(JsonObject Value, PaymentEntry Entry, string Status, PaymentSplit? Split)
{
    /// <summary>Number of the guarantee whose guarantor has paid or got the money; null for the borrower's.</summary>
    public int? Guarantee { get; init; }

    /// <summary>That of its loan on the last day; null for the one that the loan has today.</summary>
    public int? Branch { get; init; }

    public bool IsReversed => Entry.Status == PaymentStatus.Reversed;

    /// <summary>As it stands today.</summary>
    public static ExportedPayment Of(JsonObject row)
    {
        var entry = PaymentEntry.Of(row);
        return new(row, entry, row.Text("status"), LedgerRows.SplitOf(row, entry.Amount.Currency));
    }
}
