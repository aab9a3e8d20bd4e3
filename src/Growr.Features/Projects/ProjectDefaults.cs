using System.Text.Json.Nodes;
using Growr.Actors.Projects;

namespace Growr.Features.Projects;

/// <summary>
/// What a project has where nobody has chosen, in its form and in the API alike. The records themselves have other
/// defaults, because stored events are read with those.
/// </summary>
internal static class ProjectDefaults
{
    private const int DecisionDays = 14;
    private const string RebateField = "earlySettlementRebate";

    /// <param name="offer">A new offer.</param>
    /// <param name="given">The fields that were chosen.</param>
    public static ProjectOffer WithDefaults(this ProjectOffer offer, JsonObject given)
    {
        var (terms, givenTerms) = (offer.LoanTerms, given["loanTerms"]);
        if (givenTerms?[RebateField] is null)
            terms = terms with { EarlySettlementRebate = EarlySettlementRebate.Actuarial };
        // Amounts are what people can pay in cash.
        if (givenTerms?["currencyMultiple"] is null && terms is { InstalmentMultiple: null, ContractInstalment: null })
            terms = terms with { CurrencyMultiple = CashUnit.Of(offer.Amount.Currency) };
        return offer with
        {
            ApprovalMode = given["approvalMode"] is null ? ApprovalMode.Manual : offer.ApprovalMode,
            DecisionDays = given.ContainsKey("decisionDays") ? offer.DecisionDays : DecisionDays,
            LoanTerms = terms,
        };
    }

    /// <summary>New terms in which each field that was left out stays as it is.</summary>
    public static LoanTerms Replacing(this LoanTerms sent, LoanTerms present, JsonNode? given) => sent.Keeping(
        sent.Type == LoanType.Flat ? present with { EarlySettlementRebate = present.RebateIfFlat() } : present, given);

    /// <summary>Only flat loans have a rebate, so for other types nobody has chosen to give none.</summary>
    public static EarlySettlementRebate RebateIfFlat(this LoanTerms terms) =>
        terms is { Type: not LoanType.Flat, EarlySettlementRebate: EarlySettlementRebate.None }
            ? EarlySettlementRebate.Actuarial
            : terms.EarlySettlementRebate;
}
