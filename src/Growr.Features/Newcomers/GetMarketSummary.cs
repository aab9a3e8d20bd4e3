using System.Collections.Immutable;
using Growr.Actors.Marketplace.Watching;

namespace Growr.Features.Newcomers;

/// <summary>What this node and the nodes that it watches offer to people without an account.</summary>
[Named("marketSummary"), Anyone, Costly]
internal sealed record GetMarketSummary : Query<MarketSummary>
{
    /// <summary>For the page of one project of this node.</summary>
    internal ProjectKey? Only { get; init; }

    protected override Task<MarketSummary> RunAsync(Call call) => Only is null
        ? call.Get<RecentAnswers>().GetAsync(nameof(GetMarketSummary), () => SumUpAsync(call.Get<Market>()))
        : SumUpAsync(call.Get<Market>());

    private async Task<MarketSummary> SumUpAsync(Market market)
    {
        var lenders = await market.AllAsync(Only);
        var open = lenders.SelectMany(one => one.ForBorrowers(), (lender, project) => (lender, project)).ToList();
        return new(open.Count, lenders.Sum(one => one.ForInvestors().Count()),
            [.. open.Select(one => one.lender.Country).Distinct().Order(StringComparer.Ordinal)])
        {
            Lenders = lenders.FindAll(lender => lender.Projects.Any()),
            Loans = open.ConvertAll(one => one.project.Loans!),
            Examples = [.. open.GroupBy(one => one.project.Currency)
                .OrderByDescending(some => (some.First().lender.Own is not null, some.Count()))
                .Select(some => OfferPrices.Example(some.First().lender, some.First().project))],
        };
    }
}

/// <summary>The size of the marketplace.</summary>
/// <param name="ForBorrowers">Number of projects that are open to newcomers today.</param>
/// <param name="ForInvestors">Number of projects that take capital.</param>
/// <param name="Countries">The countries in which newcomers can borrow, such as KE.</param>
internal sealed record MarketSummary(int ForBorrowers, int ForInvestors, ImmutableArray<string> Countries)
{
    /// <summary>Those with a public project; the lenders of this node come first.</summary>
    internal List<MarketLender> Lenders { get; init; } = [];

    internal List<ListedLoans> Loans { get; init; } = [];

    /// <summary>A loan for each currency, with which a form can begin. The usual currency comes first.</summary>
    internal List<(Money Amount, int Months)> Examples { get; init; } = [];
}
