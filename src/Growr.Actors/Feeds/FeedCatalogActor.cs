using System.Runtime.ExceptionServices;
using Akka.Actor;
using Akka.Event;
using Growr.Actors.Common;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Actors.Feeds;

/// <summary>
/// Every core of this node by its key: opens them, checks what the disk gives back, and decides which of them peers may
/// find. A command wakes the core's <see cref="FeedActor"/>, and an idle one is ended; readers and subscribers wake
/// none. Books and the swarm talk to it. Nothing of it survives a restart of the process but what is in the storage.
/// </summary>
public sealed class FeedCatalogActor : ReceiveActor, IWithTimers
{
    private readonly ICoreStorage _storage;
    private readonly KeyStore _keys;
    private readonly SharedCores _shared;
    private readonly FeedQuarantine _quarantine;
    private readonly IActorRef _patrol;
    private readonly TimeSpan _idleTime;
    private readonly Dictionary<CoreKey, OpenFeed> _feeds = [];
    private readonly HashSet<OpenFeed> _awake = [];
    private readonly FeedSubscribers _subscribers = new(Context);
    private readonly Dictionary<CoreKey, Task> _copying = [];
    private readonly HashSet<CoreKey> _hiddenUntilRebuilt = [];
    private readonly ILoggingAdapter _log = Context.GetLogger();

    public FeedCatalogActor(
        ICoreStorage storage, KeyStore keys, SharedCores shared, FeedQuarantine quarantine, FeedPatrol patrol,
        TimeSpan idleTime)
    {
        (_storage, _keys, _shared, _quarantine, _idleTime) = (storage, keys, shared, quarantine, idleTime);
        _patrol = patrol.BlocksPerSecondMax > 0
            ? Context.ActorOf(FeedPatrolActor.Props(patrol), "patrol")
            : ActorRefs.Nobody;
        Receive<Prepare>(prepare => Sender.Tell(Copy(prepare.Names)));
        Receive<FeedCommands.OpenOwn>(open =>
            Open(open, _keys.Writer(open.Name).CoreKey, open.IsShared, isOwn: true,
                open.IsEncrypted ? _keys.Encryption(open.Name) : null));
        Receive<FeedCommands.OpenReplica>(open => Open(open, open.CoreKey, open.IsShared, isOwn: false));
        Receive<FeedCommands.DeleteOwn>(delete => Delete(delete, Sender));
        Receive<FeedCommands.Withdraw>(withdraw => _shared.Withdraw(withdraw.CoreKey));
        Receive<FeedCommands.ForCore>(command => PassOn(command, Sender));
        Receive<FeedEvents.FeedInConflict>(frozen => _shared.Withdraw(frozen.CoreKey));
        Receive<Condemned>(Condemn);
        Receive<Rebuilt>(rebuilt =>
        {
            if (_hiddenUntilRebuilt.Remove(rebuilt.CoreKey)) _shared.Share(_feeds[rebuilt.CoreKey].Core.Served);
        });
        Receive<LookForIdle>(_ => EndIdle());
        Receive<Ended>(ended => AfterEnd(ended.Feed));
        Receive<Terminated>(ended =>
        {
            foreach (var core in _subscribers.End(ended.ActorRef).Where(_feeds.ContainsKey))
                PassOn(new FeedCommands.Unsubscribe(core), ended.ActorRef);
        });
    }

    public ITimerScheduler Timers { get; set; } = null!;

    /// <summary>
    /// Has a member copy books from or to its database, which can take minutes. Answered at once with a task. When
    /// that has ended, opening the books is quick, and tells how each copy went.
    /// </summary>
    internal sealed record Prepare(IReadOnlyList<string> Names);

    /// <summary>A feed found its core damaged and put it into quarantine.</summary>
    internal sealed record Condemned(CoreKey CoreKey, string Found);

    /// <summary>A core that was emptied is again what it was.</summary>
    internal sealed record Rebuilt(CoreKey CoreKey);

    public static Props Props(
        ICoreStorage storage, KeyStore keys, SharedCores shared, FeedQuarantine quarantine, FeedPatrol? patrol = null,
        TimeSpan? idleTime = null)
    {
        var pace = patrol ?? FeedPatrol.Default;
        var idle = idleTime ?? Sleep.After;
        return Akka.Actor.Props.Create(() => new FeedCatalogActor(storage, keys, shared, quarantine, pace, idle))
            .WithDispatcher(FeedDispatcher.Id);
    }

    /// <summary>
    /// The disk refused: start again from what it holds. Anything else is a mistake of ours: stop, the owner opens the core
    /// anew. Damaged bytes do not come here: their feed says so and goes on refusing.
    /// </summary>
    protected override SupervisorStrategy SupervisorStrategy() =>
        new OneForOneStrategy(cause => cause is IOException ? Directive.Restart : Directive.Stop);

    private Task Copy(IReadOnlyList<string> names)
    {
        if (_storage is not MemberCoreStorage member) return Task.CompletedTask;
        var closed = names.Select(name => _keys.Writer(name).CoreKey)
            .Where(key => !_feeds.ContainsKey(key) && !IsInQuarantine(key)).ToList();
        foreach (var (key, copy) in member.Fetch(closed.FindAll(key => !_copying.ContainsKey(key))))
            _copying[key] = copy;
        return Task.WhenAny(Task.WhenAll(closed.Select(key => _copying[key])));
    }

    /// <summary>Has a message about a core that is being copied come again afterwards.</summary>
    private bool WaitsForCopy(CoreKey key, object message, IActorRef asker)
    {
        if (_copying.GetValueOrDefault(key) is not { IsCompleted: false } copy) return false;
        _ = Task.WhenAny(copy).PipeTo(Self, asker, success: _ => message);
        return true;
    }

    private void Open(object command, CoreKey key, bool isShared, bool isOwn, BlockEncryption? encryption = null)
    {
        if (WaitsForCopy(key, command, Sender)) return;
        if (IsInQuarantine(key)) Refuse(_quarantine.Explain(key), isOutOfService: true);
        else
        {
            try
            {
                var core = Start(key, isShared);
                if (CoreStandstill.Of(core, isOwn) is { } why) Refuse(why, isOutOfService: true);
                else Sender.Tell(new FeedReplies.Opened(key, core, encryption));
            }
            catch (IOException cause) { Refuse(cause.Message); }
            catch (CoreOutOfServiceException cause) { Refuse(cause.Message, isOutOfService: true); }
            catch (CoreDamagedException cause)
            {
                var found = cause is CorruptCoreException corrupt ? corrupt.Found : cause.Message;
                try { _quarantine.Add(key, found); }
                catch (Exception refused) when (refused is IOException or UnauthorizedAccessException) { NotWrittenDown(key, refused); }
                Condemn(new Condemned(key, found));
                Refuse(_quarantine.Explain(key), isOutOfService: true);
            }
        }

        void Refuse(string message, bool isOutOfService = false) => Sender.Tell(new FeedReplies.OpenRefused(key, message, isOutOfService));
    }

    private GuardedCore Start(CoreKey key, bool isShared)
    {
        if (!_feeds.TryGetValue(key, out var feed))
        {
            if (_copying.Remove(key, out var copy) && copy.Exception?.InnerException is { } fault)
                ExceptionDispatchInfo.Throw(fault);
            var core = _storage.Open(key);
            CoreCheck.Verify(core);
            _feeds[key] = feed = new OpenFeed(core, new CoreGuard(key, _quarantine, Self));
            _patrol.Tell(feed);
        }
        if (isShared && new RebuildPledge(feed.Core).IsOwed) _hiddenUntilRebuilt.Add(key);
        else if (isShared && feed.Core.Conflict is null) _shared.Share(feed.Core.Served);
        return feed.Core;
    }

    private void Delete(FeedCommands.DeleteOwn delete, IActorRef asker)
    {
        var key = _keys.Writer(delete.Name).CoreKey;
        if (WaitsForCopy(key, delete, asker)) return;
        _copying.Remove(key);
        if (_feeds.TryGetValue(key, out var feed))
        {
            if (feed.Actor is not null)
            {
                // Its last commit must be over first.
                End(feed).Add((delete, asker));
                return;
            }
            feed.Guard.Close();
            Forget(feed);
        }
        try
        {
            ((IDeletesCores)_storage).Delete(key);
            _quarantine.Remove(key);
            asker.Tell(new FeedReplies.Deleted(key));
        }
        catch (IOException cause) { asker.Tell(new FeedReplies.WriteFailed(key, cause.Message)); }
    }

    private void PassOn(FeedCommands.ForCore command, IActorRef asker)
    {
        var key = command.CoreKey;
        if (_feeds.TryGetValue(key, out var feed)) Deliver(feed, command, asker);
        else if (command is FeedCommands.Suspect) return;           // of a core that was closed since
        else if (IsInQuarantine(key)) asker.Tell(new FeedReplies.InQuarantine(key, _quarantine.Explain(key)));
        else asker.Tell(new FeedReplies.NotOpen(key));
    }

    private void Deliver(OpenFeed feed, FeedCommands.ForCore command, IActorRef asker)
    {
        if (feed.Waiting is { } waiting)
        {
            waiting.Add((command, asker));
            return;
        }
        switch (command)
        {
            case FeedCommands.Subscribe:
                _subscribers.Add(asker, command.CoreKey);
                if (feed.Actor is not null || !feed.Guard.IsSound) break;
                feed.Continuity.Subscribers.Add(asker);
                asker.Tell(new FeedEvents.FeedGrew(command.CoreKey, feed.Core.Head));
                return;
            case FeedCommands.Unsubscribe:
                _subscribers.Remove(asker, command.CoreKey);
                if (feed.Actor is not null) break;
                feed.Continuity.Subscribers.Remove(asker);
                return;
            default:
                feed.IsUsed = true;
                break;
        }
        (feed.Actor ?? Wake(feed)).Tell(command, asker);
    }

    private IActorRef Wake(OpenFeed feed)
    {
        if (_awake.Count == 0) Timers.StartPeriodicTimer(nameof(LookForIdle), new LookForIdle(), _idleTime);
        _awake.Add(feed);
        return feed.Actor = Context.WatchWith(Context.ActorOf(FeedActor.Props(feed, _keys)), new Ended(feed));
    }

    private void EndIdle()
    {
        foreach (var feed in _awake)
        {
            if (!feed.IsUsed) End(feed);
            feed.IsUsed = false;
        }
    }

    /// <summary>The actor finishes what it has, and later commands wait. So a core never has two writers.</summary>
    private static List<(object Command, IActorRef Asker)> End(OpenFeed feed)
    {
        if (feed.Waiting is null) feed.Actor.Tell(PoisonPill.Instance);
        return feed.Waiting ??= [];
    }

    private void AfterEnd(OpenFeed feed)
    {
        var waiting = feed.Waiting;
        feed.Actor = null;
        feed.Waiting = null;
        _awake.Remove(feed);
        if (_awake.Count == 0) Timers.Cancel(nameof(LookForIdle));
        // Nobody has told it to end, so it has failed.
        if (waiting is null) Forget(feed);
        foreach (var (command, asker) in waiting ?? [])
            if (command is FeedCommands.DeleteOwn delete) Delete(delete, asker);
            else PassOn((FeedCommands.ForCore)command, asker);
    }

    private bool IsInQuarantine(CoreKey key) =>
        (_feeds.TryGetValue(key, out var feed) && !feed.Core.IsSound) || _quarantine.Contains(key);

    private void Condemn(Condemned condemned)
    {
        _shared.Withdraw(condemned.CoreKey);
        _log.Error("{Message}", _quarantine.Explain(condemned.CoreKey));
    }

    private void NotWrittenDown(CoreKey key, Exception cause) =>
        _log.Error(cause, "The quarantine of core {CoreKey} could not be stored", key);

    private void Forget(OpenFeed feed)
    {
        feed.IsForgotten = true;
        _feeds.Remove(feed.Core.Key);
        _hiddenUntilRebuilt.Remove(feed.Core.Key);
        _shared.Withdraw(feed.Core.Key);
    }

    private sealed record LookForIdle;

    private sealed record Ended(OpenFeed Feed);
}
