using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>
/// What can be offered instead of an application. Nothing may weigh more than what the borrower has asked for, so the
/// check of their income still holds.
/// </summary>
public static class LowerOffer
{
    /// <param name="asked">The application, on its frozen terms.</param>
    /// <param name="offer">What is to be lent instead.</param>
    /// <param name="on">The day of the application.</param>
    public static Refusal? FaultOf(LoanContract asked, LoanSize offer, DateOnly on)
    {
        var step = new Money(asked.Terms.CurrencyMultiple, asked.Amount.Currency);
        if (offer.Amount.Currency != step.Currency || !offer.Amount.IsPositive
            || offer.Amount.MinorUnits % step.MinorUnits != 0)
            return Refusal.Invalid("amount",
                $"{offer.Amount} cannot be lent. Give an amount above zero in {step.Currency}, in steps of {step}.");
        if (offer.Amount > asked.Amount)
            return Refusal.Invalid("amount", $"Offer at most the {asked.Amount} that the borrower has asked for.");
        if (offer.Duration is < 1 or > LoanTerms.DurationMax)
            return Refusal.Invalid("duration",
                $"{offer.Duration} is not possible. Give 1 to {LoanTerms.DurationMax} instalments.");
        if (offer.Duration != asked.DurationPeriods && (!asked.Terms.Problems(step.Currency, offer.Duration).IsEmpty
            || asked.DueDates?.Fault(asked.Terms, offer.Duration, on) is not null))
            return Refusal.Invalid("duration", "This duration does not fit the loan's terms or its first due date.");
        var offered = asked.Sized(offer);
        if (!offered.Payout.IsPositive)
            return Refusal.Invalid("amount", "Nothing of this amount would be left to pay out. Offer more.");
        var largest = Largest(asked, on);
        return Largest(offered, on) > largest || MonthlyBurden.Of(offered, on) > MonthlyBurden.Of(asked, on)
            ? Refusal.Invalid("duration", $"The payments would weigh more than those of the application, which were "
                + $"at most {largest}. Give a longer duration or a smaller amount.")
            : null;
    }

    private static Money Largest(LoanContract contract, DateOnly on) =>
        RepaymentSchedule.Of(contract, on).Rows.Select(row => row.Total).Aggregate(Money.Max);
}
