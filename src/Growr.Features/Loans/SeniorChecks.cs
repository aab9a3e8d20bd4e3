using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Projects;

namespace Growr.Features.Loans;

/// <summary>
/// What senior terms say to a new loan. The account decides the same when it reserves the payout, but it does not know
/// which other duration would fit.
/// </summary>
internal static class SeniorChecks
{
    /// <summary>Room is needed only for an approval, and asked for only if the payout is free.</summary>
    public static FailedCheck? FailureOf(
        SeniorStanding? senior, ProjectOffer offer, LoanApplication application, bool isFree)
    {
        if (StopOf(senior) is { } stop)
            return new(Checks.ProjectOpen, stop.Code, stop.Message);
        if (senior is null || !isFree || offer.ApprovalMode != ApprovalMode.Auto)
            return null;
        var contract = PlannedLoan.Nearest(offer, application.Amount, application.Duration) with
        {
            Terms = offer.LoanTerms.PricedAt(application.Verification.PricedRate),
            DueDates = application.DueDates,
        };
        return RoomFault(senior, contract, application.On, offer.LoanMinDuration) is { } fault
            ? new(Checks.Funds, fault.Code, fault.Message)
            : null;
    }

    public static Refusal? StopOf(SeniorStanding? senior) =>
        senior?.State == HealthState.Stopped ? SeniorRules.Stopped : null;

    public static Refusal? RoomFault(SeniorStanding? senior, LoanContract contract, DateOnly today, int durationMin)
    {
        if (senior is null || senior.Fits(contract.Payout, []) || Fits(contract.DurationPeriods))
            return null;
        // A shorter loan is back sooner, so halving finds the longest one that fits.
        var (longest, tooLong) = (durationMin - 1, contract.DurationPeriods);
        while (tooLong - longest > 1 && (longest + tooLong) / 2 is var middle)
            (longest, tooLong) = Fits(middle) ? (middle, tooLong) : (longest, middle);
        return longest < durationMin ? SeniorRules.NoRoom : new(Codes.InsufficientFunds,
            $"The project must keep this money for its investors. The longest duration that fits is {longest}.");

        bool Fits(int duration) => senior.Fits(contract.Payout,
            RepaymentSchedule.Of(contract with { DurationPeriods = duration }, today).Planned());
    }
}
