using Growr.Actors.Payments;

namespace Growr.Features.Registers;

/// <summary>Sums of the payments on a list that have the same currency, direction and status.</summary>
/// <param name="Direction">Whether the money went to the borrower or came from them.</param>
/// <param name="Status">Status of the payments.</param>
/// <param name="Count">Number of payments.</param>
/// <param name="Amount">Sum of the payments.</param>
public sealed record PaymentTotals(PaymentDirection Direction, PaymentStatus Status, int Count, Money Amount)
{
    internal static IEnumerable<PaymentTotals> Of(IEnumerable<PaymentSum> payments) =>
        payments
            .GroupBy(one => (one.Amount.Currency, one.Direction, one.Status))
            .OrderBy(some => some.Key.Currency.Code, StringComparer.Ordinal)
            .ThenBy(some => some.Key.Direction)
            .ThenBy(some => some.Key.Status)
            .Select(some => new PaymentTotals(
                some.Key.Direction,
                some.Key.Status,
                some.Sum(one => one.Count),
                some.Aggregate(Money.Zero(some.Key.Currency), (sum, one) => sum + one.Amount)
            ));
}
