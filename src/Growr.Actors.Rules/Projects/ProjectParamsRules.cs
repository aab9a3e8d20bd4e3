using Growr.Actors.Common;

namespace Growr.Actors.Projects;

/// <summary>What changes of conditions do to an offer, and which are still allowed once people have read it.</summary>
public static class ProjectParamsRules
{
    public static ProjectOffer AppliedTo(this ProjectParams change, ProjectOffer offer) => offer with
    {
        StartDate = change.StartDate ?? offer.StartDate,
        EndDate = change.EndDate ?? offer.EndDate,
        Amount = change.Amount ?? offer.Amount,
        EligibilityCriteria = change.EligibilityCriteria ?? offer.EligibilityCriteria,
        DecisionDays = change.DecisionDays is 0 ? null : change.DecisionDays ?? offer.DecisionDays,
        LoanMinDuration = change.LoanMinDuration ?? offer.LoanMinDuration,
        LoanMaxDuration = change.LoanMaxDuration ?? offer.LoanMaxDuration,
        LoanMinAmount = change.LoanMinAmount ?? offer.LoanMinAmount,
        LoanMaxAmount = change.LoanMaxAmount ?? offer.LoanMaxAmount,
        Security = change.Security ?? offer.Security,
        LoanTerms = change.LoanTerms?.InPlaceOf(offer.LoanTerms) ?? offer.LoanTerms,
    };

    /// <summary>
    /// A program that knows no charges must not remove them. An empty list is not kept, because older nodes omit every
    /// offer that has one.
    /// </summary>
    public static LoanTerms InPlaceOf(this LoanTerms terms, LoanTerms? earlier) =>
        terms with { Charges = (terms.Charges ?? earlier?.Charges) is [_, ..] charges ? charges : null };

    /// <summary>After activation only more amount, a later end, and new criteria for future applications.</summary>
    public static Phrase? FaultAfterActivation(this ProjectParams change, ProjectOffer offer)
    {
        change = change with { DecisionDays = null };
        if (change.AppliedTo(offer) with { Amount = offer.Amount, EndDate = offer.EndDate, EligibilityCriteria = offer.EligibilityCriteria } != offer)
            return "The project has been activated, so only amount, endDate and eligibilityCriteria can change.";
        if (change.Amount is { } amount && (amount.Currency != offer.Amount.Currency || amount < offer.Amount))
            return $"{amount} is not possible: the project has been activated, so its amount can only grow. "
                + $"Give {offer.Amount} or more.";
        if (change.EndDate < offer.EndDate)
            return $"{change.EndDate:yyyy-MM-dd} is not possible: the project has been activated, so its end can only "
                + $"move later. Give {offer.EndDate:yyyy-MM-dd} or a later day.";
        return null;
    }
}
