using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;

namespace Growr.Actors.Origination;

/// <summary>
/// What senior terms say to a new loan. The account decides the same when it reserves the payout, but it does not know
/// which other duration would fit.
/// </summary>
public static class SeniorChecks
{
    public static Refusal? StopOf(SeniorStanding? senior) =>
        senior?.State == HealthState.Stopped ? SeniorRules.Stopped : null;

    public static Refusal? RoomFault(SeniorStanding? senior, LoanContract contract, DateOnly today, int durationMin)
    {
        if (senior is null || senior.Fits(contract.Outlay, []) || Fits(contract.DurationPeriods))
            return null;
        // A shorter loan is back sooner, so halving finds the longest one that fits.
        var (longest, tooLong) = (durationMin - 1, contract.DurationPeriods);
        while (tooLong - longest > 1 && (longest + tooLong) / 2 is var middle)
            (longest, tooLong) = Fits(middle) ? (middle, tooLong) : (longest, middle);
        return longest < durationMin ? SeniorRules.NoRoom : new(Codes.InsufficientFunds,
            $"The project must keep this money for its investors. The longest duration that fits is {longest}.");

        bool Fits(int duration) => senior.Fits(contract.Outlay,
            RepaymentSchedule.Of(contract with { DurationPeriods = duration }, today).Planned());
    }
}
