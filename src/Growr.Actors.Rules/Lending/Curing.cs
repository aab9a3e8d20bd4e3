using Growr.Actors.Common;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Lending;

/// <summary>When a default ends, and when a rescheduled loan no longer counts as late.</summary>
public static class Curing
{
    /// <summary>The day on which a running loan has kept its new plan, if it has paid for that; else null.</summary>
    public static DateOnly? DueOn(Loan loan) => loan.Account is { BackedOn: not null, IsStopped: false } account
        && Backing.KeptOn(account) is { } own && !account.IsRepaid && !(PlanDueOn(loan) > own)
            ? own
            : PlanDueOn(loan);

    private static DateOnly? PlanDueOn(Loan loan) =>
        loan is { CuresWhenDue: true, Account: { IsRepaid: false, IsStopped: false } account }
        && (account.ScheduleVersion > 1 || account.Contract.Refinanced is not null)
            ? PlanKeptOn(account)
            : null;

    /// <summary>The due date of the third instalment in a row that was paid on time; null without one.</summary>
    internal static DateOnly? PlanKeptOn(LoanAccount account)
    {
        var inRow = 0;
        foreach (var one in account.Instalments[account.NumberOffset..].Where(one => one.Total.IsPositive))
        {
            inRow = one.PaidOn is not null && account.DaysPastDue(one, account.AsOf) == 0 ? inRow + 1 : 0;
            if (inRow == LoanAccount.InstalmentsToCure) return one.DueOn;
        }
        return null;
    }

    internal static bool HasKeptPlan(Loan loan, LoanAccount account) =>
        account.IsPlanKept && !(PlanDueOn(loan with { Account = account }) > account.AsOf);

    /// <summary>A new plan ends arrears without a payment, so the default before it lasts until it is kept.</summary>
    internal static bool EndsDefault(Loan loan, LoanAccount after) =>
        loan.Status == LoanStatus.Defaulted && !after.IsRepaid && !Backing.IsAtRisk(after, after.AsOf)
        && !after.Instalments.Any(one => one.IsCovered && !one.IsSettled && one.PayBy < after.AsOf)
        && after.ArrearsOn(after.AsOf).DaysPastDue == 0 && (!IsReplanned(loan, after) || HasKeptPlan(loan, after));

    /// <summary>A repaid loan owes money again. A default that the payoff has ended is back, unless it is cured.
    /// </summary>
    internal static IEnumerable<ILoanEvent> Reopen(Loan loan, LoanAccount after, EventMeta meta)
    {
        yield return new LoanReopened(meta, loan.Key);
        if (loan.IsRepaidInDefault && !EndsDefault(loan with { Status = LoanStatus.Defaulted }, after))
            yield return new LoanDefaulted(meta, loan.Key, loan.DefaultedOn!.Value,
                after.ArrearsOn(after.AsOf).DaysPastDue, after.OutstandingPrincipal);
    }

    internal static bool IsReplanned(Loan loan, LoanAccount account) => loan.DefaultedOn <= account.NewPlan?.On;
}
