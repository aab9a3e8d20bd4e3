using System.Collections.Immutable;
using Growr.Actors.Lending;
using Growr.Actors.Payments;

namespace Growr.Features.Guarantees;

/// <summary>Money that a guarantor has paid for a loan, or got back.</summary>
/// <param name="PaymentKey">Key of the payment.</param>
/// <param name="Direction">REPAYMENT if the guarantor has paid it.</param>
/// <param name="Amount">How much.</param>
/// <param name="On">The day from which it counts.</param>
/// <param name="IsReversed">True if the payment was taken back.</param>
internal sealed record GuarantorPayment(
    PaymentKey PaymentKey, PaymentDirection Direction, Money Amount, DateOnly On, bool IsReversed)
{
    internal static ImmutableArray<GuarantorPayment> AllOf(LoanView loan, int guarantee)
    {
        var paid = loan.Payments.Where(one => one.Guarantee == guarantee).Select(one =>
            new GuarantorPayment(one.PaymentKey, PaymentDirection.Repayment, one.Amount, one.On, one.IsReversed));
        var refunded = loan.Returns.Where(one => one.Guarantee == guarantee).Select(one =>
            new GuarantorPayment(one.PaymentKey, one.Direction, one.Amount, one.On, one.IsReversed));
        return [.. refunded.Concat(paid).OrderByDescending(one => one.On)];
    }
}
