using Akka.Actor;
using Akka.Cluster.Sharding;
using Growr.Actors.Common;
using Growr.Actors.Identity.Custody;
using Growr.Actors.Tenancy;

namespace Growr.Actors.Identity.Sessions;

/// <summary>
/// One session, alone in its actor: it reads the clock, asks the rules and answers, and holds a borrower's keys open as long as it lives. A restart costs
/// its person a refresh. Sharded, so that every member of a cluster asks the same one.
/// </summary>
public sealed class IdentitySessionActor : ReceiveActor
{
    private readonly UnlockedKeys _keys;
    private IdentitySession _session = IdentitySession.None;
    private IDisposable? _unlocked;
    private EntityId _id;

    public IdentitySessionActor(TimeProvider clock, UnlockedKeys keys)
    {
        _keys = keys;
        SetReceiveTimeout(LooksAtItself);
        Receive<ISessionMessage>(message =>
        {
            var before = _session;
            _id = message.EntityId;
            (_session, var answer) = before.On(message, clock.GetUtcNow());
            HoldKeys(clock.GetUtcNow());
            if (before is IdentitySession.Live && _session is IdentitySession.Over) Context.System.EventStream.Publish(new SessionEnded(message.EntityId));
            Sender.Tell(answer);
        });
        Receive<ReceiveTimeout>(_ =>
        {
            if (_session.MayBeForgotten(clock.GetUtcNow())) Context.Parent.Tell(new Passivate(Stop.Instance));
        });
        Receive<Stop>(_ => Context.Stop(Self));
    }

    protected override void PostStop()
    {
        _unlocked?.Dispose();
        // Its organization may have moved to another member: its subscriptions here would hear nothing more.
        if (_session is IdentitySession.Live) Context.System.EventStream.Publish(new SessionEnded(_id));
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
