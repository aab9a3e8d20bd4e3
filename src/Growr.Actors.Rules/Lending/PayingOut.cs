using System.Diagnostics;
using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Lending;

/// <summary>The payout, which fixes the dates of the schedule, and its failure afterwards.</summary>
internal static class PayingOut
{
    public static Decision<ILoanEvent> Decide(Loan loan, ILoanCommand command, EventMeta meta) => command switch
    {
        RegisterDisbursement register => Register(loan, register, meta),
        ReverseDisbursement reverse => Reverse(loan, reverse, meta),
        _ => throw new UnreachableException(command.GetType().Name),
    };

    private static Decision<ILoanEvent> Register(Loan loan, RegisterDisbursement register, EventMeta meta)
    {
        if (loan.Disbursement is { } known && known.PaymentKey == register.PaymentKey)
            return known.Amount == register.Amount && known.On == register.On
                ? AlreadyDone<ILoanEvent>()
                : Refuse(Codes.Conflict, $"Payment {register.PaymentKey} was registered with another amount or day. "
                    + $"Use a new payment.");
        if (Fault(loan, register.PaymentKey, register.Amount, register.On) is { } fault) return fault;
        // The money has moved and nobody can sign first, so the lender bears what the other day would add.
        var limit = SignedTable.InterestIfExceeded(loan, register.On);
        var schedule = RepaymentSchedule.Of(SignedTable.Within(loan.Contract!, limit), register.On);
        var paidOut = new LoanDisbursed(meta, loan.Key, register.PaymentKey, register.Amount, register.On,
            schedule.EndsOn, schedule.Interest, schedule.Total)
        {
            InterestLimit = limit,
            Refinanced = register.Refinanced,
            KeepsDecisions = KeptDecisions.AreAny(loan, register.On),
        };
        // The waivers that it keeps may leave nothing to pay.
        return paidOut.KeepsDecisions && loan.Apply(paidOut).Account is { IsRepaid: true } account
            ? Accept<ILoanEvent>(paidOut, new LoanRepaid(meta, loan.Key, account.AsOf, account.CashBack))
            : Accept<ILoanEvent>(paidOut);
    }

    /// <summary>Why a payment cannot pay the loan out.</summary>
    public static Refusal? Fault(Loan loan, PaymentKey payment, Money amount, DateOnly on)
    {
        if (loan.Status != LoanStatus.Approved) return loan.IllegalIn("be paid out");
        if (loan.VoidPayouts.Contains(payment))
            return Refuse(Codes.IllegalState, $"Payment {payment} has failed or was reversed. Make a new payment.");
        if (loan.Signature is null)
            return Refuse(Codes.IllegalState, "The borrower has not signed the agreement yet. Ask them to read it "
                + "(loanAgreement) and to sign it (signLoan).");
        if (amount != loan.Contract!.Payout)
            return Refuse(Codes.AmountMismatch, $"The payout of this loan is {loan.Contract.Payout}, not {amount}.");
        return on < loan.Application!.On ? ValueDate.TooEarly(on, loan.Application.On, "the loan was applied for") : null;
    }

    private static Decision<ILoanEvent> Reverse(Loan loan, ReverseDisbursement reverse, EventMeta meta)
    {
        if (loan.VoidPayouts.Contains(reverse.PaymentKey)) return AlreadyDone<ILoanEvent>();
        // After a wrong entry the borrower does have the money, so that default is real.
        var undoesDefault = loan.Status == LoanStatus.Defaulted && !reverse.EnteredWrongly;
        if (loan.Status != LoanStatus.Disbursed && !undoesDefault) return loan.IllegalIn("have its payout reversed");
        if (loan.Account!.IsImported)
            return Refuse(Codes.IllegalState, "This loan was paid out before it was imported.");
        if (loan.Disbursement!.PaymentKey != reverse.PaymentKey)
            return Refuse(Codes.NotFound, $"This loan was not paid out by payment {reverse.PaymentKey}.");
        if (loan.PayoutUnderWay is { } payment) return HandingOver.IsUnderWay(payment);
        if (!loan.Account.Allocations.IsEmpty || loan.Returns.Values.Any(returned => !returned.IsReversed))
            return Refuse(Codes.IllegalState, "The payout cannot be reversed: the borrower has already repaid "
                + "something or got money back. Reverse those payments first.");
        if (Joining.EarlierPlanFault(loan, plans: 0) is { } bound) return bound;
        var reversed = new DisbursementReversed(meta, loan.Key, reverse.PaymentKey, reverse.Reason)
        {
            On = reverse.On,
            EnteredWrongly = reverse.EnteredWrongly,
        };
        if (!undoesDefault) return Accept<ILoanEvent>(reversed);
        var cured = new LoanCured(meta, loan.Key, loan.DefaultedOn!.Value) { IsDefaultUndone = true };
        return Accept<ILoanEvent>(cured, reversed);
    }
}
