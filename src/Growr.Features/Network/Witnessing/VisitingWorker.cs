using System.Collections.Concurrent;
using System.Diagnostics;
using Growr.Actors.Marketplace;
using Growr.Actors.Swarm;
using Growr.Features.Core.Work;

namespace Growr.Features.Network.Witnessing;

/// <summary>
/// Work that is done at other nodes. Each round asks which nodes are due, and each of them is a line of its own. A node
/// that fails is left alone for twice as long each time, up to 12 rounds.
/// </summary>
internal abstract class VisitingWorker(Gate gate, string name) : NetworkWorker(gate.Node, gate.Get<OwnNetwork>(), name)
{
    protected const int PauseRoundsMax = 12;

    private readonly ConcurrentDictionary<string, (long Since, int Rounds, bool HasFailed)> _pauses = [];
    private readonly ConcurrentDictionary<string, bool> _running = [];

    protected Visits Visits { get; } = gate.Get<Visits>();

    protected KnownNodes Nodes { get; } = gate.Get<KnownNodes>();

    /// <summary>The pause after work that has succeeded.</summary>
    protected virtual int RestRounds => 0;

    public void PlanSoon() => Wake(Planning);

    public override Task<WorkerActor.Wake[]> FindAsync() => Task.FromResult<WorkerActor.Wake[]>([new(Planning)]);

    /// <summary>The DIDs of the nodes at which there is work.</summary>
    protected abstract Task<IEnumerable<string>> DueAsync();

    protected abstract Task WorkAsync(string did, CancellationToken stop);

    protected bool HavePassed(int rounds, long since) =>
        Stopwatch.GetElapsedTime(since) >= rounds * Network.Settings.VisitEvery;

    protected sealed override async Task<TimeSpan?> RunAsync(string line, CancellationToken stop)
    {
        if (line != Planning) await TryAsync(line, stop);
        else if (Network.VisitsHere) Plan([.. await DueAsync()]);
        return line == Planning ? Network.Settings.VisitEvery : null;
    }

    private void Plan(HashSet<string> due)
    {
        foreach (var did in _pauses.Keys.Except(due).Where(IsRested)) _pauses.TryRemove(did, out _);
        var longestWaiting = due.Where(did => !_running.ContainsKey(did) && IsRested(did))
            .OrderBy(did => _pauses.GetValueOrDefault(did).Since);
        foreach (var did in longestWaiting.Take(AtOnceMax - _running.Count))
        {
            _running[did] = true;
            Wake(did);
        }
    }

    private bool IsRested(string did) => !_pauses.TryGetValue(did, out var last) || HavePassed(last.Rounds, last.Since);

    private async Task TryAsync(string did, CancellationToken stop)
    {
        // After a fault of ours the actor repeats the line by itself, but only the plan knows whether it is due.
        if (!_running.ContainsKey(did)) return;
        var last = _pauses.GetValueOrDefault(did);
        var (rounds, hasFailed) = (last.HasFailed ? Math.Min(2 * last.Rounds, PauseRoundsMax) : 1, true);
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(stop);
        deadline.CancelAfter(WorkTimeMax);
        try
        {
            if (await Nodes.TrustAsync(did) == NodeTrust.Blocked) return;
            await WorkAsync(did, deadline.Token);
            (rounds, hasFailed) = (RestRounds, false);
        }
        catch (Exception fault) when (fault is PeerLostException or RefusedError or OperationCanceledException)
        {
            // The work is still due after the pause.
        }
        finally
        {
            _pauses[did] = (Stopwatch.GetTimestamp(), rounds, hasFailed);
            _running.TryRemove(did, out _);
        }
    }

    private const string Planning = "plan";
    private const int AtOnceMax = 16;
    private static readonly TimeSpan WorkTimeMax = TimeSpan.FromMinutes(15);
}
