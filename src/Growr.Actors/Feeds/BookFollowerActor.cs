using Akka.Actor;
using Akka.Event;
using Growr.Hypercore.Crypto;

namespace Growr.Actors.Feeds;

/// <summary>
/// Has the feeds of a member take over what other members write. One look at the database serves all books; feeds of
/// books that nobody changes are not asked. After a restart it goes on where it was.
/// </summary>
public sealed class BookFollowerActor : ReceiveActor, IWithTimers
{
    private readonly MemberCoreStorage _cores;
    private readonly IActorRef _feeds;
    private readonly Dictionary<CoreKey, Task<bool>> _asked = [];
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private bool _isAway;

    public BookFollowerActor(MemberCoreStorage cores, IActorRef feeds)
    {
        (_cores, _feeds) = (cores, feeds);
        Receive<ThereIsNews>(_ =>
        {
            if (!Timers.IsTimerActive(Moment))
                Timers.StartSingleTimer(Moment, Look.Instance, MomentTime);
        });
        Receive<Look>(_ => LookForNews());
        Receive<CatchUpNow>(now =>
        {
            LookForNews();
            var (asker, hasLooked) = (Sender, !_isAway);
            _ = Task.WhenAll(_asked.Values).PipeTo(asker, success: done => hasLooked && !done.Contains(false));
        });
    }

    public ITimerScheduler Timers { get; set; } = null!;

    /// <param name="cores">The member's cores.</param>
    /// <param name="feeds">The <see cref="FeedCatalogActor"/> over these cores.</param>
    public static Props Props(MemberCoreStorage cores, IActorRef feeds) =>
        Akka.Actor.Props.Create(() => new BookFollowerActor(cores, feeds)).WithDispatcher(FeedDispatcher.Id);

    protected override void PreStart() => Timers.StartPeriodicTimer(nameof(Look), Look.Instance, BetweenLooks);

    private void LookForNews()
    {
        HashSet<CoreKey> due;
        try
        {
            due = [.. _cores.FindNews()];
            _isAway = false;
        }
        catch (IOException cause)
        {
            if (!_isAway)
                _log.Warning(cause, "What other members write is not seen at the moment");
            _isAway = true;
            return;
        }
        foreach (var (core, asked) in _asked.Where(one => one.Value.IsCompleted).ToList())
        {
            _asked.Remove(core);
            if (asked is not { IsCompletedSuccessfully: true, Result: true })
                due.Add(core);
        }
        foreach (var core in due)
            _asked[core] = CatchUpAsync(core);
    }

    /// <returns>False if it must be asked again. A book that is out of service is read by nobody.</returns>
    private async Task<bool> CatchUpAsync(CoreKey core)
    {
        try
        {
            return await _feeds.Ask(new FeedCommands.CatchUp(core), CatchUpTime) is not FeedReplies.WriteFailed;
        }
        catch (AskTimeoutException)
        {
            return false;
        }
    }

    /// <summary>
    /// Somebody knows that a book was changed elsewhere: a moment later one look serves all who say so.
    /// </summary>
    public sealed record ThereIsNews
    {
        public static readonly ThereIsNews Instance = new();
    }

    /// <summary>Answered with true when the feeds have caught up, and with false while they cannot.</summary>
    public sealed record CatchUpNow;

    private sealed record Look
    {
        public static readonly Look Instance = new();
    }

    private const string Moment = "moment";
    private static readonly TimeSpan CatchUpTime = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan MomentTime = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan BetweenLooks = TimeSpan.FromSeconds(3);
}
