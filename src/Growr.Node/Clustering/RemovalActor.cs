using Akka.Actor;
using Akka.Cluster;
using Akka.Event;
using Growr.Actors.Common;

namespace Growr.Node.Clustering;

/// <summary>
/// Lets the database decide when members have gone on without each other. After a link that came and went, two parts
/// of a cluster can each believe that they are the majority. The part that records the other's removal first stays.
/// </summary>
internal sealed class RemovalActor : ReceiveActor, IWithTimers
{
    private readonly Cluster _cluster = Cluster.Get(Context.System);
    private readonly ILoggingAdapter _log = Context.GetLogger();

    /// <param name="database">Has the members.</param>
    /// <param name="replaced">Called when others have removed this member first.</param>
    public RemovalActor(Database database, Action replaced) =>
        ReceiveAsync<ClusterEvent.MemberRemoved>(async removed =>
        {
            // A member that ends is told that all others are removed.
            if (_cluster.IsTerminated || _cluster.SelfMember.Status != MemberStatus.Up)
                return;
            var (own, other) = (_cluster.SelfUniqueAddress.Uid, removed.Member.UniqueAddress.Uid);
            try
            {
                if (!await MemberRows.TryExpelAsync(database, own, other))
                    replaced();
            }
            catch (StorageException away)
            {
                _log.Warning(away, "The removal of {0} is not stored yet", removed.Member.Address);
                Timers!.StartSingleTimer(other, removed, TimeSpan.FromMilliseconds(200));
            }
        });

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart() =>
        _cluster.Subscribe(Self, ClusterEvent.InitialStateAsEvents, typeof(ClusterEvent.MemberRemoved));

    protected override void PostStop() => _cluster.Unsubscribe(Self);
}
