using System.Data.Common;
using Akka.Persistence.Sql.Journal.Types;

namespace Growr.Actors.Common;

/// <summary>
/// Writes events on a thread of its own: whatever waits goes to the database in one commit, over a connection that stays open and with a statement that stays
/// prepared. Whoever asks is answered after all that was handed in before.
/// </summary>
internal sealed class JournalQueue : IDisposable
{
    private readonly Func<DbConnection> _open;
    private readonly PostgresDatabase? _server;
    private readonly HomeFence? _homes;
    private readonly Queue<Job> _waiting = [];
    private readonly Thread _thread;
    private JournalSession? _session;
    private bool _isEnding;

    /// <param name="open">Opens a connection to the database of the journal.</param>
    /// <param name="server">That database, unless it is a file.</param>
    /// <param name="homes">For a member of a cluster: whose events it may store.</param>
    public JournalQueue(Func<DbConnection> open, PostgresDatabase? server = null, HomeFence? homes = null)
    {
        (_open, _server, _homes) = (open, server, homes);
        _thread = new Thread(Run) { IsBackground = true, Name = "growr.journal" };
        _thread.Start();
    }

    /// <summary>Returns when all rows are stored. Where it throws, nobody knows whether they are.</summary>
    public Task WriteAsync(IReadOnlyList<JournalRow> rows) => Enqueue(new Job(rows, null));

    /// <summary>The number of an entity's newest event; 0 when it has none.</summary>
    public Task<long> HighestAsync(string persistenceId) => Enqueue(new Job([], persistenceId));

    /// <summary>Writes what waits, and closes the connection.</summary>
    public void Dispose()
    {
        lock (_waiting)
        {
            _isEnding = true;
            Monitor.Pulse(_waiting);
        }
        _thread.Join(EndTime);
    }

    private Task<long> Enqueue(Job job)
    {
        lock (_waiting)
        {
            if (_isEnding) return Task.FromException<long>(new ObjectDisposedException(nameof(JournalQueue)));
            if (_waiting.Count >= WaitingMax) return Task.FromException<long>(new InvalidOperationException($"{WaitingMax} writes wait for the journal."));
            _waiting.Enqueue(job);
            if (_waiting.Count is 1 or BatchMax) Monitor.Pulse(_waiting);
        }
        return job.Done.Task;
    }

    private void Run()
    {
        while (Take() is { Count: > 0 } jobs)
        {
            if (FaultOf(jobs) is null) continue;
            // A connection that was lost is a new one now. Where the database is there, one write that it refuses does not take others with it; where it is not, nobody waits for each of them.
            var away = FaultOf([]);
            foreach (var job in jobs)
                if ((away ?? FaultOf([job])) is { } fault) job.Done.SetException(fault);
        }
        _session?.Dispose();
    }

    /// <summary>What waits, up to a limit; nothing at the end.</summary>
    private List<Job> Take()
    {
        var taken = new List<Job>();
        lock (_waiting)
        {
            while (_waiting.Count == 0 && !_isEnding) Monitor.Wait(_waiting);
            // While all cores are busy, the answer would wait anyway, and more events can share the commit.
            if (ThreadPool.PendingWorkItemCount > 0 && _waiting.Count < BatchMax) Monitor.Wait(_waiting, GatherTime);
            while (taken.Count < BatchMax && _waiting.TryDequeue(out var job)) taken.Add(job);
        }
        return taken;
    }

    /// <summary>Does all or nothing.</summary>
    /// <returns>Why nothing.</returns>
    private Exception? FaultOf(List<Job> jobs)
    {
        try
        {
            _session ??= JournalSession.On(_open(), _server, _homes);
            var numbers = _session.Do([.. jobs.SelectMany(job => job.Rows)],
                [.. jobs.Select(job => job.PersistenceId).OfType<string>().Distinct()]);
            foreach (var job in jobs) job.Done.SetResult(job.PersistenceId is { } id ? numbers[id] : 0);
            return null;
        }
        catch (Exception fault)     // whatever it is is told to whoever waits; who comes after must find the thread here
        {
            _session?.Dispose();
            _session = null;
            return fault;
        }
    }

    private const int WaitingMax = 5_000;
    private const int BatchMax = 100;
    private static readonly TimeSpan GatherTime = TimeSpan.FromMilliseconds(1);
    private static readonly TimeSpan EndTime = TimeSpan.FromSeconds(10);

    /// <param name="Rows">To write.</param>
    /// <param name="PersistenceId">Whose newest event is asked for; null when none is.</param>
    private sealed record Job(IReadOnlyList<JournalRow> Rows, string? PersistenceId)
    {
        public TaskCompletionSource<long> Done { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
