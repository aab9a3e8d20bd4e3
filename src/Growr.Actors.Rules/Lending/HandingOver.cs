using System.Diagnostics;
using Growr.Actors.Common;
using Growr.Actors.Payments;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Lending;

/// <summary>While somebody hands money to the borrower nothing may happen to the loan that would leave it without an owner. One payment
/// at a time, so none is handed over twice.</summary>
internal static class HandingOver
{
    public static Decision<ILoanEvent> Decide(Loan loan, ILoanCommand command, EventMeta meta) => command switch
    {
        BeginPayout begin => Begin(loan, begin, meta),
        EndPayout end when loan.VoidPayouts.Contains(end.PaymentKey) => AlreadyDone<ILoanEvent>(),
        EndPayout end => Accept<ILoanEvent>(new PayoutEnded(meta, loan.Key, end.PaymentKey)),
        _ => throw new UnreachableException(command.GetType().Name),
    };

    public static Refusal IsUnderWay(PaymentKey payment) =>
        Refuse(Codes.IllegalState, $"Payment {payment} of this loan is not finished. Confirm it or end it with "
            + $"failPayment first.");

    private static Decision<ILoanEvent> Begin(Loan loan, BeginPayout begin, EventMeta meta)
    {
        if (loan.PayoutUnderWay is { } payment) return payment == begin.PaymentKey ? AlreadyDone<ILoanEvent>() : IsUnderWay(payment);
        var fault = begin.Direction == PaymentDirection.Disbursement
            ? PayingOut.Fault(loan, begin.PaymentKey, begin.Amount, begin.On)
            : Returning.Fault(loan, begin.PaymentKey, begin.Direction, begin.Amount, begin.On, begin.Guarantee);
        return fault is null ? Accept<ILoanEvent>(new PayoutBegun(meta, loan.Key, begin.PaymentKey)) : fault;
    }
}
