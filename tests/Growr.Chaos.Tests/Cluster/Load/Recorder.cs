using System.Collections.Concurrent;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>What the clients were promised, and what they saw go wrong.</summary>
internal sealed class Recorder(Action<string> print)
{
    private int _numbers;

    public ConcurrentQueue<Acknowledged> Commands { get; } = [];

    public ConcurrentQueue<Person> People { get; } = [];

    /// <summary>A phone number for each message that is due.</summary>
    public ConcurrentQueue<string> LettersDue { get; } = [];

    public ConcurrentQueue<Finding> Findings { get; } = [];

    /// <summary>A number that is used once in a run.</summary>
    public int Next() => Interlocked.Increment(ref _numbers);

    public void Add(Finding finding)
    {
        Findings.Enqueue(finding);
        print($"{finding}");
    }
}
