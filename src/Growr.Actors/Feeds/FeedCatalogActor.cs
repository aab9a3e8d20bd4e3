using System.Runtime.ExceptionServices;
using Akka.Actor;
using Akka.Event;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Actors.Feeds;

/// <summary>
/// Every core of this node by its key: opens them, checks what the disk gives back, keeps one <see cref="FeedActor"/> per
/// core, and decides which of them peers may find. Books and the swarm talk to it. Nothing of it survives a restart of the
/// process but what is in the storage: each book opens its core again.
/// </summary>
public sealed class FeedCatalogActor : ReceiveActor
{
    private readonly ICoreStorage _storage;
    private readonly KeyStore _keys;
    private readonly SharedCores _shared;
    private readonly FeedQuarantine _quarantine;
    private readonly FeedPatrol _patrol;
    private readonly Dictionary<CoreKey, (IActorRef Actor, GuardedCore Core)> _feeds = [];
    private readonly Dictionary<CoreKey, Task> _copying = [];
    private readonly HashSet<CoreKey> _hiddenUntilRebuilt = [];
    private readonly List<(FeedCommands.DeleteOwn Command, IActorRef Asker)> _deleting = [];
    private readonly ILoggingAdapter _log = Context.GetLogger();

    public FeedCatalogActor(ICoreStorage storage, KeyStore keys, SharedCores shared, FeedQuarantine quarantine, FeedPatrol patrol)
    {
        (_storage, _keys, _shared, _quarantine, _patrol) = (storage, keys, shared, quarantine, patrol);
        Receive<Prepare>(prepare => Sender.Tell(Copy(_keys.Writer(prepare.Name).CoreKey)));
        Receive<FeedCommands.OpenOwn>(open =>
            Open(open, _keys.Writer(open.Name).CoreKey, open.IsShared, isOwn: true,
                open.IsEncrypted ? _keys.Encryption(open.Name) : null));
        Receive<FeedCommands.OpenReplica>(open => Open(open, open.CoreKey, open.IsShared, isOwn: false));
        Receive<FeedCommands.DeleteOwn>(Delete);
        Receive<FeedCommands.Withdraw>(withdraw => _shared.Withdraw(withdraw.CoreKey));
        Receive<FeedCommands.ForCore>(PassOn);
        Receive<FeedEvents.FeedInConflict>(frozen => _shared.Withdraw(frozen.CoreKey));
        Receive<Condemned>(Condemn);
        Receive<Rebuilt>(rebuilt =>
        {
            if (_hiddenUntilRebuilt.Remove(rebuilt.CoreKey)) _shared.Share(_feeds[rebuilt.CoreKey].Core.Served);
        });
        Receive<Terminated>(ended => Forget(ended.ActorRef));
    }

    /// <summary>
    /// Has a member copy a book from or to its database, which can take minutes. Answered at once with a task. When
    /// that has ended, opening the book is quick, and tells how the copy went.
    /// </summary>
    internal sealed record Prepare(string Name);

    /// <summary>A feed found its core damaged and put it into quarantine.</summary>
    internal sealed record Condemned(CoreKey CoreKey, string Found);

    /// <summary>A core that was emptied is again what it was.</summary>
    internal sealed record Rebuilt(CoreKey CoreKey);

    public static Props Props(
        ICoreStorage storage, KeyStore keys, SharedCores shared, FeedQuarantine quarantine, FeedPatrol? patrol = null)
    {
        var pace = patrol ?? FeedPatrol.Default;
        return Akka.Actor.Props.Create(() => new FeedCatalogActor(storage, keys, shared, quarantine, pace)).WithDispatcher(FeedDispatcher.Id);
    }

    /// <summary>
    /// The disk refused: start again from what it holds. Anything else is a mistake of ours: stop, the owner opens the core
    /// anew. Damaged bytes do not come here: their feed says so and goes on refusing.
    /// </summary>
    protected override SupervisorStrategy SupervisorStrategy() =>
        new OneForOneStrategy(cause => cause is IOException ? Directive.Restart : Directive.Stop);

    private Task Copy(CoreKey key)
    {
        if (_storage is not MemberCoreStorage || _feeds.ContainsKey(key) || IsInQuarantine(key))
            return Task.CompletedTask;
        if (!_copying.TryGetValue(key, out var copy))
            _copying[key] = copy = Task.Factory.StartNew(
                () => _storage.Open(key), default, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        return Task.WhenAny(copy);
    }

    /// <summary>Has a message about a core that is being copied come again afterwards.</summary>
    private bool WaitsForCopy(CoreKey key, object message)
    {
        if (_copying.GetValueOrDefault(key) is not { IsCompleted: false } copy) return false;
        _ = Task.WhenAny(copy).PipeTo(Self, Sender, success: _ => message);
        return true;
    }

    private void Open(object command, CoreKey key, bool isShared, bool isOwn, BlockEncryption? encryption = null)
    {
        if (WaitsForCopy(key, command)) return;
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
            var guard = new CoreGuard(key, _quarantine, Self);
            feed = (Context.Watch(Context.ActorOf(FeedActor.Props(core, _keys, guard, _patrol))), new GuardedCore(core, guard));
            _feeds[key] = feed;
        }
        if (isShared && new RebuildPledge(feed.Core).IsOwed) _hiddenUntilRebuilt.Add(key);
        else if (isShared && feed.Core.Conflict is null) _shared.Share(feed.Core.Served);
        return feed.Core;
    }

    private void Delete(FeedCommands.DeleteOwn delete)
    {
        var key = _keys.Writer(delete.Name).CoreKey;
        if (WaitsForCopy(key, delete)) return;
        _copying.Remove(key);
        if (_feeds.TryGetValue(key, out var feed))
        {
            // Its last commit must be over first.
            Context.Stop(feed.Actor);
            _deleting.Add((delete, Sender));
            return;
        }
        try
        {
            ((IDeletesCores)_storage).Delete(key);
            _quarantine.Remove(key);
            Sender.Tell(new FeedReplies.Deleted(key));
        }
        catch (IOException cause) { Sender.Tell(new FeedReplies.WriteFailed(key, cause.Message)); }
    }

    private void PassOn(FeedCommands.ForCore message)
    {
        if (_feeds.TryGetValue(message.CoreKey, out var feed)) feed.Actor.Forward(message);
        else if (message is FeedCommands.Suspect) return;           // of a core that was closed since
        else if (IsInQuarantine(message.CoreKey))
            Sender.Tell(new FeedReplies.InQuarantine(message.CoreKey, _quarantine.Explain(message.CoreKey)));
        else Sender.Tell(new FeedReplies.NotOpen(message.CoreKey));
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

    private void Forget(IActorRef actor)
    {
        var key = _feeds.First(feed => feed.Value.Actor.Equals(actor)).Key;
        _feeds.Remove(key);
        _shared.Withdraw(key);
        foreach (var (command, asker) in _deleting) Self.Tell(command, asker);
        _deleting.Clear();
    }
}
