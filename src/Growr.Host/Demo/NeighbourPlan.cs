using Growr.Actors.Common;
using Growr.Actors.Tenancy;

namespace Growr.Host.Demo;

/// <summary>What tells one <see cref="Neighbour"/> from the other.</summary>
internal sealed record NeighbourPlan(string Name, PublicProfile Profile, string Project, string Description)
{
    /// <summary>It is the cheapest lender, and always pays on time.</summary>
    public static NeighbourPlan Tailors { get; } = new("Kibuye Tailors", DemoProfiles.Kibuye, "Sewing machines",
        "Machines and cloth for tailors who open a workshop of their own.")
    {
        Sector = "Crafts",
        Terms = Shillings.Terms(LoanType.Declining, 15),
        Capital = Shillings.Of(135_000),
        YieldPercent = 8,
        TermMonths = 12,
        NamesFrom = 1_100,
    };

    /// <summary>Its flat rate looks the lowest and costs the most. Visitors find its last payment overdue.</summary>
    public static NeighbourPlan Fishers { get; } = new("Mbita Fishers", DemoProfiles.Mbita, "Nets and cool boxes",
        "New nets, and cool boxes that keep the catch fresh until it is sold.")
    {
        Sector = "Fishing",
        Terms = Shillings.Terms(LoanType.Flat, 14),
        Capital = Shillings.Of(60_000),
        YieldPercent = 12,
        TermMonths = 10,
        NamesFrom = 1_110,
    };

    public static IReadOnlyList<NeighbourPlan> All { get; } = [Tailors, Fishers];

    public required string Sector { get; init; }

    public required LoanTerms Terms { get; init; }

    /// <summary>What the investor gives.</summary>
    public required Money Capital { get; init; }

    public required int YieldPercent { get; init; }

    /// <summary>The yield is due each month, and the capital after this many.</summary>
    public required int TermMonths { get; init; }

    /// <summary>The place in <see cref="Names"/> from which its people are named.</summary>
    public required int NamesFrom { get; init; }

    public string LegalName => $"{Name} Demo Cooperative Ltd";
}
