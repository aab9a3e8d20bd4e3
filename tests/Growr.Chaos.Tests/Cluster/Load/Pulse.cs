using System.Diagnostics;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>
/// Counts up in a project's description. The gaps between the answers are an organization's silence.
/// <para>
/// A gap includes the admin's pause of 0.25 s and any renewal of the session. Clients use the members that are ready,
/// and try the next after 1 s without an answer, or up to 0.4 s after a retryable error.
/// </para>
/// </summary>
internal sealed class Pulse(Office office)
{
    public const string Definition =
        "the longest time between two acknowledged commands of one organization's admin, who pauses for 0.25 s "
        + "between commands; the pause and the renewal of the session are included";

    private readonly Stopwatch _sinceAnswer = new();
    private readonly Lock _turn = new();
    private readonly List<long> _answers = [];
    private TimeSpan _silence;
    private volatile int _sent;
    private volatile int _acknowledged;

    public Office Office => office;

    public int Sent => _sent;

    public int Acknowledged => _acknowledged;

    public async Task BeatAsync()
    {
        await Task.Delay(250);
        await office.DescribeAsync(++_sent);
        lock (_turn)
        {
            _silence = TimeSpan.FromTicks(Math.Max(_silence.Ticks, _sinceAnswer.Elapsed.Ticks));
            _sinceAnswer.Restart();
            _answers.Add(Stopwatch.GetTimestamp());
            _acknowledged = _sent;
        }
    }

    /// <summary>How long after a timestamp of <see cref="Stopwatch"/> each later answer came.</summary>
    public TimeSpan[] AnswersSince(long moment)
    {
        lock (_turn)
            return [.. _answers.Where(at => at > moment).Select(at => Stopwatch.GetElapsedTime(moment, at))];
    }

    /// <summary>The longest gap that has ended since the previous call.</summary>
    public TimeSpan TakeSilence()
    {
        lock (_turn)
        {
            (var longest, _silence) = (_silence, TimeSpan.Zero);
            return longest;
        }
    }
}
