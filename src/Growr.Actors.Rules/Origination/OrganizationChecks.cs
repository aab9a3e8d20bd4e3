using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Lending;
using Growr.Actors.Projects;

namespace Growr.Actors.Origination;

/// <summary>
/// The checks of an application that need more than credentials and one project. The project and its funding account
/// decide their own limits afterwards, as single writers. Events store the failures in this order and wording.
/// </summary>
public static class OrganizationChecks
{
    public static IEnumerable<FailedCheck> FailuresOf(
        LoanApplication application, ProjectOffer offer, ApplicationFacts facts)
    {
        if (facts.FreeIfShort is { } free)
            yield return new(Checks.Funds, Codes.InsufficientFunds, $"Only {free} is free.");
        foreach (var fault in facts.Loans.Faults(offer.OpenLoansPerBorrowerMax, application.IsTopUp))
            yield return new(Checks.OtherLoans, Codes.NotEligible, fault);
        if (facts.GuaranteeDebt is { } debt)
            yield return FailureOf(debt);
        // A result is valid for a day, but counts only the loans of its moment. Check 14 stops an application while a
        // later one is open, and this stops it once that one runs.
        if (facts.LastSignedAt is { } signedAt
            && signedAt > application.Verification.ExpiresAt - IdentityLimits.ResultLifetime)
            yield return new(Checks.Result, Codes.NotEligible,
                "the borrower has signed another loan since the income was checked; apply again.");
        if (FailureOf(facts.OtherAccount) is { } duplicate)
            yield return duplicate;

        var priced = facts.Planned with
        {
            Terms = offer.LoanTerms.PricedAt(application.Verification.PricedRate),
            DueDates = application.DueDates,
        };
        if (CapFailureOf(priced, application.On, facts.YearlyRateMax) is { } tooDear)
            yield return tooDear;
        if (CostFailureOf(priced, application.On) is { } aboveCostCap)
            yield return aboveCostCap;
        if (SeniorChecks.StopOf(facts.Senior) is { } stop)
            yield return new(Checks.ProjectOpen, stop.Code, stop.Message);
        else if (offer.ApprovesAutomatically() && !application.NeedsVotes && facts.FreeIfShort is null
            && SeniorChecks.RoomFault(facts.Senior, priced, application.On, offer.LoanMinDuration) is { } noRoom)
            yield return new(Checks.Funds, noRoom.Code, noRoom.Message);
    }

    public static FailedCheck FailureOf(GuaranteeDebt debt) =>
        new(Checks.OtherLoans, Codes.NotEligible, debt == GuaranteeDebt.ToGuarantors
            ? "the borrower has not paid back a guarantor."
            : "the borrower has not paid a demand as a guarantor.");

    /// <summary>Why a top-up cannot settle an earlier loan; null if it can.</summary>
    /// <param name="payout">Of the top-up.</param>
    /// <param name="payoff">Of the earlier loan.</param>
    /// <param name="obstacle">What speaks against settling a late loan, if anything.</param>
    public static FailedCheck? TopUpFailureOf(Money payout, Money payoff, Refusal? obstacle)
    {
        if (payout <= payoff)
            return new(Checks.OtherLoans, Codes.NotEligible,
                $"a top-up must pay out more than the {payoff} that settle the earlier loan.");
        return obstacle is null ? null : new(Checks.OtherLoans, Codes.NotEligible, obstacle.Message);
    }

    public static VerificationOutcome With(this VerificationOutcome outcome, ImmutableArray<FailedCheck> failures) =>
        failures.IsEmpty ? outcome : outcome with { IsEligible = false, Failures = [.. outcome.Failures, .. failures] };

    /// <summary>The effective rate without cash-back. One too high to be calculated is above every cap.</summary>
    public static RateE4 YearlyRateOf(LoanContract contract, DateOnly on)
    {
        var cost = CostDisclosure.Of(RepaymentSchedule.Of(contract, on), deposit: contract.RiskDeposit);
        return cost.EffectiveYearlyRate ?? cost.EffectiveYearlyRateByDate ?? new RateE4(long.MaxValue);
    }

    // Each loan is checked, and not its project, because a fee weighs more on a short one.
    internal static FailedCheck? CapFailureOf(LoanContract loan, DateOnly on, RateE4? cap) =>
        cap is { } max && YearlyRateOf(loan, on) > max
            ? new(Checks.Limits, Codes.LimitExceeded, $"with all costs, this loan is above the cap of {max} % a year.")
            : null;

    public static FailedCheck? CostFailureOf(LoanContract loan, DateOnly on) => CostCap.Needed(loan, on) is { } needed
        ? new(Checks.Limits, Codes.LimitExceeded, $"the interest is above the loan's limit of "
            + $"{loan.Terms.TotalCostCap} % of the amount; it needs one of {needed} %, or fewer instalments.")
        : null;

    // Only the same document declines, and any doubt goes to an admin.
    internal static FailedCheck? FailureOf(OtherAccount other) => other switch
    {
        OtherAccount.SamePerson => IdentityMarks.SamePerson,
        OtherAccount.Namesake => IdentityMarks.Namesake,
        OtherAccount.Unknown => IdentityMarks.Unidentified,
        _ => null,
    };
}
