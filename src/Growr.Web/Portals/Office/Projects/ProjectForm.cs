using Growr.Actors.Projects;
using Growr.Features.Core.Wording;
using Growr.Features.Projects;

namespace Growr.Web.Portals.Office;

/// <summary>Reads the parts of a project's forms. What a part has no field for stays as it is.</summary>
internal static class ProjectForm
{
    /// <summary>What a new project's form begins with. Its amounts are zero, and shown as empty fields.</summary>
    public static ProjectOffer Blank(Currency currency, DateOnly today) => new ProjectOffer
    {
        Name = "",
        StartDate = today,
        EndDate = today.AddYears(1),
        Amount = Money.Zero(currency),
        LoanMinAmount = Money.Zero(currency),
        LoanMaxAmount = Money.Zero(currency),
        LoanMinDuration = 3,
        LoanMaxDuration = 12,
        EligibilityCriteria = CriteriaForm.Asking("kyc"),
        LoanTerms = new() { Type = LoanType.Declining, InterestRate = RateE4.Zero },
    }.WithDefaults(given: []);

    public static ProjectOffer WithTexts(this ProjectOffer offer, SentForm form) => offer with
    {
        Name = form.Text("name"),
        Description = form["description"],
        IsPublic = form["isPublic"] == "yes",
        IsOpenToNewcomers = form["isOpenToNewcomers"] == "yes",
    };

    public static ProjectOffer WithSize(this ProjectOffer offer, SentForm form) => offer with
    {
        Amount = form.Amount("amount", offer.Amount.Currency),
        EndDate = form.Day("endDate"),
        DecisionDays = form.Optional("decisionDays") is null ? null : form.Number("decisionDays"),
    };

    public static ProjectOffer WithTerms(this ProjectOffer offer, SentForm form, Words words)
    {
        var terms = new FurtherTerms(words, offer.LoanTerms, offer.Amount.Currency).After(form);
        // The form proposes a rebate in case the loans become flat. If they do not, that is no change.
        if (form.Choice<LoanType>("type") != LoanType.Flat && terms.RebateIfFlat() == offer.LoanTerms.RebateIfFlat())
            terms = terms with { EarlySettlementRebate = offer.LoanTerms.EarlySettlementRebate };
        return WithMainTerms(offer with { LoanTerms = terms }, form);
    }

    private static ProjectOffer WithMainTerms(ProjectOffer offer, SentForm form) => offer with
    {
        StartDate = form.Optional("startDate") is null ? offer.StartDate : form.Day("startDate"),
        LoanMinAmount = form.Amount("loanMinAmount", offer.Amount.Currency),
        LoanMaxAmount = form.Amount("loanMaxAmount", offer.Amount.Currency),
        LoanMinDuration = form.Number("loanMinDuration"),
        LoanMaxDuration = form.Number("loanMaxDuration"),
        Security = SecurityFields.After(offer.Security, form),
        LoanTerms = offer.LoanTerms with
        {
            Type = form.Choice<LoanType>("type"),
            PeriodUnit = form.Choice<PeriodUnit>("periodUnit"),
            InterestRate = form.Percent("interestRate"),
            DisbursementFeeRate = form.Percent("disbursementFeeRate"),
            Penalty = offer.LoanTerms.Penalty with
            {
                LateFee = form.Optional("lateFee") is null ? null : form.Amount("lateFee", offer.Amount.Currency),
            },
        },
    };
}
