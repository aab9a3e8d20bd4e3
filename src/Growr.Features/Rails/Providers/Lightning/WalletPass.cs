namespace Growr.Features.Rails.Providers.Lightning;

/// <summary>
/// One reading of a wallet's list, newest first. The list moves meanwhile, so each page begins with the last entry of
/// the one before; if that is missing, the reading starts again. A short page is not the end: wallets have own limits.
/// </summary>
/// <param name="From">The oldest time that is asked for.</param>
internal sealed record WalletPass(DateTimeOffset From)
{
    /// <summary>Null unless this is a sweep.</summary>
    public DateTimeOffset? SweepBeganAt { get; init; }

    /// <summary>True if it lists payments out in any state, instead of all that is settled.</summary>
    public bool IsOfAttempts { get; init; }

    public int Offset { get; init; }

    /// <summary>The <see cref="WalletEntry.Id"/> expected at <see cref="Offset"/>; null at the start.</summary>
    public string? LastId { get; init; }

    public object Request(int limit) => IsOfAttempts
        ? new { from = From.ToUnixTimeSeconds(), offset = Offset, limit, unpaid = true, type = "outgoing" }
        : new { from = From.ToUnixTimeSeconds(), offset = Offset, limit };

    /// <summary>Whether a page brings the reading no further, and is not the last.</summary>
    public bool IsSetBackBy(IReadOnlyList<WalletEntry> page) =>
        After(page) is { } next && (next.LastId is null || next.LastId == LastId || next.Offset > EntriesMax);

    /// <summary>Null at the end of the list.</summary>
    public WalletPass? After(IReadOnlyList<WalletEntry> page) =>
        LastId is not null && page.All(one => one.Id != LastId) ? this with { Offset = 0, LastId = null }
        : page.Count <= 1 ? null
        : this with { Offset = Offset + page.Count - 1, LastId = page[^1].Id };

    /// <summary>Whether it only looks for news of the last hours.</summary>
    public bool IsQuick() => SweepBeganAt is null && !IsOfAttempts;

    /// <summary>Ends a list that a wallet invents as it goes.</summary>
    private const int EntriesMax = 200_000;
}
