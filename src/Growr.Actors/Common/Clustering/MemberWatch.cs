using System.Net.Sockets;
using Akka.Actor;
using Akka.Cluster;
using Akka.Event;
using Akka.Remote;

namespace Growr.Actors.Common;

/// <summary>
/// Finds out at once that another member is dead. When a connection to it ends, it is tried again: a machine that
/// refuses has no such process any more. Whoever is only slow or cut off refuses nothing, and is left to the failure
/// detector. It runs on whoever has joined, so that one can also tell by it who has.
/// </summary>
public sealed class MemberWatch : ReceiveActor, IWithTimers
{
    /// <summary>Below <c>/user</c>.</summary>
    public const string Name = "members";

    private readonly Cluster _cluster = Cluster.Get(Context.System);
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly HashSet<Address> _asked = [];

    public MemberWatch()
    {
        // Whoever leaves closes its connections by itself, and is asked only when it does not get to the end.
        Receive<DisassociatedEvent>(end => !IsLeaving(end.RemoteAddress), end => Ask(end.RemoteAddress));
        Receive<AssociationErrorEvent>(end => !IsLeaving(end.RemoteAddress), end => Ask(end.RemoteAddress));
        Receive<ClusterEvent.UnreachableMember>(lost => Ask(lost.Member.Address));
        Receive<Address>(Ask);
        Receive<Status.Failure>(failure => _log.Error(failure.Cause, "A dead member may be replaced late."));
        Receive<Asked>(asked =>
        {
            _asked.Remove(asked.Member);
            if (!IsMember(asked.Member))
                return;
            if (asked.IsDead)
                Bury(asked.Member);
            // A process that is ending may have closed its connections before its port.
            else if (_cluster.State.Unreachable.Any(lost => lost.Address == asked.Member))
                Timers.StartSingleTimer(asked.Member, asked.Member, BetweenLooks);
        });
    }

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart()
    {
        Context.System.EventStream.Subscribe<DisassociatedEvent>(Self);
        Context.System.EventStream.Subscribe<AssociationErrorEvent>(Self);
        _cluster.Subscribe(Self, ClusterEvent.InitialStateAsEvents, typeof(ClusterEvent.UnreachableMember));
        Context.ActorOf(Props.Create<LateWatchActor>());
    }

    protected override void PostStop()
    {
        Context.System.EventStream.Unsubscribe(Self);
        _cluster.Unsubscribe(Self);
    }

    private void Ask(Address member)
    {
        if (IsMember(member) && _asked.Add(member))
            _ = AskAsync(member).PipeTo(Self);
    }

    private void Bury(Address member)
    {
        if (_cluster.State.Members.Any(one => one.Address == member && one.Status != MemberStatus.Down))
            _log.Error("The member at {0} is dead: its machine refuses connections.", member);
        ProvenDetector.Believe(Context.System, member);
        _cluster.Down(member);
    }

    private bool IsLeaving(Address address) =>
        _cluster.State.Members.Any(member =>
            member.Address == address && member.Status is (MemberStatus.Leaving or MemberStatus.Exiting)
        );

    private bool IsMember(Address address) =>
        address != _cluster.SelfAddress && _cluster.State.Members.Any(member => member.Address == address);

    private static async Task<Asked> AskAsync(Address member)
    {
        for (var tries = 1; await RefusesAsync(member); tries++)
        {
            if (tries == Tries)
                return new(member, IsDead: true);
            await Task.Delay(BetweenTries);
        }
        return new(member, IsDead: false);
    }

    private static async Task<bool> RefusesAsync(Address member)
    {
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        using var late = new CancellationTokenSource(AnswerTime);
        try
        {
            await socket.ConnectAsync(member.Host!, member.Port!.Value, late.Token);
            return false;
        }
        catch (SocketException refused) when (refused.SocketErrorCode == SocketError.ConnectionRefused)
        {
            return true;
        }
        catch (Exception other) when (other is SocketException or OperationCanceledException)
        {
            return false;
        }
    }

    private sealed record Asked(Address Member, bool IsDead);

    private const int Tries = 3;
    private static readonly TimeSpan BetweenTries = TimeSpan.FromMilliseconds(40);
    private static readonly TimeSpan BetweenLooks = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan AnswerTime = TimeSpan.FromMilliseconds(500);
}
