using System.Collections.Immutable;
using Growr.Actors.Books;
using Growr.Actors.Common;

namespace Growr.Actors.Marketplace.Watching;

/// <summary>What the rows <c>p/</c> and <c>agg/</c> of one organization contain.</summary>
/// <param name="Projects">Those that are not withdrawn.</param>
/// <param name="Figures">Of withdrawn projects, too.</param>
public sealed record PublicRecord(
    IReadOnlyDictionary<ProjectKey, ListedProject> Projects, ImmutableArray<ProjectFigures> Figures)
{
    public const string Withdrawn = "WITHDRAWN";

    public static PublicRecord Empty { get; } = new(ImmutableDictionary<ProjectKey, ListedProject>.Empty, []);
}

/// <summary>The published months of one project: at least one, oldest first.</summary>
public sealed record ProjectFigures(ProjectKey Key, Currency Currency, ImmutableArray<PublishedMonth> Months);
