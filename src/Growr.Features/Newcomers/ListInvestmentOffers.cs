using System.Text.Json.Serialization;

namespace Growr.Features.Newcomers;

/// <summary>
/// Public projects that take capital, on this node and on the nodes that it watches. Lenders with a conflict are left
/// out.
/// </summary>
/// <param name="OrderBy">The order; by default SCORE. Projects without that figure come last.</param>
[Named("investmentOffers"), Anyone, Costly]
internal sealed record ListInvestmentOffers(InvestmentOrder? OrderBy = null) : ListQuery<Page<InvestmentOffer>>
{
    /// <summary>For the page of one project of this node.</summary>
    internal ProjectKey? Only { get; init; }

    protected override async Task<Page<InvestmentOffer>> RunAsync(Call call)
    {
        var market = call.Get<Market>();
        var offers =
            from lender in await market.AllAsync(Only, withScores: true)
            let months = lender.Figures.ToDictionary(one => (one.Key, one.Currency), one => one.Months)
            from project in lender.ForInvestors()
            select InvestmentOffer.Of(lender, project, months.GetValueOrDefault((project.Key, project.Currency), []));
        return this.PageOf(offers, $"offers/{OrderBy ?? InvestmentOrder.Score}/",
            one => $"{RankOf(one) ?? long.MaxValue:D19}/{one.Months.Count == 0}/{one.OrganizationDid}/{one.ProjectKey}",
            one => one.Lender.Own is { } own ? one with { Raised = market.Raised(own, one.Listed) } : one);
    }

    private long? RankOf(InvestmentOffer offer) => OrderBy switch
    {
        InvestmentOrder.Yield => YieldRank(offer),
        InvestmentOrder.Term => offer.CapitalDueOn?.DayNumber ?? DateOnly.MaxValue.DayNumber + offer.EndDate?.DayNumber,
        // Watching nodes do not copy the book of capital, so progress is the share of the limit that is lent out.
        InvestmentOrder.Progress => 100 - offer.LentPercent,
        InvestmentOrder.Risk => offer.Risk?.To,
        _ => (ScoreRank(offer) * RanksOfYield) + (YieldRank(offer) ?? (RanksOfYield - 1)),
    };

    private static long? YieldRank(InvestmentOffer offer) => LoanTerms.InterestRateMax.Value - offer.Yield?.Value;

    // Without a witnessed month the score is 0 only because nothing is known.
    private static long ScoreRank(InvestmentOffer offer) =>
        offer.Lender.Record is { WitnessedMonths: > 0, Score: { } score } ? 100 - score : 101;

    private static long RanksOfYield => LoanTerms.InterestRateMax.Value + 2;
}

/// <summary>The order of projects for investors.</summary>
[JsonConverter(typeof(CodeEnumConverter<InvestmentOrder>))]
internal enum InvestmentOrder
{
    /// <summary>The lender with the highest score comes first. Equal or unwitnessed ones follow by yield.</summary>
    Score,

    /// <summary>The highest yield comes first.</summary>
    Yield,

    /// <summary>The earliest `capitalDueOn` comes first. Projects without one follow, by their `endDate`.</summary>
    Term,

    /// <summary>The project that has lent out the largest share of its amount comes first.</summary>
    Progress,

    /// <summary>The lowest risk comes first. Of a range, the upper end counts.</summary>
    Risk,
}
