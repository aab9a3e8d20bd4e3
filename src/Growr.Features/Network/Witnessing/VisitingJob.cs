using System.Collections.Concurrent;
using Growr.Actors.Marketplace;
using Growr.Actors.Swarm;

namespace Growr.Features.Network.Witnessing;

/// <summary>
/// Work that is done at other nodes. Each round asks which nodes are due, and each of them is a key of its own. A node
/// that fails is left alone for twice as long each time, up to 12 rounds.
/// </summary>
internal abstract class VisitingJob(GrowrNode node, OwnNetwork network, KnownNodes nodes, string name)
    : NetworkJob<RoundKey>(node, network, name)
{
    protected const int PauseRoundsMax = 12;

    private readonly ConcurrentDictionary<string, (long Since, TimeSpan Length, int Failures)> _pauses = [];
    private readonly ConcurrentDictionary<string, bool> _running = [];

    protected KnownNodes Nodes => nodes;

    /// <summary>The pause after work that has succeeded.</summary>
    protected virtual int RestRounds => 0;

    public void PlanSoon() => Wake(new RoundKey.Plan());

    /// <summary>Does the work at one node without waiting for a round. A failure is the caller's.</summary>
    public Task VisitNowAsync(string did, CancellationToken stop) => WorkAsync(did, stop);

    public override Task<IEnumerable<RoundKey>> FindAsync() => Found([new RoundKey.Plan()]);

    /// <summary>The DIDs of the nodes at which there is work.</summary>
    protected abstract Task<IEnumerable<string>> DueAsync();

    protected abstract Task WorkAsync(string did, CancellationToken stop);

    protected TimeSpan Round => Network.Settings.VisitEvery;

    public sealed override async Task<Next> RunAsync(RoundKey key, CancellationToken stop)
    {
        if (key is RoundKey.Visit(var did)) await TryAsync(did, stop);
        else if (Network.VisitsHere) Plan([.. await DueAsync()]);
        return key is RoundKey.Plan ? NextRound : Next.Done;
    }

    private void Plan(HashSet<string> due)
    {
        foreach (var did in _pauses.Keys.Except(due).Where(IsRested)) _pauses.TryRemove(did, out _);
        var longestWaiting = due.Where(did => !_running.ContainsKey(did) && IsRested(did))
            .OrderBy(did => _pauses.GetValueOrDefault(did).Since);
        foreach (var did in longestWaiting.Take(AtOnceMax - _running.Count))
        {
            _running[did] = true;
            Wake(new RoundKey.Visit(did));
        }
    }

    private bool IsRested(string did) =>
        !_pauses.TryGetValue(did, out var last) || Clock.GetElapsedTime(last.Since) >= last.Length;

    private async Task TryAsync(string did, CancellationToken stop)
    {
        // After a fault of ours the scheduler repeats the key, but only the plan knows whether it is due.
        if (!_running.ContainsKey(did)) return;
        var failures = _pauses.GetValueOrDefault(did).Failures + 1;
        var pause = Backoff.Doubling(Round, PauseRoundsMax * Round).PauseAfter(failures);
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(stop);
        deadline.CancelAfter(WorkTimeMax);
        try
        {
            if (await Nodes.TrustAsync(did) == NodeTrust.Blocked) return;
            await WorkAsync(did, deadline.Token);
            (pause, failures) = (RestRounds * Round, 0);
        }
        catch (Exception fault) when (fault is PeerLostException or RefusedError or OperationCanceledException)
        {
            // The work is still due after the pause.
        }
        finally
        {
            _pauses[did] = (Clock.GetTimestamp(), pause, failures);
            _running.TryRemove(did, out _);
        }
    }

    private const int AtOnceMax = 16;
    private static readonly TimeSpan WorkTimeMax = TimeSpan.FromMinutes(15);
}
