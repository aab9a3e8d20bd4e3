using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Projects;

namespace Growr.Actors.Origination;

/// <summary>
/// Applies <see cref="CostCap"/> to all loans that a project offers. Only new terms are refused: an open project of an
/// earlier release goes on with the loans that fit.
/// </summary>
public static class OfferCost
{
    /// <summary>The lowest cost cap that fits the longest loans of a valid offer; null if its own cap fits.</summary>
    public static RateE4? CapNeeded(ProjectOffer offer) => new[] { offer.LoanMinAmount, offer.LoanMaxAmount }
        .Max(amount => CostCap.Needed(new(offer.LoanTerms, amount, offer.LoanMaxDuration), offer.StartDate));

    /// <summary>Null if the caps fit. An offer with other faults has no schedule, and its project names those.
    /// </summary>
    public static Refusal? FaultOf(ProjectOffer offer) =>
        ProjectValidation.Faults(offer).IsEmpty ? InterestFault(offer) ?? PenaltyFault(offer) : null;

    private static Refusal? InterestFault(ProjectOffer offer) => CapNeeded(offer) is { } needed
        ? Refusal.Invalid("loanTerms.totalCostCap", $"{offer.LoanTerms.TotalCostCap} % is less than the interest of "
            + $"the longest loan. Give at least {needed}, or lower the rate or the number of instalments.")
        : null;

    /// <summary>A cap may lower the penalties of small loans, but one that no loan can be charged is a mistake.
    /// </summary>
    private static Refusal? PenaltyFault(ProjectOffer offer)
    {
        var terms = offer.LoanTerms;
        var penalty = terms.Penalty;
        var none = Money.Zero(offer.Amount.Currency);
        var largest = new LoanContract(terms, offer.LoanMaxAmount, offer.LoanMaxDuration);
        var room = Money.Min(largest.PenaltyMax, largest.CostMax);
        var cutsFee = Money.Max(penalty.LateFee ?? none, penalty.BounceFee ?? none) > room;
        var cutsInterest = room.IsZero && !penalty.InterestRate.IsZero;
        var field = penalty.Cap <= terms.TotalCostCap ? "loanTerms.penalty.cap" : "loanTerms.totalCostCap";
        return cutsFee || cutsInterest
            ? Refusal.Invalid(field, $"This limit allows only {room} of penalties even on the largest loan, so they "
                + $"could never be charged in full. Raise it, or lower the penalties.")
            : null;
    }
}
