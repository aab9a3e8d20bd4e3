namespace Growr.Node.Jobs;

/// <summary>The pauses between tries. The last one is repeated.</summary>
internal sealed record Backoff(params IReadOnlyList<TimeSpan> Pauses)
{
    /// <summary>The work is given up when so many tries have failed.</summary>
    public int TriesMax { get; init; } = int.MaxValue;

    public static Backoff OfSeconds(params int[] pauses) => new([.. pauses.Select(one => TimeSpan.FromSeconds(one))]);

    public static Backoff Doubling(TimeSpan first, TimeSpan longest) =>
        first >= longest ? new(longest) : new([first, .. Doubling(first * 2, longest).Pauses]);

    /// <param name="tries">How many tries have failed, from 1.</param>
    /// <param name="wanted">The pause that the other side has asked for. It is granted up to a day.</param>
    public TimeSpan PauseAfter(int tries, TimeSpan? wanted = null) => TimeSpan.FromTicks(Math.Max(
        Pauses[Math.Min(tries, Pauses.Count) - 1].Ticks, Math.Min(wanted?.Ticks ?? 0, TimeSpan.TicksPerDay)));

    /// <summary>The same as <see cref="PauseAfter"/>, or null when the work is given up.</summary>
    public TimeSpan? After(int tries, TimeSpan? wanted = null) => tries < TriesMax ? PauseAfter(tries, wanted) : null;
}
