using System.Collections.Concurrent;
using System.Text.Json;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>What the clients were promised, and what they saw go wrong.</summary>
internal sealed class Recorder(Action<string> print)
{
    private int _numbers;
    private int _reads;

    public ConcurrentQueue<Acknowledged> Commands { get; } = [];

    public ConcurrentQueue<Person> People { get; } = [];

    /// <summary>The accounts of people who were added, and do not register.</summary>
    public ConcurrentQueue<string> Invited { get; } = [];

    /// <summary>A phone number for each code that is due.</summary>
    public ConcurrentQueue<string> LettersDue { get; } = [];

    public ConcurrentQueue<News> NewsDue { get; } = [];

    public ConcurrentQueue<Transfer> TransfersDue { get; } = [];

    public ConcurrentQueue<SheetLine> LinesDue { get; } = [];

    public ConcurrentQueue<Capital> CapitalDue { get; } = [];

    /// <summary>Every warning that the fund's node has shown, even for a moment.</summary>
    public ConcurrentDictionary<Warning, bool> Warnings { get; } = [];

    public ConcurrentQueue<Finding> Findings { get; } = [];

    /// <summary>A number that is used once in a run.</summary>
    public int Next() => Interlocked.Increment(ref _numbers);

    /// <summary>How many answers of members under a fault were compared with what was acknowledged.</summary>
    public int Reads => _reads;

    public void CountRead() => Interlocked.Increment(ref _reads);

    /// <summary>An answer must be about the organization that asked.</summary>
    public void CheckOwner(Office office, JsonElement answer, string path)
    {
        if (answer.Find(path) is { } owner && owner != office.Id)
            Add(new Finding(Harm.Foreign, $"{office.Id} was told {answer}"));
    }

    public void Add(Finding finding)
    {
        Findings.Enqueue(finding);
        print($"{finding}");
    }
}
