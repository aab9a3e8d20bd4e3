using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Lending;
using Growr.Actors.Projects;

namespace Growr.Actors.Origination;

/// <summary>The checks that are repeated for a lower offer, and for a decision that can take days.</summary>
public static class DecisionChecks
{
    /// <summary>Why the project's limits or the criteria rule an offer out. What stays as asked was checked.</summary>
    public static Refusal? FaultOf(LoanSize asked, LoanSize offer, ProjectOffer project, EligibilityCriteria criteria)
    {
        if (offer.Amount != asked.Amount && offer.Amount < project.LoanMinAmount)
            return Refusal.Invalid("amount", $"Offer at least {project.LoanMinAmount}, the project's smallest loan.");
        if (offer.Duration == asked.Duration)
            return null;
        if (RequestedClaims.ReadsDuration(criteria))
            return Refusal.Invalid("duration", "The project's criteria depend on the duration, so it cannot change.");
        var min = project.LoanMinDuration;
        var max = project.LoanMaxDuration;
        return offer.Duration < min || offer.Duration > max
            ? Refusal.Invalid("duration", $"The project's loans have {min} to {max} instalments.")
            : null;
    }

    /// <summary>What the price and the payout of an offer rule out on a day.</summary>
    /// <param name="offer">The loan as it would be approved.</param>
    /// <param name="on">The business date.</param>
    /// <param name="yearlyRateMax">The organization's cap; null for none.</param>
    /// <param name="payoff">What a top-up keeps back; null for other loans.</param>
    public static IEnumerable<FailedCheck> OfPrice(
        LoanContract offer, DateOnly on, RateE4? yearlyRateMax, Money? payoff)
    {
        if (OrganizationChecks.CapFailureOf(offer, on, yearlyRateMax) is { } tooDear)
            yield return tooDear;
        if (payoff is { } kept && OrganizationChecks.TopUpFailureOf(offer.Payout, kept, null) is { } tooSmall)
            yield return tooSmall;
    }

    /// <summary>What has changed for the worse. Failures with STATUS_UNAVAILABLE are doubts, as always.</summary>
    public static IEnumerable<FailedCheck> OfBorrower(LoanView loan, LateFacts facts, DateTimeOffset now)
    {
        if (now >= facts.Request.CredentialsExpireAt)
            yield return new(Checks.Result, Codes.VcExpired, "a credential has expired since the application.");
        if (facts.LostCode is { } lost)
            yield return OfLost(lost);
        var checkedAt = facts.Request.Result!.CheckedAt;
        if (facts.Others.Any(other => other.Disbursement?.At > checkedAt || other.PlanSignature?.At > checkedAt))
            yield return new(Checks.Result, Codes.NotEligible,
                "the borrower has got another loan or plan since the application.");
        foreach (var fault in facts.Loans.Faults(facts.RunningMax, loan.IsTopUp))
            yield return new(Checks.OtherLoans, Codes.NotEligible, fault);
        if (facts.Request.Result.Checks.Any(check => check is { CredentialId: PartnerDebts.Name, IsOk: true }))
            yield return OldAnswers;
        if (OrganizationChecks.FailureOf(facts.OtherAccount) is { } other && !loan.Unproven.Contains(other))
            yield return other;
    }

    public static bool IsDoubt(FailedCheck check) => check.Code == Codes.StatusUnavailable && check != Unreachable;

    private static FailedCheck OfLost(string code) => code switch
    {
        Codes.VcRevoked => new(Checks.Result, code, "a credential has been revoked since the application."),
        Codes.VcSuspended => new(Checks.Result, code, "a credential is suspended, until its issuer restores it."),
        _ => Unreachable,
    };

    // The payout would wait for this answer too, so nobody can accept the doubt.
    private static readonly FailedCheck Unreachable = new(Checks.Result, Codes.StatusUnavailable,
        "the issuer of a credential cannot be asked whether it is still valid; try again later.");

    private static readonly FailedCheck OldAnswers =
        FailedCheck.Of(Checks.OtherLoans, Codes.StatusUnavailable, PartnerDebts.Name, "AnswersTooOld");
}

/// <summary>What is true of a borrower at a late approval.</summary>
/// <param name="Request">The request that the application has answered.</param>
/// <param name="Others">The borrower's other loans.</param>
/// <param name="Loans">The same, as check 14 counts them.</param>
/// <param name="RunningMax">How many the project allows at a time.</param>
public sealed record LateFacts(
    PresentationView Request, ImmutableArray<LoanView> Others, BorrowerLoans Loans, int RunningMax)
{
    /// <summary>The code with which a credential's status fails; null if all still count.</summary>
    public string? LostCode { get; init; }

    public OtherAccount OtherAccount { get; init; }
}
