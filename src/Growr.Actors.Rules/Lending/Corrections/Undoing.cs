using System.Collections.Immutable;
using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Lending;

/// <summary>Takes back a new plan or a pause that was a mistake. The loan is counted as if it had never been.</summary>
internal static class Undoing
{
    public static Refusal? PlanFault(Loan loan, DateOnly today)
    {
        if (loan.Account?.NewPlan is not { } plan)
            return Refuse(Codes.IllegalState, "This loan has its first schedule, so there is nothing to undo.");
        if (loan.Status == LoanStatus.WrittenOff)
            return loan.IllegalIn("be rescheduled");
        if (loan.PlanSignature is not null && loan.SignedScheduleVersion == loan.Account.ScheduleVersion)
            return Refuse(Codes.IllegalState, "The borrower has signed this schedule, so it cannot be undone. "
                + "Agree on another one with the borrower.");
        if (IsPaidOffSince(loan.Account, plan) && !loan.Account.UndoPlan().IsRepaid)
            return Refuse(Codes.IllegalState, "The borrower has paid this schedule off, so it cannot be undone.");
        return today > plan.On.AddDays(PlanDaysMax)
            ? Refuse(Codes.IllegalState, $"A new schedule can be undone for {PlanDaysMax} days, and this one began "
                + $"on {ValueDate.Text(plan.On)}. Agree on another one with the borrower.")
            : Joining.EarlierPlanFault(loan, loan.RescheduledCount - 1);
    }

    public static Refusal? PauseFault(Loan loan, DelinquencyPause pause) => loan.Account?.Pauses.Contains(pause) == true
        ? null
        : new(Codes.NotFound, "This loan has no such pause, or it was already undone.") { Field = "fromOn" };

    public static ILoanEvent[] Plan(Loan loan, LoanProposal proposal, DateOnly today, EventMeta meta)
    {
        var pause = TimeToCatchUp(loan.Account!, today);
        var account = pause is null ? loan.Account! : loan.Account!.Pause(pause);
        var moved = Repaying.Reallocated(loan.Account!, account);
        ILoanEvent[] paused = pause is null
            ? []
            : [new DelinquencyPaused(meta, loan.Key, pause.FromOn, pause.UntilOn, proposal.Reason, moved)];
        var after = account.UndoPlan();
        return
        [
            .. paused,
            new PlanUndone(meta, loan.Key, proposal.By, account.NewPlan!.On, proposal.Reason, after.Outstanding),
            .. Demanding.Revived(loan, meta),
            .. Correcting.Consequences(loan, after, after.AsOf, meta),
        ];
    }

    public static ILoanEvent[] Pause(Loan loan, LoanProposal proposal, DelinquencyPause pause, EventMeta meta)
    {
        var after = loan.Account!.UndoPause(pause);
        return
        [
            new PauseUndone(
                meta, loan.Key, proposal.By, pause.FromOn, pause.UntilOn, proposal.Reason, after.Outstanding),
            .. Correcting.Consequences(loan, after, after.AsOf, meta),
        ];
    }

    private static bool IsPaidOffSince(LoanAccount account, AccountFact plan) =>
        account.IsRepaid && account.Facts.Skip(account.Facts.LastIndexOf(plan)).Any(fact => fact is AccountFact.Repaid);

    /// <summary>
    /// A borrower who has kept the wrong plan is not late for the due dates that it hid. Risk ignores the pause.
    /// </summary>
    private static DelinquencyPause? TimeToCatchUp(LoanAccount account, DateOnly today)
    {
        var plannedOn = account.NewPlan!.On;
        if (plannedOn == today || account.ArrearsOn(today).DaysPastDue > 0)
            return null;
        var missedOn = account.UndoPlan().Instalments
            .Where(row => row.Total.IsPositive && row.PayBy >= plannedOn && row.PayBy <= today)
            .Where(row => !(row.PaidOn <= row.PayBy))
            .Min(row => (DateOnly?)row.PayBy);
        return missedOn is { } fromOn ? new(fromOn, today.AddDays(CatchUpDays)) : null;
    }

    public const int PlanDaysMax = 30;
    private const int CatchUpDays = 7;
}
