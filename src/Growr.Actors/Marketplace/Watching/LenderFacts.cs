using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Marketplace.Hosts;

namespace Growr.Actors.Marketplace.Watching;

/// <summary>What a reader knows of one organization.</summary>
public sealed record LenderFacts(OrganizationManifest Manifest, PublicRecord Record)
{
    public const int SilentDaysMax = 75;

    /// <summary>The key of the loan book that the figures are from; null before it was read.</summary>
    public string? Book { get; init; }

    public long LengthBlocks { get; init; }

    public bool IsListed { get; init; } = true;

    public bool IsInConflict { get; init; }

    /// <summary>When the reader last accepted its new books after a conflict.</summary>
    public DateTimeOffset? AcceptedAt { get; init; }

    /// <summary>When the reader last accepted new books without keeping the witnessed months.</summary>
    public DateTimeOffset? MonthsFrom { get; init; }

    /// <summary>Null for a reader that remembers no hosts, and for its own lenders.</summary>
    public LenderHosts? Hosts { get; init; }

    /// <summary>Whether the reader has seen a book replaced, which the manifest need not admit.</summary>
    public bool HasReplacedBook { get; init; }

    public bool HasRestated { get; init; }

    public ImmutableArray<LenderWarning> Warnings(DateTimeOffset now)
    {
        var owing = Record.Figures.Where(one => one.Months[^1].MayOwe()).ToList();
        (LenderWarning Warning, bool Holds)[] all =
        [
            (LenderWarning.Conflict, IsInConflict),
            (LenderWarning.Restarted, HasReplacedBook || Manifest.Books.Any(book => book.ClosedAt is not null)),
            (LenderWarning.Restated, HasRestated),
            (LenderWarning.Withdrew, !owing.TrueForAll(IsPublic)),
            (LenderWarning.Silent,
                owing.Where(IsPublic).Any(IsSilent) || (owing.Count > 0 && Record.Figures.All(IsSilent))),
            (LenderWarning.Gone, !IsListed),
            (LenderWarning.FormerConflict, AcceptedAt is not null),
            (LenderWarning.OtherHost, Hosts is { IsDisputed: true }),
        ];
        return [.. all.Where(one => one.Holds).Select(one => one.Warning)];

        bool IsPublic(ProjectFigures project) => Record.Projects.ContainsKey(project.Key);

        // Counted from the end of the month, so that all readers agree.
        bool IsSilent(ProjectFigures project) =>
            project.Months[^1].Month.AddMonths(1).AddDays(SilentDaysMax) <= DateOnly.FromDateTime(now.UtcDateTime);
    }
}

/// <summary>What an investor should know beside a lender's score.</summary>
[JsonConverter(typeof(CodeEnumConverter<LenderWarning>))]
public enum LenderWarning
{
    /// <summary>It has signed two versions of a book. It ends only if the operator accepts its new books.</summary>
    Conflict,

    /// <summary>It has replaced a book with a new one.</summary>
    Restarted,

    /// <summary>Figures of a month have changed or vanished after this node had stored them.</summary>
    Restated,

    /// <summary>It has stopped publishing a project whose last figures do not show that nothing is owed.</summary>
    Withdrew,

    /// <summary>Principal may be owed, and the newest published month ended 75 days ago or more.</summary>
    Silent,

    /// <summary>Its node no longer lists it.</summary>
    Gone,

    /// <summary>This node's operator has accepted its new books after a conflict. This never ends.</summary>
    FormerConflict,

    /// <summary>A trusted witness follows it at a host that this node has never followed; see `acceptNewHost`.
    /// </summary>
    OtherHost,
}
