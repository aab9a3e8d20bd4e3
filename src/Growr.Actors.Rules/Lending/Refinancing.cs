using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Lending;

/// <summary>A top-up has the risk that the earlier loan had on its day, also if that is only learned later.</summary>
internal static class Refinancing
{
    /// <summary>The borrower pays nothing for the days between the order of a top-up and its payout.</summary>
    public static TopUpLink? LinkOf(LoanAccount earlier, RegisterRepayment settlement) =>
        settlement.TopUp is { QuotedOn: { } day } link
        && (day >= settlement.On || day < earlier.BeganOn || earlier.IsStopped)
            ? link with { QuotedOn = null }
            : settlement.TopUp;

    /// <summary>The earlier loan tells each of its top-ups whose risk an event has changed.</summary>
    public static Loan TellTopUps(Loan before, Loan loan, ILoanEvent @event)
    {
        if (@event is RepaymentRegistered { TopUp: { } added } repayment)
            loan = loan with { TopUps = loan.TopUps.Add((repayment.PaymentKey, added)) };
        if (loan.TopUps.IsEmpty || loan.Account is not { } account || ReferenceEquals(account, before.Account))
            return loan;
        foreach (var (settlement, told) in loan.TopUps)
        {
            if (loan.Receipts[settlement].Payment is not { IsReversed: false, On: var day })
                continue;
            var current = told with { Refinanced = Lateness.PassedOn(account.AsItWasOn(day).Reverse(settlement), day) };
            if (current != told)
                loan = loan.Tell(NoticeKind.Refinanced, topUp: current) with
                {
                    TopUps = loan.TopUps.Replace((settlement, told), (settlement, current)),
                };
        }
        return loan;
    }

    public static Decision<ILoanEvent> Decide(Loan loan, CorrectRefinancing correct, EventMeta meta)
    {
        // A payout settles the earlier loan before it reaches its own.
        if (loan.PayoutUnderWay == correct.Payout)
            return HandingOver.IsUnderWay(correct.Payout) with { Retryable = true };
        return loan.Disbursement?.PaymentKey == correct.Payout
            && loan.Account!.Contract.Refinanced != correct.Refinanced
            ? Accept<ILoanEvent>(new RefinancingCorrected(meta, loan.Key, correct.Refinanced))
            : AlreadyDone<ILoanEvent>();
    }

    public static Loan Apply(Loan loan, Lateness? refinanced) => loan with
    {
        Account = loan.Account!.Under(loan.Account.Contract with { Refinanced = refinanced }),
        RescheduledCount = loan.Account.ScheduleVersion - (refinanced is null ? 1 : 0),
        CuresWhenDue = true,
    };
}
