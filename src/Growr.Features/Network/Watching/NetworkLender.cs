using Growr.Actors.Marketplace.Watching;
using Growr.Features.Impact;

namespace Growr.Features.Network.Watching;

/// <summary>A listed organization of ours, or one of a watched node, with what it has published.</summary>
internal sealed record NetworkLender(LenderFacts Facts, string? Domain, DateTimeOffset? SeenAt)
{
    public string Did => Facts.Manifest.Did;

    public bool IsOwn { get; init; }

    /// <summary>Whether its rows are at hand, and the newest ones were sound.</summary>
    public bool IsRead { get; init; }

    /// <summary>Malformed rows hide a lender, but not its conflict.</summary>
    public bool IsShown => IsRead || Facts.IsInConflict;

    public bool IsCounted => IsRead && !Facts.IsInConflict;

    /// <summary>Its projects that give loans now.</summary>
    public IEnumerable<ListedProject> Offers() =>
        Facts.IsListed ? Facts.Record.Projects.Values.Where(one => one.GivesLoans) : [];

    public IEnumerable<PublishedProject> Figures() =>
        from figures in Facts.Record.Figures
        let project = Facts.Record.Projects.GetValueOrDefault(figures.Key)
        let lender = Facts.Manifest
        select new PublishedProject(
            figures.Key, project?.Name, project?.Sector, new(lender.Id), lender.Name, lender.Country, figures.Currency,
            Facts.Book!, figures.Months)
        {
            OrganizationDid = Did,
            NodeDid = lender.Node,
            Domain = Domain,
            SeenAt = SeenAt,
        };
}
