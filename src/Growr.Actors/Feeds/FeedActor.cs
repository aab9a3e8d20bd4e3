using Akka.Actor;
using Akka.Event;
using Growr.Hypercore;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Hypercore.Replication;

namespace Growr.Actors.Feeds;

/// <summary>
/// The single writer of one core. Plans with the rules of the log, commits while it handles the message (it runs on
/// <see cref="FeedDispatcher"/>) and answers only after the commit is durable. It holds nothing that the storage does not:
/// a restart reads the head again. Readers do not come here, they have the core itself. The catalog ends an idle feed,
/// so what a feed has for itself goes through the catalog too.
/// </summary>
internal sealed class FeedActor : ReceiveActor
{
    private readonly ICoreStore _core;
    private readonly KeyStore _keys;
    private readonly CoreGuard _guard;
    private readonly FeedContinuity _continuity;
    private readonly RebuildPledge _pledge;
    private readonly ILoggingAdapter _log = Context.GetLogger();

    public FeedActor(ICoreStore core, KeyStore keys, CoreGuard guard, FeedContinuity continuity)
    {
        (_core, _keys, _guard, _continuity) = (core, keys, guard, continuity);
        _pledge = new RebuildPledge(core);
        if (!guard.IsSound)
        {
            InQuarantine();
            return;
        }
        Receive<FeedCommands.Append>(append => Writing(() => Append(append)));
        Receive<FeedCommands.StoreData>(data => Writing(() => Store(data)));
        Receive<FeedCommands.CatchUp>(_ => Writing(CatchUp));
        Receive<FeedCommands.Subscribe>(_ => Subscribe());
        Receive<FeedCommands.Unsubscribe>(_ => { _continuity.Subscribers.Remove(Sender); });
        Receive<FeedCommands.Suspect>(suspect => Examine(suspect.NodeIndex));
        Receive<FeedCommands.HeadSeen>(seen => Writing(() => Compare(seen.Head)));
        Receive<FeedCommands.Clear>(clear => Writing(() => Clear(clear.Blocks)));
        Receive<FeedCommands.Reorganize>(proven => Writing(() => Reorganize(proven.Plan)));
        Receive<FeedCommands.StoreConflict>(found => Writing(() => Freeze(found.Conflict)));
    }

    public static Props Props(OpenFeed feed, KeyStore keys) => Akka.Actor.Props
        .Create(() => new FeedActor(feed.Store, keys, feed.Guard, feed.Continuity)).WithDispatcher(FeedDispatcher.Id);

    protected override void PreStart()
    {
        if (FeedContinuity.Stored(_core) is { } another) _continuity.AnotherHead = another;
    }

    private CoreKey Key => _core.Key;

    private void Append(FeedCommands.Append append)
    {
        if (!_keys.TryGetWriter(Key, out var writer)) Refuse(AppendRefusal.NotTheWriter);
        else if (_core.Conflict is not null) Refuse(AppendRefusal.InConflict);
        else if (AnotherHead() is not null) Refuse(AppendRefusal.AnotherHeadExists);
        else if (!append.Expected.IsSameAs(_core.Head)) Refuse(AppendRefusal.HeadMoved);
        else
        {
            var plan = Feed.PlanAppend(_core, writer.Manifest, writer.KeyPair, append.Blocks, append.UserData);
            _pledge.EnsureKept(plan);
            var before = _core.Head;
            var outcome = _core.Commit(plan);
            if (outcome == CommitOutcome.Committed)
            {
                Appended(hasGrown: plan.Head is not null);
                return;
            }
            if (outcome == CommitOutcome.HeadMoved) Refuse(AppendRefusal.HeadMoved);
            else Refuse(_core.Conflict is null ? AppendRefusal.AnotherHeadExists : AppendRefusal.InConflict);
            if (_core is FencedCore { WhyOld: { } why }) _log.Error("{Message}", why);
            TellOfOthers(before);
        }
    }

    /// <summary>A book that is far behind takes turns with other feeds, which share its threads.</summary>
    private void CatchUp()
    {
        if (FollowSome()) Context.Parent.Forward(new FeedCommands.CatchUp(Key));
        else Sender.Tell(new FeedReplies.CaughtUp(Key, _core.Head));
    }

    /// <summary>Makes the next changes here that other members of the cluster have made.</summary>
    /// <returns>Whether there may be more.</returns>
    private bool FollowSome()
    {
        if (_core is not FencedCore { Conflict: null } book) return false;
        var before = book.Head;
        var hasMore = book.CatchUpSome();
        TellOfOthers(before);
        return hasMore;
    }

    /// <summary>Tells what other members have changed, or found out, since a head.</summary>
    private void TellOfOthers(LogHead before)
    {
        if (!before.IsSameAs(_core.Head)) TellGrowth();
        if (_pledge.Settle()) Context.Parent.Tell(new FeedCatalogActor.Rebuilt(Key));
        if (_core.Conflict is { } conflict) TellConflict(conflict);
        if (AnotherHead() is not null || FeedContinuity.Stored(_core) is not { } another) return;
        _continuity.AnotherHead = another;
        StandStill(CoreStandstill.Explain(_core, another));
    }

    private void Appended(bool hasGrown)
    {
        Sender.Tell(new FeedReplies.Appended(Key, _core.Head));
        if (hasGrown) TellGrowth();
        if (_pledge.Settle()) Context.Parent.Tell(new FeedCatalogActor.Rebuilt(Key));
    }

    private void Store(FeedCommands.StoreData data)
    {
        var before = _core.Head;
        var rejected = new List<FeedReplies.DataRejected>();
        if (_core.Conflict is not null)
        {
            Sender.Tell(new FeedReplies.Stored(Key, before, []));
            return;
        }
        // A second round only after a write that the disk had refused turned out to be stored: the head moved under us.
        while (!TryStore(data.Answers, rejected)) rejected.Clear();
        if (rejected.Any(rejection => rejection.Violation == Violation.WrongHash)) EnsureUndamaged(data.Answers);
        foreach (var rejection in rejected) Sender.Tell(rejection);
        Sender.Tell(new FeedReplies.Stored(Key, _core.Head, StoredOf(data.Answers, rejected)));
        foreach (var answers in data.Answers) answers.Dispose();
        if (!before.IsSameAs(_core.Head)) TellGrowth();
    }

    // A hash that differs from ours may be right, and ours damaged: no peer is called a cheat before that is known.
    private void EnsureUndamaged(IReadOnlyList<ReceivedAnswers> answers)
    {
        foreach (var message in answers.SelectMany(some => some))
            if (CoreCheck.Find(_core, message.Hash?.Index ?? FlatTree.Leaf(message.Block?.Index ?? 0)) is { } found)
                throw new CorruptCoreException(found);
    }

    private bool TryStore(IReadOnlyList<ReceivedAnswers> answers, List<FeedReplies.DataRejected> rejected)
    {
        var batch = new ReplicaBatch(_core);
        foreach (var some in answers)
            for (var i = 0; i < some.Count; i++)
                if (batch.TryAdd(some, i) is { } violation)
                    rejected.Add(new FeedReplies.DataRejected(Key, some.RequestIdOf(i), violation));
        return batch.IsEmpty || batch.CommitTo(_core) == CommitOutcome.Committed;
    }

    private static ulong[] StoredOf(IReadOnlyList<ReceivedAnswers> answers, List<FeedReplies.DataRejected> rejected)
    {
        var refused = rejected.Select(rejection => rejection.RequestId).ToHashSet();
        var stored = new List<ulong>(answers.Sum(some => some.Count));
        foreach (var some in answers)
            for (var i = 0; i < some.Count; i++)
                if (!refused.Contains(some.RequestIdOf(i))) stored.Add(some.RequestIdOf(i));
        return [.. stored];
    }

    private void Refuse(AppendRefusal reason) => Sender.Tell(new FeedReplies.AppendRefused(Key, reason, _core.Head));

    private void Compare(LogHead seen)
    {
        if (!_keys.TryGetWriter(Key, out var writer) || FeedContinuity.IsPast(_core, seen) || AnotherHead() is not null) return;
        if (TreeSignature.Verify(writer.Manifest, Key, seen) is not null) return;
        // Peers may have it from another member, sooner than we. Only the database knows.
        try { while (FollowSome()) { } }
        catch (IOException)
        {
            Context.System.Scheduler.ScheduleTellOnce(
                AgainAfter, Context.Parent, new FeedCommands.HeadSeen(Key, seen), Sender);
            return;
        }
        if (FeedContinuity.IsPast(_core, seen) || AnotherHead() is not null) return;
        StandStill(CoreStandstill.Explain(_core, seen));
        _continuity.AnotherHead = seen;
        Note(() => new CoreCommit { Expected = _core.Head, UserData = FeedContinuity.Evidence(seen) });
    }

    /// <summary>Stores evidence, whatever was appended meanwhile.</summary>
    private void Note(Func<CoreCommit> evidence)
    {
        while (_core.Commit(evidence()) == CommitOutcome.HeadMoved) { }
    }

    /// <summary>What was seen of a past of ours that is not held here, until it is.</summary>
    private LogHead? AnotherHead() => _continuity.AnotherHead is { } seen && !FeedContinuity.IsPast(_core, seen) ? seen : null;

    private void Clear(ClearedBlocks blocks)
    {
        var isOfCore = blocks.Start <= blocks.End && blocks.End <= _core.Head.LengthBlocks;
        if (!isOfCore || _keys.TryGetWriter(Key, out _)
            || _core.Commit(Feed.PlanClear(_core, blocks)) != CommitOutcome.Committed)
        {
            Sender.Tell(new FeedReplies.ClearRefused(Key));
            return;
        }
        Sender.Tell(new FeedReplies.Cleared(Key, blocks));
        Tell(new FeedEvents.BlocksCleared(Key, blocks));
    }

    private void Reorganize(ReorgPlan plan)
    {
        if (plan.Verify(_core) is not null) return;
        if (_keys.TryGetWriter(Key, out _)) Compare(plan.Head);
        else if (_core.Commit(plan.ToCommit(_core)) == CommitOutcome.Committed)
        {
            _log.Warning(
                "Core {CoreKey} was shortened by its writer from {LeftBlocks} to {AncestorBlocks} blocks and "
                    + "continues with {Blocks} on fork {Fork}",
                Key, plan.LeftBlocks, plan.AncestorBlocks, plan.Head.LengthBlocks, plan.Head.Fork);
            Tell(new FeedEvents.FeedForked(Key, _core.Head, plan.AncestorBlocks, plan.LeftBlocks));
        }
    }

    private void Freeze(CoreConflict conflict)
    {
        if (_core.Conflict is not null || !Manifest.TryOf(_core, out var manifest) || conflict.Verify(Key, manifest!) is not null) return;
        Note(() => new CoreCommit { Expected = _core.Head, Conflict = conflict });
        TellConflict(conflict);
    }

    private void TellConflict(CoreConflict conflict)
    {
        var isOwn = _keys.TryGetWriter(Key, out _);
        if (isOwn) StandStill(CoreStandstill.Explain(_core, conflict, isOwn));
        else _log.Warning("{Message}", CoreStandstill.Explain(_core, conflict, isOwn));
        Tell(new FeedEvents.FeedInConflict(Key, conflict));
        Context.Parent.Tell(new FeedEvents.FeedInConflict(Key, conflict));
    }

    // A book that stands still while events go on would tell its readers here less than was acknowledged.
    private void StandStill(string why)
    {
        _guard.StandStill(why);
        _log.Error("{Message}", why);
    }

    private void Subscribe()
    {
        _continuity.Subscribers.Add(Sender);
        Sender.Tell(new FeedEvents.FeedGrew(Key, _core.Head));
    }

    private void TellGrowth() => Tell(new FeedEvents.FeedGrew(Key, _core.Head));

    private void Tell(object news)
    {
        foreach (var subscriber in _continuity.Subscribers) subscriber.Tell(news);
    }

    // The asker hears of a failure before the supervisor does; what then happens to this actor is the catalog's decision.
    private void Writing(Action write)
    {
        try { write(); }
        catch (IOException cause)
        {
            Sender.Tell(new FeedReplies.WriteFailed(Key, cause.Message));
            throw;
        }
        catch (Exception cause) when (cause is CoreDamagedException or InvalidDataException)
        {
            Condemn(cause is CorruptCoreException corrupt ? corrupt.Found : cause.Message);
            Sender.Tell(new FeedReplies.InQuarantine(Key, _guard.Explanation));
        }
    }

    private void Examine(ulong nodeIndex)
    {
        if (CoreCheck.Find(_core, nodeIndex) is { } found) Condemn(found);
    }

    // From here on nothing is read or written; the storage stays as it is for whoever looks into it.
    private void Condemn(string found)
    {
        Become(InQuarantine);
        try { _guard.Condemn(found); }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
        {
            _log.Error(cause, "The quarantine of core {CoreKey} could not be stored", Key);
        }
        Context.Parent.Tell(new FeedCatalogActor.Condemned(Key, found));
        var quarantined = new FeedEvents.FeedQuarantined(Key, _guard.Explanation);
        foreach (var subscriber in _continuity.Subscribers) subscriber.Tell(quarantined);
    }

    private void InQuarantine()
    {
        Receive<FeedCommands.Subscribe>(_ => Sender.Tell(new FeedEvents.FeedQuarantined(Key, _guard.Explanation)));
        Receive<FeedCommands.Unsubscribe>(_ => { _continuity.Subscribers.Remove(Sender); });
        Receive<FeedCommands.Suspect>(_ => { });
        Receive<FeedCommands.HeadSeen>(_ => { });
        Receive<FeedCommands.ForCore>(_ => Sender.Tell(new FeedReplies.InQuarantine(Key, _guard.Explanation)));
    }

    private static readonly TimeSpan AgainAfter = TimeSpan.FromSeconds(3);
}
