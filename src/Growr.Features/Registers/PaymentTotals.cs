using Growr.Actors.Payments;

namespace Growr.Features.Registers;

/// <summary>Sums of the payments on a list that have the same currency, direction and status.</summary>
/// <param name="Direction">Whether the money went to the borrower or came from them.</param>
/// <param name="Status">Status of the payments.</param>
/// <param name="Count">Number of payments.</param>
/// <param name="Amount">Sum of the payments, with `keptBack` and `moved`.</param>
public sealed record PaymentTotals(PaymentDirection Direction, PaymentStatus Status, int Count, Money Amount)
{
    /// <summary>The repayments that top-ups have settled. That money neither came, nor left with their payouts.
    /// </summary>
    public required Money KeptBack { get; init; }

    /// <summary>What has only moved from held money or an overpayment to a loan.</summary>
    public required Money Moved { get; init; }

    /// <summary>The sum of the other payments.</summary>
    internal Money Paid => Amount - KeptBack - Moved;

    /// <summary>Their number.</summary>
    internal int PaidCount { get; private init; }

    internal static IEnumerable<PaymentTotals> Of(IEnumerable<PaymentSum> payments) =>
        payments
            .GroupBy(one => (one.Amount.Currency, one.Direction, one.Status))
            .OrderBy(some => some.Key.Currency.Code, StringComparer.Ordinal)
            .ThenBy(some => some.Key.Direction)
            .ThenBy(some => some.Key.Status)
            .Select(some => new PaymentTotals(
                some.Key.Direction, some.Key.Status, some.Sum(one => one.Count), Sum(some, some.Key.Currency))
            {
                KeptBack = Sum(some.Where(one => one.IsKeptBack), some.Key.Currency),
                Moved = Sum(some.Where(one => one.IsMoved), some.Key.Currency),
                PaidCount = some.Where(one => one is { IsKeptBack: false, IsMoved: false }).Sum(one => one.Count),
            });

    private static Money Sum(IEnumerable<PaymentSum> payments, Currency currency) =>
        payments.Aggregate(Money.Zero(currency), (sum, one) => sum + one.Amount);
}
