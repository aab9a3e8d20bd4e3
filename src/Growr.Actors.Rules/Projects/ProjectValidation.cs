using System.Collections.Immutable;
using System.Diagnostics;
using Growr.Actors.Common;

namespace Growr.Actors.Projects;

/// <summary>What is wrong with an offer or a funding source, all of it at once, each reason with its field.
/// Whether somebody can meet the criteria is known to Identity and asked at the door, see <c>ProjectGateway</c>.
/// </summary>
public static class ProjectValidation
{
    public const int NameLengthMax = 80;
    public const int DescriptionLengthMax = 4_000;
    public const int TermsLengthMax = 2_000;
    public const int UrlLengthMax = 2_000;
    public const int FundingSourcesMax = 32;
    public const int DecisionDaysMax = 30;

    public static ImmutableArray<RefusalReason> Faults(ProjectOffer offer)
    {
        var faults = ImmutableArray.CreateBuilder<RefusalReason>();
        void Check(bool isRight, string field, Phrase fault) { if (!isRight) faults.Add(new(field, fault)); }
        var currency = offer.Amount.Currency;
        faults.AddRange(TextFaults(offer.Name, offer.Description, offer.ProfileUrl, offer.BannerUrl));
        Check(offer.StartDate < offer.EndDate, "endDate",
            $"{offer.EndDate:yyyy-MM-dd} must be after startDate, {offer.StartDate:yyyy-MM-dd}.");
        Check(offer.Amount.IsPositive, "amount", $"{offer.Amount} must be above zero.");
        Check(offer.LoanMinDuration >= 1, "loanMinDuration", $"{offer.LoanMinDuration} must be 1 or more.");
        Check(offer.LoanMinDuration <= offer.LoanMaxDuration, "loanMaxDuration",
            $"{offer.LoanMaxDuration} must not be below loanMinDuration, {offer.LoanMinDuration}.");
        Check(offer.LoanMaxDuration <= LoanTerms.DurationMax, "loanMaxDuration",
            $"{offer.LoanMaxDuration} is too long. Give at most {LoanTerms.DurationMax} instalments.");
        Check(offer.LoanMinAmount.Currency == currency && offer.LoanMaxAmount.Currency == currency, "currency",
            $"amount, loanMinAmount and loanMaxAmount must have the same currency, such as {currency}.");
        if (offer.LoanMinAmount.Currency == currency && offer.LoanMaxAmount.Currency == currency)
        {
            Check(offer.LoanMinAmount.IsPositive, "loanMinAmount", $"{offer.LoanMinAmount} must be above zero.");
            Check(offer.LoanMinAmount <= offer.LoanMaxAmount, "loanMaxAmount",
                $"{offer.LoanMaxAmount} must not be below loanMinAmount, {offer.LoanMinAmount}.");
            Check(offer.LoanMaxAmount.MinorUnits >= offer.LoanTerms.CurrencyMultiple, "loanMaxAmount",
                $"at least {new Money(offer.LoanTerms.CurrencyMultiple, currency)}, since loans are given in steps "
                    + $"of it (loanTerms.currencyMultiple).");
            Check(offer.LoanMaxAmount <= offer.Amount, "loanMaxAmount",
                $"{offer.LoanMaxAmount} must not be above the project's amount, {offer.Amount}.");
        }
        Check(!offer.DisbursementTargets.IsDefaultOrEmpty, "disbursementTargets",
            "Give at least one, such as BORROWER.");
        Check(offer.LoanTerms.RiskDepositRate.IsZero || offer.DebtSharing == DebtSharing.Community,
            "loanTerms.riskDepositRate",
            "Only a project with debtSharing COMMUNITY can have a deposit. Give 0, or change debtSharing.");
        if (offer.LeveragePolicy is { } policy)
            Check(new[] { policy.MinJuniorPct, policy.UtilizationThreshold }
                    .All(share => share >= RateE4.Zero && share <= RateE4.OneHundredPercent), "leveragePolicy",
                "minJuniorPct and utilizationThreshold must be from 0 to 100, such as 20.");
        Check(offer.OpenLoansPerBorrowerMax is >= 1 and <= 100, "openLoansPerBorrowerMax",
            $"{offer.OpenLoansPerBorrowerMax} is not possible. Give 1 to 100.");
        Check(offer.DecisionDays is null or (>= 1 and <= DecisionDaysMax), "decisionDays",
            $"Give 1 to {DecisionDaysMax} days, or nothing for 24 hours.");
        Check(offer.Security?.IsPossible() != false, "security",
            "Give 0 to 10 guarantors, and a cover of 0 to 200 percent.");
        if (offer.Impact is { } impact)
            Check(impact.Sdg.All(goal => goal is >= 1 and <= 17), "impact.sdg",
                "The goals have the numbers 1 to 17, such as 8.");
        faults.AddRange(CriteriaFaults(offer.EligibilityCriteria, currency)
            .Select(fault => new RefusalReason("eligibilityCriteria", fault)));
        faults.AddRange(offer.LoanTerms.Problems(currency, Math.Max(offer.LoanMinDuration, 1))
            .Select(problem => problem.Within("loanTerms")));
        if (faults.Count == 0 && offer.LoanTerms.Charges is [_, ..])
            foreach (var amount in new[] { offer.LoanMinAmount, offer.LoanMaxAmount }.Distinct())
                Check(offer.LoanTerms.PayoutOf(amount).IsPositive, "loanTerms.charges",
                    $"The fee and the charges leave nothing of a loan of {amount}. Lower them.");
        return faults.ToImmutable();
    }

    /// <summary>Of an offer together with the sources it already has: what changed must fit them, too.</summary>
    public static ImmutableArray<RefusalReason> Faults(ProjectOffer offer, ProjectSources sources) =>
    [
        .. Faults(offer),
        .. sources.All.SelectMany(source => Faults(source.Terms, offer).Select(fault =>
            new RefusalReason(null, $"funding \"{source.Terms.Id}\", which the project already has: {fault}"))),
    ];

    public static IEnumerable<RefusalReason> TextFaults(
        string name, string description, string? profileUrl, string? bannerUrl)
    {
        if (string.IsNullOrWhiteSpace(name) || name.Length > NameLengthMax)
            yield return new("name", $"Give 1 to {NameLengthMax} characters, such as Dairy goats 2026.");
        if (description.Length > DescriptionLengthMax)
            yield return new("description",
                $"{description.Length} characters are too many. Give at most {DescriptionLengthMax}.");
        if (!IsUrlOrNothing(profileUrl))
            yield return new("profileUrl",
                $"{TypedText.Quoted(profileUrl!)} is not the address of a picture, such as "
                    + $"https://example.org/goat.png.");
        if (!IsUrlOrNothing(bannerUrl))
            yield return new("bannerUrl",
                $"{TypedText.Quoted(bannerUrl!)} is not the address of a picture, such as "
                    + $"https://example.org/herd.png.");
    }

    public static ImmutableArray<RefusalReason> Faults(FundingSource source, ProjectOffer offer)
    {
        var projectAmount = offer.Amount;
        var faults = ImmutableArray.CreateBuilder<RefusalReason>();
        void Check(bool isRight, string field, Phrase fault) { if (!isRight) faults.Add(new(field, fault)); }
        Check(Ids.IsValid(source.Id) && source.Id.Length <= FundingIdLengthMax, "id",
            $"{TypedText.Quoted(source.Id)} is not an ID. Give 1 to {FundingIdLengthMax} letters, digits, '-' or "
                + $"'_', such as senior-1.");
        Check((source.Type == FundingType.Bank) == (source.NetworkName == FundingNetwork.Bank), "networkName",
            "A source of type BANK has the network BANK, and other types have another one, such as BITCOIN.");
        if (source.Type == FundingType.Bank)
            Check(source.TokenName == projectAmount.Currency.Code, "tokenName",
                $"{TypedText.Quoted(source.TokenName)} is not the project's currency. Give {projectAmount.Currency}.");
        else Check(!string.IsNullOrEmpty(source.FundingAddress) || source.HasPlaces(), "fundingAddress",
            $"A source on {source.NetworkName} needs the address that capital is sent to.");
        Check(source.Terms.Length <= TermsLengthMax, "terms",
            $"{source.Terms.Length} characters are too many. Give at most {TermsLengthMax}.");
        Check(source.InterestRate >= RateE4.Zero && source.InterestRate <= LoanTerms.InterestRateMax, "interestRate",
            $"{source.InterestRate} % is not possible. Give 0 to {LoanTerms.InterestRateMax}, such as 8.");
        Check((source.Tranche == Tranche.Senior) == (source.LeverageFactor is { Value: > 0 }), "leverageFactor",
            "A SENIOR source needs one above zero, such as 2.5; a JUNIOR source has none.");
        if (source.LeverageFactor is { } factor && offer.LeveragePolicy is { } policy)
            Check(factor.LeavesJunior(policy.MinJuniorPct), "leverageFactor",
                $"{factor} is too high, because at least {policy.MinJuniorPct} % of this project's capital must be "
                    + $"junior.");
        var isOneCurrency = source.FundingMinAmount.Currency == projectAmount.Currency && source.FundingMaxAmount.Currency == projectAmount.Currency;
        Check(isOneCurrency, "fundingMinAmount, fundingMaxAmount",
            $"Give both in the project's currency, {projectAmount.Currency}.");
        if (!isOneCurrency) return faults.ToImmutable();
        Check(source.FundingMinAmount.IsPositive, "fundingMinAmount", $"{source.FundingMinAmount} must be above zero.");
        Check(source.FundingMinAmount <= source.FundingMaxAmount, "fundingMaxAmount",
            $"{source.FundingMaxAmount} must not be below fundingMinAmount, {source.FundingMinAmount}.");
        Check(source.FundingMaxAmount <= projectAmount, "fundingMaxAmount",
            $"{source.FundingMaxAmount} must not be above the project's amount, {projectAmount}.");
        return faults.ToImmutable();
    }

    /// <summary>The version that valid criteria give themselves.</summary>
    public static int CriteriaVersion(string criteria) =>
        EligibilityCriteria.TryParse(criteria, out var parsed, out var faults) ? parsed.Version : throw new UnreachableException(faults[0]);

    private static IEnumerable<string> CriteriaFaults(string json, Currency currency) =>
        !EligibilityCriteria.TryParse(json, out var criteria, out var faults) ? faults
        : criteria.Pricing.Select((tier, i) => (tier.LoanMaxAmount, Place: i))
            .Where(tier => tier.LoanMaxAmount is { } amount && !(Money.TryParse(amount, currency, out var limit) && limit.IsPositive))
            .Select(tier => $"pricing[{tier.Place}].loanMaxAmount: \"{tier.LoanMaxAmount}\" is not an amount "
                + $"in {currency.Code}. Write it like {TypedAmount.Example(currency)}.");

    private static bool IsUrlOrNothing(string? url) =>
        url is null || (url.Length <= UrlLengthMax && Uri.TryCreate(url, UriKind.Absolute, out var uri) && uri.Scheme == Uri.UriSchemeHttps);

    private const int FundingIdLengthMax = 40;
}
