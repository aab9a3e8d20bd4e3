using Akka.Actor;
using Akka.Cluster;

namespace Growr.Actors.Common;

/// <summary>
/// Repeats the removal of a member for those who begin to watch one of its actors just afterwards. A shard region does
/// that when its coordinator hears of the removal later, and still names the former home. Akka would wait some 14
/// seconds for heartbeats from there, and the region would send the slot's messages nowhere meanwhile.
/// </summary>
public sealed class LateWatchActor : ReceiveActor, IWithTimers
{
    private readonly Cluster _cluster = Cluster.Get(Context.System);

    public LateWatchActor()
    {
        Receive<ClusterEvent.MemberRemoved>(removed => RepeatSoon(new(removed.Member, RepeatsMax)));
        Receive<Repeat>(repeat =>
        {
            // A new process at that address ends the watches of its predecessor by itself.
            if (repeat.Left == 0 || _cluster.State.Members.Any(member => member.Address == repeat.Member.Address))
                return;
            // After the status Down, Akka would also quarantine the member again.
            Context.ActorSelection(Watcher).Tell(new ClusterEvent.MemberRemoved(repeat.Member, MemberStatus.Exiting));
            RepeatSoon(repeat with { Left = repeat.Left - 1 });
        });
    }

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart() =>
        _cluster.Subscribe(Self, ClusterEvent.InitialStateAsEvents, typeof(ClusterEvent.MemberRemoved));

    protected override void PostStop() => _cluster.Unsubscribe(Self);

    private void RepeatSoon(Repeat repeat) => Timers.StartSingleTimer(repeat.Member.Address, repeat, BetweenRepeats);

    private sealed record Repeat(Member Member, int Left) : INoSerializationVerificationNeeded;

    private const string Watcher = "/system/remote-watcher";
    private const int RepeatsMax = 100;
    private static readonly TimeSpan BetweenRepeats = TimeSpan.FromMilliseconds(200);
}
