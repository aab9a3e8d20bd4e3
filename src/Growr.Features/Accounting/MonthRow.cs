namespace Growr.Features.Accounting;

/// <summary>A month that is closed, or waits for the second admin. It contains nothing about a borrower.</summary>
internal sealed class MonthRow
{
    public required string TenantId { get; init; }

    /// <summary>
    /// Stored values of <see cref="Rules"/>. Months of release 1.3.0 show no retained earnings, and all months before
    /// 2.0.0 show mistakes that were corrected.
    /// </summary>
    public const string RulesWithoutEarnings = "1.3.0", RulesWithMistakes = "1.4.0", PresentRules = "2.0.0";

    /// <summary>Counts the organization's months from 0. As part of the key it lets one of two proposals win.</summary>
    public required int Number { get; init; }

    /// <summary>Of the proposal.</summary>
    public required string Id { get; init; }

    /// <summary>The day number of its first day.</summary>
    public required int Month { get; init; }

    public required long Offset { get; init; }
    public required long FundingBlocks { get; init; }

    /// <summary>The release whose rules gave its figures; null for 1.2.0.</summary>
    public string? Rules { get; init; }

    /// <summary>Of its exports; null until the upgrade from a release before 2.1.0 has set them.</summary>
    public OptionalColumns? Columns { get; init; }

    /// <summary>The table of provisions, as JSON.</summary>
    public required string Provisions { get; init; }

    /// <summary>The figures that the admins have seen, as JSON.</summary>
    public required string Report { get; init; }

    /// <summary>Its <see cref="OtherPostings"/>, as JSON.</summary>
    public required string Postings { get; init; }

    public required string ProposedBy { get; init; }
    public required DateTimeOffset ProposedAt { get; init; }
    public string? ClosedBy { get; set; }
    public DateTimeOffset? ClosedAt { get; set; }
}

/// <summary>The table of provisions of an organization that has set its own, as JSON.</summary>
internal sealed class ProvisionRow
{
    public required string TenantId { get; init; }
    public required string Provisions { get; set; }
}
