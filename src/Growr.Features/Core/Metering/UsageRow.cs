namespace Growr.Features.Core.Metering;

/// <summary>
/// A part of one figure of an organization's month; the figure is the sum of its parts. The rows are the host's: they
/// outlast the organization, and no copy of it contains them.
/// </summary>
internal sealed class UsageRow
{
    public const string Table = "usage_counts";

    /// <summary>See <see cref="MonthOf(DateOnly)"/>.</summary>
    public required int Month { get; init; }
    public required string OrganizationId { get; init; }
    public required UsageKind Kind { get; init; }

    /// <summary>Each meter counts in its own rows, so cluster members never wait for each other. Empty for a size.
    /// </summary>
    public required string Meter { get; init; }
    public required long Amount { get; init; }

    /// <summary>202601 for January 2026.</summary>
    public static int MonthOf(DateOnly day) => day.Year * 100 + day.Month;

    public static int MonthOf(DateTimeOffset at) => MonthOf(DateOnly.FromDateTime(at.UtcDateTime));
}

/// <summary>Stored by name.</summary>
internal enum UsageKind { ActiveLoans, Members, StoredBytes, Texts, StoppedTexts, Emails, Requests }

/// <summary>Keeps a message that is sent again from being counted again.</summary>
internal sealed class CountedMessageRow
{
    /// <summary>Longer than any message is tried again.</summary>
    public static readonly TimeSpan Kept = TimeSpan.FromDays(30);

    /// <summary>A hash, because the ID of a message names its receiver.</summary>
    public required string Id { get; init; }
    public required DateTimeOffset At { get; init; }

    /// <summary>False only within the transaction that has made the row.</summary>
    public required bool IsAdded { get; init; }
}
