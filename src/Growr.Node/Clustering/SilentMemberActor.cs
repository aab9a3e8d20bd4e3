using System.Diagnostics;
using Akka.Actor;
using Akka.Cluster;
using Akka.Event;
using Growr.Actors.Common;

namespace Growr.Node.Clustering;

/// <summary>
/// Ends the members that this one no longer hears, if it still hears the majority. Both ends of a bad link try that,
/// and the one that records it first in the database stays. Akka's resolver would end both, so it waits longer, and
/// decides only for a minority, a tie, or a cluster without its database.
/// </summary>
internal sealed class SilentMemberActor : ReceiveActor, IWithTimers
{
    private static readonly TimeSpan StableAfter = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan BetweenLooks = TimeSpan.FromMilliseconds(200);

    private readonly Cluster _cluster = Cluster.Get(Context.System);
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly Database _database;
    private readonly Action _replaced;
    private HashSet<UniqueAddress> _silent = [];
    private long _silentSince;

    /// <param name="database">Has the members.</param>
    /// <param name="replaced">Called when another member has ended this one first.</param>
    public SilentMemberActor(Database database, Action replaced)
    {
        _database = database;
        _replaced = replaced;
        Receive<ClusterEvent.UnreachableMember>(_ => LookSoon());
        ReceiveAsync<Look>(_ => LookAsync());
    }

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart() =>
        _cluster.Subscribe(Self, ClusterEvent.InitialStateAsEvents, typeof(ClusterEvent.UnreachableMember));

    protected override void PostStop() => _cluster.Unsubscribe(Self);

    private void LookSoon() => Timers.StartSingleTimer(nameof(Look), new Look(), BetweenLooks);

    private async Task LookAsync()
    {
        // The cluster's state also lists those that only other members do not hear.
        var silent = _cluster.State.Members
            .Where(member => member.Status != MemberStatus.Down && !Hears(member))
            .Select(member => member.UniqueAddress)
            .ToHashSet();
        if (!silent.SetEquals(_silent))
            _silentSince = Stopwatch.GetTimestamp();
        _silent = silent;
        if (Stopwatch.GetElapsedTime(_silentSince) > StableAfter && IsInMajority())
            foreach (var member in silent)
                await EndAsync(member);
        if (silent.Count > 0 || !_cluster.State.Unreachable.IsEmpty)
            LookSoon();
    }

    private bool Hears(Member member) => _cluster.FailureDetector.IsAvailable(member.Address);

    private bool IsInMajority()
    {
        var voters = ClusterMember.VotersOf(_cluster.State);
        return voters.Contains(_cluster.SelfMember) && voters.Count(Hears) * 2 > voters.Count;
    }

    private async Task EndAsync(UniqueAddress member)
    {
        try
        {
            if (await MemberRows.TryExpelAsync(_database, _cluster.SelfUniqueAddress.Uid, member.Uid))
                _cluster.Down(member.Address);
            else
                _replaced();
        }
        catch (StorageException away)
        {
            _log.Warning(away, "The silence of {0} is not stored yet", member.Address);
        }
    }

    private sealed record Look : INoSerializationVerificationNeeded;
}
