namespace Growr.Node.Telemetry;

/// <summary>Lets ten warnings of each kind pass in a minute, so that no outage or peer floods the log.</summary>
internal sealed class RepeatLimit(TimeProvider clock)
{
    private readonly Dictionary<string, int> _counts = [];
    private long _since = clock.GetTimestamp();

    /// <param name="kind">The template of the warning, without its values.</param>
    /// <param name="note">What to append to the line; empty except for the last one that passes.</param>
    public bool TryPass(string kind, out string note)
    {
        lock (_counts)
        {
            if (_counts.Count == 0 || clock.GetElapsedTime(_since) >= Window)
            {
                _counts.Clear();
                _since = clock.GetTimestamp();
            }
            var count = _counts[kind] = _counts.GetValueOrDefault(kind) + 1;
            note = count == LinesMax ? " [More warnings of this kind are left out for up to a minute.]" : "";
            return count <= LinesMax;
        }
    }

    private const int LinesMax = 10;
    private static readonly TimeSpan Window = TimeSpan.FromMinutes(1);
}
