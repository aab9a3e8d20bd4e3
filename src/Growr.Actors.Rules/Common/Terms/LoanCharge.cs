using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Growr.Actors.Common;

/// <summary>
/// A tax or an insurance premium that is deducted at the payout. The organization passes it on, so it is not income.
/// </summary>
/// <remarks>
/// It has no name, because typed text would reach public books, USSD screens and agreements in other languages.
/// It is part of the terms, so that each loan copies it, and older nodes omit an offer that they would price too low.
/// </remarks>
public sealed record LoanCharge
{
    public const int CountMax = 4;

    /// <summary>To whom it is owed.</summary>
    public required ChargeKind Kind { get; init; }

    /// <summary>The charge in percent of its `base`; null if it is fixed.</summary>
    public RateE4? Rate { get; init; }

    /// <summary>What `rate` is a percentage of; by default AMOUNT.</summary>
    public ChargeBase Base { get; init; }

    /// <summary>The charge in the loan's currency, instead of `rate`; null if it is a percentage.</summary>
    public Money? Fixed { get; init; }

    /// <summary>
    /// Only for INSURANCE: true if a borrower who settles early gets the premium of the unused whole months as credit.
    /// </summary>
    public bool IsRefundable { get; init; }

    internal Phrase? Problem(Currency currency, long multiple) => this switch
    {
        _ when Rate.HasValue == Fixed.HasValue || (Fixed.HasValue && Base != ChargeBase.Amount) =>
            "Give a charge either as a percentage or as a fixed amount.",
        { Rate: { } rate } when rate <= RateE4.Zero || rate > RateE4.OneHundredPercent =>
            $"{rate} % is not possible. Give more than 0 and at most 100, such as 1.",
        { Fixed: { } sum } when !sum.IsPositive || sum.Currency != currency || sum.MinorUnits % multiple != 0 =>
            $"{sum} is not possible. Give an amount above zero, in steps of {new Money(multiple, currency)}.",
        { Kind: ChargeKind.Tax, IsRefundable: true } => "Only insurance can be refunded.",
        _ => default(Phrase?),
    };
}

/// <summary>To whom a charge is owed.</summary>
[JsonConverter(typeof(CodeEnumConverter<ChargeKind>))]
public enum ChargeKind
{
    /// <summary>To the tax authority.</summary>
    Tax,

    /// <summary>To an insurer.</summary>
    Insurance,
}

/// <summary>What a charge is a percentage of.</summary>
[JsonConverter(typeof(CodeEnumConverter<ChargeBase>))]
public enum ChargeBase
{
    /// <summary>The amount of the loan.</summary>
    Amount,

    /// <summary>The fee for paying out the loan.</summary>
    Fee,
}

/// <summary>A charge of one loan.</summary>
/// <param name="Charge">What the terms say about it.</param>
/// <param name="Amount">What is deducted for it.</param>
public sealed record ChargeLine(LoanCharge Charge, Money Amount);

public static class LoanCharges
{
    /// <summary>The charges of a loan of this amount, rounded like its fee, without those of zero.</summary>
    public static ImmutableArray<ChargeLine> ChargesOn(this LoanTerms terms, Money amount) => terms.Charges is { } all
        ? [.. all.Select(charge => new ChargeLine(charge, AmountOf(charge, terms, amount)))
            .Where(line => line.Amount.IsPositive)]
        : [];

    /// <summary>The sum of all charges, or of those of one kind.</summary>
    public static Money SumOf(this ImmutableArray<ChargeLine> lines, Currency currency, ChargeKind? kind = null) =>
        lines.Aggregate(Money.Zero(currency),
            (sum, line) => kind is null || line.Charge.Kind == kind ? sum + line.Amount : sum);

    private static Money AmountOf(LoanCharge charge, LoanTerms terms, Money amount) => charge.Fixed
        ?? (charge.Base == ChargeBase.Fee ? terms.FeeOn(amount) : amount)
        .Share(charge.Rate!.Value, RoundingMode.HalfUp, terms.CurrencyMultiple);
}

/// <summary>Holds the charges of <see cref="LoanTerms"/>, so that terms with the same charges are equal.</summary>
internal readonly record struct ChargeList(ImmutableArray<LoanCharge>? Items)
{
    public bool Equals(ChargeList other) => (Items ?? []).SequenceEqual(other.Items ?? []);

    public override int GetHashCode() => Items?.Length ?? 0;
}
