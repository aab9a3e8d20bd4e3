using Growr.Actors.Books;
using Growr.Actors.Marketplace.Watching;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;

namespace Growr.Features.Newcomers;

/// <summary>A project that takes capital. A figure is null if the public books do not have it.</summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="Name">Name of the project.</param>
/// <param name="OrganizationDid">DID of the lender; null for one of this node that no network lists.</param>
/// <param name="Organization">The name that the lender has chosen.</param>
/// <param name="Yield">The best yearly yield of senior capital; null if only junior capital is taken.</param>
/// <param name="EndDate">Last day on which loans are given.</param>
/// <param name="LentPercent">The last published outstanding principal, in percent of the project's amount.</param>
/// <param name="Risk">The share at risk in the newest month, or else the share that is over 30 days late.</param>
/// <param name="Score">The lender's score, as in `reputation`.</param>
/// <param name="Url">The page on which to ask to invest. Null for another node without a checked domain, and for this
/// node without a public URL.</param>
internal sealed record InvestmentOffer(
    ProjectKey ProjectKey, string Name, string? OrganizationDid, string Organization, RateE4? Yield, DateOnly? EndDate,
    int? LentPercent, Band? Risk, int? Score, string? Url)
{
    /// <summary>Capital that was paid in and not paid back, from rounded amounts; null on other nodes.</summary>
    public Money? Raised { get; init; }

    /// <summary>The day by which senior capital is repaid; null if the lender states none.</summary>
    public DateOnly? CapitalDueOn => Listed.CapitalDueOn;

    /// <summary>What the lender publishes about itself, which nobody has checked; null for nothing.</summary>
    public PublicProfile? PublicProfile => Lender.Profile;

    internal MarketLender Lender { get; private init; } = null!;

    internal ListedProject Listed { get; private init; } = null!;

    internal IReadOnlyList<PublishedMonth> Months { get; private init; } = [];

    public static InvestmentOffer Of(MarketLender lender, ListedProject project, IReadOnlyList<PublishedMonth> months)
    {
        RateE4? yield = project.BestSource is { Tranche: Tranche.Senior, InterestRate: var rate }
            && rate >= RateE4.Zero && rate <= LoanTerms.InterestRateMax ? rate : null;
        return new(
            project.Key, project.Name, lender.Did, lender.Name, yield, project.Loans?.EndsOn,
            LentOut.Of(project, months)?.Percent, months is [.., var newest] ? newest.AtRisk() ?? newest.Late() : null,
            lender.Record?.Score, lender.UrlOf($"impact/projects/{project.Key}"))
        {
            Lender = lender,
            Listed = project,
            Months = months,
        };
    }
}

/// <summary>How much of a project's amount was with borrowers, in the last month that publishes it.</summary>
internal sealed record LentOut(Money Amount, Money Max, DateOnly Month)
{
    public int Percent => (int)Math.Min(100, 100m * Amount.MinorUnits / Max.MinorUnits);

    public static LentOut? Of(ListedProject project, IEnumerable<PublishedMonth> months) =>
        project.Loans is { } loans
        && months.LastOrDefault(one => one.OutstandingPrincipal?.Currency == project.Currency || !one.MayOwe())
            is { } month
            ? new(month.OutstandingPrincipal ?? Money.Zero(project.Currency), loans.TotalMax, month.Month)
            : null;
}
