using Akka.Actor;
using Akka.Cluster.Sharding;
using Akka.Event;
using Growr.Actors.Common;
using Growr.Actors.Identity.Custody;
using Growr.Actors.Tenancy;

namespace Growr.Actors.Identity.Sessions;

/// <summary>
/// One session, alone in its actor: it reads the clock, asks the rules and answers, and holds a borrower's keys open as
/// long as it lives. A restart costs one read. Sharded, so that every member of a cluster asks the same one.
/// </summary>
public sealed class IdentitySessionActor : ReceiveActor
{
    private readonly TimeProvider _clock;
    private readonly UnlockedKeys _keys;
    private readonly IStoredSessions? _stored;
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private IdentitySession _session = IdentitySession.None;
    private DateTimeOffset _storedEnd;
    private IDisposable? _unlocked;
    private EntityId _id;
    private bool _isLeaving;

    public IdentitySessionActor(TimeProvider clock, UnlockedKeys keys, IStoredSessions? stored = null)
    {
        (_clock, _keys, _stored) = (clock, keys, stored);
        SetReceiveTimeout(LooksAtItself);
        // The shard keeps these for the next actor.
        Receive<ISessionMessage>(message => _isLeaving && message is (SessionCommands.Begin or SessionCommands.End),
            message => Context.Parent.Forward(message));
        // An End that comes during the read waits for it, so the read cannot undo it.
        ReceiveAsync<SessionCommands.Use>(_ => stored is not null && _session is IdentitySession.Absent, ResumeAsync);
        Receive<ISessionMessage>(Answer);
        Receive<Akka.Actor.Status.Failure>(lost =>
            _log.Warning(lost.Cause, "The use of {0} is not stored", _id));
        Receive<ReceiveTimeout>(_ =>
        {
            if (_session.MayBeForgotten(clock.GetUtcNow())) Leave();
        });
        Receive<Stop>(_ => Context.Stop(Self));
    }

    protected override void PostStop()
    {
        _unlocked?.Dispose();
        // Its organization may have moved to another member: its subscriptions here would hear nothing more.
        if (_session is IdentitySession.Live) Context.System.EventStream.Publish(new SessionEnded(_id));
    }

    private async Task ResumeAsync(SessionCommands.Use use)
    {
        try
        {
            if (await _stored!.FindAsync(use.EntityId) is { } live)
                (_session, _storedEnd) = (live, live.EndsAt);
        }
        catch (Exception fault)
        {
            // Without an answer the client is told to ask again. A refusal would sign it out.
            _log.Error(fault, "{0} cannot be read", use.EntityId);
            Leave();
            return;
        }
        // Anybody can make up tokens, so one without a session must not stay in memory.
        if (_session is IdentitySession.Absent)
            Leave();
        Answer(use);
    }

    private void Leave()
    {
        if (!_isLeaving)
            Context.Parent.Tell(new Passivate(Stop.Instance));
        _isLeaving = true;
    }

    private void Answer(ISessionMessage message)
    {
        var (before, now) = (_session, _clock.GetUtcNow());
        _id = message.EntityId;
        (_session, var answer) = before.On(message, now);
        HoldKeys(now);
        if (before is IdentitySession.Live && _session is IdentitySession.Over)
            Context.System.EventStream.Publish(new SessionEnded(_id));
        if (_session is IdentitySession.Live live && (message is SessionCommands.Begin || live.HasOutgrown(_storedEnd)))
        {
            _storedEnd = live.EndsAt;
            if (message is SessionCommands.Use)
                _ = _stored?.NoteUseAsync(_id, live).PipeTo(Self);
        }
        Sender.Tell(answer);
    }

    private void HoldKeys(DateTimeOffset now)
    {
        // Who goes on asking with a token that is over keeps nothing open.
        if (_session is IdentitySession.Live { Grant: { Type: UserType.Borrower } grant } live && now < live.EndsAt)
        {
            _unlocked ??= _keys.Hold(grant.Tenant, grant.User);
            return;
        }
        _unlocked?.Dispose();
        _unlocked = null;
    }

    private static readonly TimeSpan LooksAtItself = TimeSpan.FromMinutes(2);

    private sealed record Stop : INoSerializationVerificationNeeded
    {
        public static readonly Stop Instance = new();
    }
}
