using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Watching;
using Growr.Actors.Tenancy;

namespace Growr.Features.Newcomers;

/// <summary>A lender with its activated public projects.</summary>
internal sealed record MarketLender(
    string Name, string Country, DateOnly Today, IEnumerable<ListedProject> Projects,
    IEnumerable<ProjectFigures> Figures)
{
    /// <summary>Null for a lender on another node.</summary>
    public Organization? Own { get; init; }

    /// <summary>Null for a lender that no network lists.</summary>
    public string? Did { get; init; }

    /// <summary>Null for a lender on this node, as are the domain and the time.</summary>
    public string? NodeDid { get; init; }

    public string? Domain { get; init; }

    public DateTimeOffset? SeenAt { get; init; }

    /// <summary>The address of its node's pages; null unless it is known for certain.</summary>
    public string? Site { private get; init; }

    public Reputation? Record { get; init; }

    public PublicProfile? Profile { get; init; }

    public Func<ProjectKey, ListedDueDates?> DueDatesOf { private get; init; } = _ => null;

    public IEnumerable<ListedProject> ForBorrowers() =>
        Projects.Where(one => one.IsOpenToNewcomers && one.Loans?.StartsOn <= Today && Today <= one.Loans.EndsOn);

    public IEnumerable<ListedProject> ForInvestors() =>
        Projects.Where(one => one.TakesCapital && !(one.Loans?.EndsOn < Today))
            .Select(project => project.WithDueDates(DueDatesOf(project.Key), Today))
            .Where(project => project.TakesCapital);

    public string? UrlOf(string page) => Site is null ? null : $"{Site.TrimEnd('/')}/{page}";
}
