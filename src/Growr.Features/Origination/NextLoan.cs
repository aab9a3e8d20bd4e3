using Growr.Actors.Lending;
using Growr.Actors.Projects;

namespace Growr.Features.Origination;

/// <summary>What the check of a borrower's other loans would say of a new application.</summary>
/// <param name="Loans">The other loans, as that check counts them.</param>
/// <param name="RunningMax">How many the project allows at a time.</param>
/// <param name="FreeOn">When enough of them end, by their schedules; null if few enough are running.</param>
internal sealed record NextLoan(BorrowerLoans Loans, int RunningMax, DateOnly? FreeOn)
{
    /// <summary>False if the application would be declined even as a top-up.</summary>
    public bool IsPossible => !Loans.Faults(RunningMax, isTopUp: true).Any();

    /// <summary>True if the new loan must settle a running one.</summary>
    public bool NeedsTopUp => IsPossible && Loans.Faults(RunningMax).Any();

    public static NextLoan After(IReadOnlyCollection<LoanView> loans, ProjectOffer offer)
    {
        var max = offer.OpenLoansPerBorrowerMax;
        var ends = loans.Where(loan => StandingOf(loan) == LoanStatus.Disbursed)
            .Select(loan => loan.Schedule.LastOrDefault()?.Due);
        return new(Count(loans.Select(StandingOf)), max, ends.OrderDescending().ElementAtOrDefault(max - 1));
    }

    public static BorrowerLoans Count(IEnumerable<LoanStatus> standings)
    {
        var standing = standings.ToLookup(status => status);
        return new(standing[LoanStatus.Draft].Count() + standing[LoanStatus.Approved].Count(),
            standing[LoanStatus.Disbursed].Count(), standing[LoanStatus.Defaulted].Count(),
            standing[LoanStatus.WrittenOff].Count());
    }

    /// <summary>A write-off speaks against its borrower only while anything is late.</summary>
    public static LoanStatus StandingOf(LoanView loan) =>
        loan.Status != LoanStatus.WrittenOff || loan.DaysPastDue > 0 ? loan.Status
        : loan.OutstandingAmount.IsPositive ? LoanStatus.Disbursed
        : LoanStatus.Repaid;
}
