using Growr.Actors.Common;

namespace Growr.Host.Demo;

/// <summary>The money of the demo.</summary>
internal static class Shillings
{
    public static Currency Currency { get; } = Currency.Parse("KES");

    public static Money Of(int whole) => new(whole * 100L, Currency);

    /// <summary>Terms whose instalments can be paid in cash, which has no cents.</summary>
    public static LoanTerms Terms(LoanType type, int percent) =>
        new() { Type = type, InterestRate = RateE4.FromPercent(percent), CurrencyMultiple = Of(1).MinorUnits };
}
