using Growr.Actors.Lending;
using Growr.Actors.Statements;

namespace Growr.Features.Imports;

/// <summary>
/// Works out a listed loan's oldest unpaid instalment and how many are left, from its next due date, its maturity date
/// and its arrears. All of these that the row has must agree.
/// </summary>
/// <param name="Row">The row, for messages.</param>
/// <param name="Late">What it says is overdue.</param>
/// <param name="NextDueOn">Some programs give the next date to come here, also for a loan that is late.</param>
/// <param name="EndsOn">The maturity date.</param>
/// <param name="Duration">The number of all instalments.</param>
/// <param name="Left">The number of unpaid instalments.</param>
/// <param name="Instalment">The amount of one instalment.</param>
internal sealed record ListedSchedule(
    ListRow Row, ListedArrears Late, DateOnly? NextDueOn, DateOnly? EndsOn, int? Duration, int? Left, Money? Instalment)
{
    /// <summary>Fills in a loan's duration, next due date and instalments left, or says why it cannot.</summary>
    public (ListedLoan? Loan, ImportFault? Fault) Complete(ListedLoan loan)
    {
        var regular = new ListedDates(loan.Terms, loan.PaidOutOn);
        int? next = NextDueOn is { } dueOn ? regular.NumberOn(dueOn) : null;
        int? last = EndsOn is { } endsOn ? regular.NumberOn(endsOn) : null;
        if ((Duration ?? last ?? next - 1 + Left) is not { } duration)
            return (null, ImportFault.Invalid(
                "duration", "", "How many instalments the loan has is missing. Write it like 12."));
        // A first period may be longer or shorter than the others.
        if (EndsOn <= loan.PaidOutOn || EndsOn < regular[duration - 1] || EndsOn > regular[duration + 1])
            return (null, OtherLength(Cell.Of(Row, "endsOn"), duration));
        var dates = EndsOn is { } end ? regular.Through(duration, end) : regular;
        if (NextDueOn is { } stated)
            (next, dates) = (dates.NumberOn(stated), dates.Through(dates.NumberOn(stated), stated));
        loan = From(loan with { Duration = duration }, dates, next ?? 1);
        // Such terms have no schedule, and the rules of lending name their fault.
        if (duration > LoanTerms.DurationMax || !loan.Terms.Problems(loan.Amount.Currency, duration).IsEmpty
            || !loan.Opening.Total.IsPositive
            || !CostCap.Allows(new(loan.Terms.AfterPayout(), loan.Amount, duration), loan.PaidOutOn))
            return (loan, null);
        var plan = new ListedPlan(loan, dates);
        if (OldestUnpaid(loan, plan, next) is not { } oldest)
            return (null, ListedPlan.OtherDueDate(
                Cell.Of(Row, Late.Column ?? ListedArrears.Columns.First(Row.HasColumn))));
        // Neither the maturity date nor the balance confirms that the loan has the project's frequency.
        if (Duration is null && EndsOn is { } day && regular.DaysOff(duration, day) > 0 && !plan.Explains(oldest, Late)
            && Left is null)
            return (null, OtherLength(Cell.Of(Row, "endsOn"), duration));
        if (loan.LacksInterest)
        {
            if (plan.InterestFrom(oldest) is not { } interest)
                return (null, ImportFault.Invalid("interest", "", "The interest that is owed is missing, and does not "
                    + "follow from this loan's terms and balance. Give it under \"Interest owed\", or 0."));
            loan = loan with { Opening = loan.Opening with { Interest = interest } };
        }
        return (From(loan, dates, oldest) with
        {
            Warning = WarningOf(loan, plan, oldest),
            Earned = IsReport(loan) && !loan.LacksInterest ? plan.EarnedFrom(oldest, Late.Interest) : null,
        }, null);
    }

    public static ImportFault OtherLength(Cell cell, int duration) => cell.Fault(
        $"The value {cell.QuotedValue} under {cell.QuotedHeading} does not fit a loan with {duration} of this "
        + $"project's instalments. Give their number under \"Instalments\", or import the loan into a project with "
        + $"its own period.");

    private int? OldestUnpaid(ListedLoan loan, ListedPlan plan, int? next)
    {
        var days = loan.Opening.On.DayNumber - NextDueOn?.DayNumber;
        if (days is not > 0)
            return Late.Column is null && next is not null ? next : plan.OldestUnpaid(Late);
        var off = days - Late.Days;
        return off < -ListedDates.ShiftDaysMax || off > ListedDates.ShiftDaysMax + loan.Terms.ToleranceDays
            ? null
            : next;
    }

    private ListedLoan From(ListedLoan loan, ListedDates dates, int oldest) => loan with
    {
        Opening = loan.Opening with
        {
            NextDueOn = dates[oldest],
            Instalment = Instalment is { IsPositive: true } ? Instalment : null,
            Instalments = (dates[oldest] == NextDueOn ? Left : null) ?? Math.Max(1, loan.Duration - oldest + 1),
        },
    };

    private string? WarningOf(ListedLoan loan, ListedPlan plan, int oldest)
    {
        var (planned, instalment) = (plan.BalanceBefore(oldest), plan.InstalmentOf(oldest));
        if (NextDueOn is null ? !plan.Explains(oldest, Late) : loan.Opening.Principal > planned + instalment)
            return $"By its terms, this loan would owe a principal of {planned} before its next instalment, and the "
                + $"list has {loan.Opening.Principal}. Check its term, its frequency and its next due date.";
        return Instalment is { IsPositive: true } listed
            && Math.Abs((listed - instalment).MinorUnits) > instalment.MinorUnits / 10
                ? $"By its terms, an instalment of this loan is {instalment}, and the list has {listed}. Check its "
                    + $"term, its frequency and its interest rate."
                : null;
    }

    /// <summary>Whether the interest is a total, or has its overdue part beside it, as in Mifos and Loandisk.</summary>
    private bool IsReport(ListedLoan loan) =>
        loan.Terms is not { Type: LoanType.Flat, RepaymentModel: RepaymentModel.Fixed }
        && (Late.Interest is not null
            || LoanWords.In(Row.HeadingOf("interest"), loan.Amount.Currency).HasAny(LoanWord.Total));
}
