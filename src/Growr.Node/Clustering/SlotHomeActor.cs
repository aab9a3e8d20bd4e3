using System.Globalization;
using Akka.Actor;
using Akka.Event;
using Growr.Actors.Common;

namespace Growr.Node.Clustering;

/// <summary>
/// Makes this member the home of the organizations of one slot. It lives in the same shard as their entities, and comes
/// and goes with them. It answers where it is once the former home can store nothing more.
/// </summary>
internal sealed class SlotHomeActor : ReceiveActor, IWithStash, IWithTimers
{
    private readonly int _slot;
    private readonly MemberHomes _homes;
    private readonly ILoggingAdapter _log = Context.GetLogger();

    public SlotHomeActor(EntityId id, MemberHomes homes)
    {
        (_slot, _homes) = (SlotOf(id), homes);
        Receive<HomeReplies.Place>(place =>
        {
            _homes.Open(_slot);
            Become(() => Receive<HomeQueries.Find>(_ => Sender.Tell(place)));
            Stash.UnstashAll();
        });
        Receive<Status.Failure>(failure =>
        {
            _log.Warning(failure.Cause, "Slot {0} cannot be taken yet", _slot);
            Timers.StartSingleTimer(nameof(Again), new Again(), BetweenTries);
        });
        Receive<Again>(_ => Take());
        // Members ask again and again, so the others are not missed.
        Receive<HomeQueries.Find>(_ => Stash.Count < StashedMax, _ => Stash.Stash());
    }

    public IStash Stash { get; set; } = null!;

    public ITimerScheduler Timers { get; set; } = null!;

    public static int SlotOf(EntityId home) => int.Parse(home.Key, CultureInfo.InvariantCulture);

    protected override void PreStart() => Take();

    protected override void PostStop() => _homes.Close(_slot);

    private void Take() => _ = _homes.TakeAsync(_slot).PipeTo(Self);

    private sealed record Again : INoSerializationVerificationNeeded;

    private const int StashedMax = 16;
    private static readonly TimeSpan BetweenTries = TimeSpan.FromMilliseconds(200);
}
