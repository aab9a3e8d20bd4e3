using Growr.Actors.Projects;
using Growr.Features.Core.Wording;

namespace Growr.Web.Portals.Office;

/// <summary>A common loan product, with which the form of a new project begins.</summary>
/// <param name="Id">Names it in the page's address.</param>
/// <param name="Purpose">What it suits, in a sentence.</param>
/// <param name="Offer">Complete, so that its schedule can be shown at once.</param>
internal sealed record LoanPreset(string Id, string Purpose, ProjectOffer Offer)
{
    public static IReadOnlyList<LoanPreset> All(ProjectOffer blank, Words T)
    {
        var (currency, terms) = (blank.Amount.Currency, blank.LoanTerms with { InterestRate = RateE4.FromPercent(24) });
        return
        [
            new("small", T["Approved at once for members who pass the checks. You still decide on the payout."],
                Of(T["Small loan"], 1_000, 12_000, 1, 3, terms) with { ApprovalMode = ApprovalMode.Auto }),
            new("weekly", T["Small payments each week, for traders and groups."],
                Of(T["Weekly loan"], 2_000, 30_000, 8, 16, terms with { PeriodUnit = PeriodUnit.Week })),
            new("business", T["Larger amounts for stock or equipment, paid back each month."],
                Of(T["Business loan"], 20_000, 200_000, 6, 18, terms with { InterestRate = RateE4.FromPercent(20) })),
            new("harvest", T["For seed and fertilizer. The principal is due after the harvest."],
                Of(T["Farm loan"], 5_000, 50_000, 4, 8, terms with { Type = LoanType.Bullet })),
        ];

        ProjectOffer Of(string name, long least, long most, int shortest, int longest, LoanTerms chosen) => blank with
        {
            Name = name,
            Amount = Coins(most * LoansOfLargestSize),
            LoanMinAmount = Coins(least),
            LoanMaxAmount = Coins(most),
            LoanMinDuration = shortest,
            LoanMaxDuration = longest,
            LoanTerms = chosen,
        };

        // Without exchange rates, the smallest coin in use is the best hint at what a currency buys.
        Money Coins(long count) => new(count * CashUnit.Of(currency), currency);
    }

    private const int LoansOfLargestSize = 50;
}
