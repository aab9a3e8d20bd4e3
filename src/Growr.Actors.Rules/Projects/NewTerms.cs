using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Projects;

/// <summary>What an open project offers to new applications. Fields that you leave out stay the same.</summary>
public sealed record NewTerms
{
    /// <summary>
    /// Conditions of new loans. Those that you leave out stay, and `periodUnit`, `periodEvery` and
    /// `riskDepositRate` cannot change.
    /// </summary>
    public LoanTerms? LoanTerms { get; init; }

    /// <summary>The smallest loan.</summary>
    public Money? LoanMinAmount { get; init; }

    /// <summary>The largest loan.</summary>
    public Money? LoanMaxAmount { get; init; }

    /// <summary>Shortest loan in instalment periods.</summary>
    public int? LoanMinDuration { get; init; }

    /// <summary>Longest loan in instalment periods. It cannot grow while an investor's contract runs.</summary>
    public int? LoanMaxDuration { get; init; }

    /// <summary>The guarantors and the cover that new loans need.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RequiredSecurity? Security { get; init; }

    public static NewTerms Of(ProjectOffer offer) => new()
    {
        LoanTerms = offer.LoanTerms,
        LoanMinAmount = offer.LoanMinAmount,
        LoanMaxAmount = offer.LoanMaxAmount,
        LoanMinDuration = offer.LoanMinDuration,
        LoanMaxDuration = offer.LoanMaxDuration,
        Security = offer.Security,
    };

    public ProjectParams AsParams() => new()
    {
        LoanTerms = LoanTerms,
        LoanMinAmount = LoanMinAmount,
        LoanMaxAmount = LoanMaxAmount,
        LoanMinDuration = LoanMinDuration,
        LoanMaxDuration = LoanMaxDuration,
        Security = Security,
    };

    public ProjectOffer AppliedTo(ProjectOffer offer) => AsParams().AppliedTo(offer);

    /// <summary>Why a project cannot get these terms; null if it can.</summary>
    public Refusal? FaultIn(ProjectStatus status, ProjectOffer offer)
    {
        if (status is ProjectStatus.Draft or ProjectStatus.Closed)
            return new(Codes.IllegalState, "Only a project that is open or paused needs a proposal for new terms.");
        var changed = AppliedTo(offer);
        var before = offer.LoanTerms;
        var after = changed.LoanTerms;
        var field = after.PeriodUnit != before.PeriodUnit ? "loanTerms.periodUnit"
            : after.PeriodEvery != before.PeriodEvery ? "loanTerms.periodEvery"
            : after.RiskDepositRate != before.RiskDepositRate ? "loanTerms.riskDepositRate"
            : null;
        if (field is not null)
            return Refusal.Invalid(field, "This is fixed once a project has opened. Make a new project for it.");
        if (ProjectValidation.Faults(changed) is [_, ..] faults)
            return Refusal.Invalid(faults);
        return changed == offer
            ? new(Codes.Validation, "The project has these terms already. Change one of them.")
            : null;
    }
}
