using Growr.Actors.Common;

namespace Growr.Node.Tenancy;

/// <summary>
/// Decides when the requests of organizations are worked on. While the node is full, busy organizations get equal
/// shares of it, and each waits in a line of its own; one that is alone is held back by its quota only. Nothing
/// is kept of an idle one. The framework's limiters do not fit, because their limits cannot change.
/// </summary>
/// <param name="shared">Requests at a time that are divided among the busy organizations.</param>
/// <param name="clock">Times the waiting.</param>
/// <param name="isScarce">
/// Whether turns cost so much that an organization is sure of only one, and waiting gives it no more than its share.
/// </param>
/// <param name="ceiling">
/// Turns at a time however many organizations are busy. When it is reached nobody is sure of a turn, and the next free
/// one goes to the organization that has the fewest and has waited longest.
/// </param>
internal sealed class FairQueue(int shared, TimeProvider clock, bool isScarce = false, int ceiling = int.MaxValue)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<TenantId, Lines> _busy = [];
    private int _running;
    private long _tickets;
    private long _sweptAt = clock.GetTimestamp();

    /// <summary>Waits for a turn.</summary>
    /// <param name="tenant">Whose request it is.</param>
    /// <param name="quota">Its requests at a time; null for no limit.</param>
    /// <param name="isEssential">Whether it has a line beside the others, so that they cannot hold it up.</param>
    /// <param name="stop">Leaves the line.</param>
    /// <returns>Ends the turn when it is disposed. Null if there was no room in time.</returns>
    public async ValueTask<IDisposable?> EnterAsync(
        TenantId tenant, int? quota, bool isEssential, CancellationToken stop)
    {
        Line line;
        LinkedListNode<TaskCompletionSource> place;
        lock (_lock)
        {
            line = LineOf(tenant, quota, isEssential);
            if (HasRoom(line))
                return Begin(line);
            if (quota is not null && line.Waiting.Count >= WaitingMax)
                return null;
            if (line.Waiting.Count == 0)
                line.Ticket = ++_tickets;
            place = line.Waiting.AddLast(new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));
        }
        await place.Value.Task.WaitAsync(WaitMax, clock, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        lock (_lock)
        {
            if (place.Value.Task.IsCompleted)
                return new Turn(this, line);
            line.Waiting.Remove(place);
            stop.ThrowIfCancellationRequested();
            if (isScarce)
                return HasRoom(line) ? Begin(line) : null;
            // Only a quota refuses. Those ahead may be waiting for a server elsewhere, which costs nobody anything.
            return IsBelowLimits(line) ? Begin(line) : null;
        }
    }

    /// <summary>Takes a turn without waiting. An organization that is alone can have all shared turns.</summary>
    /// <returns>Ends the turn when it is disposed. Null if there is no room.</returns>
    public IDisposable? TryEnter(TenantId tenant)
    {
        lock (_lock)
        {
            var line = LineOf(tenant, quota: shared, isEssential: false);
            return HasRoom(line) ? Begin(line) : null;
        }
    }

    public (int Running, int Waiting) CountOf(TenantId tenant)
    {
        lock (_lock)
            return _busy.GetValueOrDefault(tenant) is var (usual, essential)
                ? (usual.Running + essential.Running, usual.Waiting.Count + essential.Waiting.Count)
                : (0, 0);
    }

    private Line LineOf(TenantId tenant, int? quota, bool isEssential)
    {
        Sweep();
        if (!_busy.TryGetValue(tenant, out var lines))
            _busy[tenant] = lines = new Lines(new Line(), new Line());
        var line = isEssential ? lines.Essential : lines.Usual;
        line.Quota = quota ?? int.MaxValue;
        Admit(line);
        return line;
    }

    private int Share => Math.Max(isScarce ? 1 : ShareMin, shared / _busy.Count);

    private bool IsBelowLimits(Line line) => line.Running < line.Quota && _running < ceiling;

    private bool HasRoom(Line line) =>
        IsBelowLimits(line) && (_busy.Count == 1 || _running < shared || line.Running < Share);

    private Turn Begin(Line line)
    {
        line.Running++;
        _running++;
        return new Turn(this, line);
    }

    private void Admit(Line line)
    {
        while (line.Waiting.First is { } next && HasRoom(line))
        {
            line.Waiting.RemoveFirst();
            line.Ticket = ++_tickets;
            Begin(line);
            next.Value.SetResult();
        }
    }

    private void End(Line line)
    {
        lock (_lock)
        {
            var wasFull = _running == ceiling;
            line.Running--;
            _running--;
            line.EndedAt = clock.GetTimestamp();
            if (wasFull)
                foreach (var waiting in WaitingLines())
                    Admit(waiting);
            else
                Admit(line);
        }
    }

    private IOrderedEnumerable<Line> WaitingLines() => _busy.Values
        .SelectMany(lines => new[] { lines.Usual, lines.Essential }).Where(line => line.Waiting.Count > 0)
        .OrderBy(line => line.Running).ThenBy(line => line.Ticket);

    private void Sweep()
    {
        if (clock.GetElapsedTime(_sweptAt) < BusyFor)
            return;
        _sweptAt = clock.GetTimestamp();
        foreach (var (tenant, lines) in _busy)
            if (IsIdle(lines.Usual) && IsIdle(lines.Essential))
                _busy.Remove(tenant);

        bool IsIdle(Line line) =>
            line.Running == 0 && line.Waiting.Count == 0 && clock.GetElapsedTime(line.EndedAt) >= BusyFor;
    }

    private sealed record Lines(Line Usual, Line Essential);

    private sealed class Line
    {
        public LinkedList<TaskCompletionSource> Waiting { get; } = [];
        public int Quota { get; set; }
        public int Running { get; set; }
        public long EndedAt { get; set; }
        public long Ticket { get; set; }
    }

    private sealed class Turn(FairQueue queue, Line line) : IDisposable
    {
        public void Dispose() => queue.End(line);
    }

    private const int ShareMin = 4;

    // Each holds one of the node's 2,000 connections.
    internal const int WaitingMax = 100;
    internal static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(5);

    // A person's next request finds its share still free.
    internal static readonly TimeSpan BusyFor = TimeSpan.FromSeconds(10);
}
