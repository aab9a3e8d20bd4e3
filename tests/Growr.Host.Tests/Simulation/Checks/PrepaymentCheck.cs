using Growr.Actors.Common;
using Growr.Actors.Lending;

namespace Growr.Host.Tests.Simulation;

/// <summary>A borrower compares two printed schedules: paying has raised no instalment that is still to come.</summary>
internal static class PrepaymentCheck
{
    // The interest of each period is rounded to a shilling, and the last instalment takes the difference.
    private const decimal RoundingMax = 6;

    public static void Run(Borrower borrower, LoanView before, LoanView after, DateOnly today)
    {
        // What nearly settles a flat loan makes the rest due sooner, as its agreement says.
        if ((before.PlanTerms ?? before.Terms).Type == LoanType.Flat)
            return;
        // All payments of a day count as one, so a later one may undo what an earlier one has lowered by some cents.
        if (before.Payments.Any(payment => payment.On == today))
            return;
        foreach (var (then, now) in before.Schedule.Zip(after.Schedule).Where(lines => lines.Item1.Due > today))
            if ((now.Unpaid() - then.Unpaid()).Units() > (then == before.Schedule[^1] ? RoundingMax : 0))
                throw new FailedCheckException("a prepayment",
                    $"{borrower.Name}'s instalment of {then.Due:O} has risen from {then.Unpaid()} to {now.Unpaid()}");
    }
}
