using Akka.Actor;
using Akka.Event;

namespace Growr.Actors.Common;

/// <summary>
/// Tells whoever follows an organization's events that there are more: soon after an entity of this node says that it
/// stored some, and after a slow look at the journal, one for all, for what nobody said. While nothing happens, that
/// look is all there is to do.
/// </summary>
internal sealed class JournalWatch : ReceiveActor, IWithTimers
{
    private readonly Dictionary<TenantId, HashSet<IActorRef>> _followers = [];
    private readonly HashSet<EntityId> _grown = [];
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private long? _seen;

    public JournalWatch(JournalReader journal)
    {
        Receive<Follow>(follow =>
        {
            _followers.TryAdd(follow.Tenant, []);
            if (_followers[follow.Tenant].Add(Sender)) Context.WatchWith(Sender, new Left(follow.Tenant, Sender));
        });
        Receive<Left>(left => _followers[left.Tenant].Remove(left.Follower));
        Receive<JournalGrew>(grew =>
        {
            // Finer than the actors' timers.
            if (_grown.Count == 0) _ = Task.Delay(Moment).PipeTo(Self, success: () => new Gathered());
            _grown.Add(grew.Entity);
        });
        Receive<Gathered>(_ => Announce());
        Receive<AnnounceNow>(now =>
        {
            Announce();
            Sender.Tell(now);
        });
        Receive<Look>(_ => LookAt(journal));
        Receive<Looked>(looked =>
        {
            _seen = looked.Newest;
            foreach (var tenant in looked.Tenants)
                Tell(tenant);
            LookLater();
        });
        Receive<Status.Failure>(failure =>
        {
            _log.Warning(failure.Cause, "The journal could not be read");
            LookLater();
        });
    }

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart()
    {
        Context.System.EventStream.Subscribe<JournalGrew>(Self);
        Self.Tell(new Look());
    }

    protected override void PostStop() => Context.System.EventStream.Unsubscribe(Self);

    private void Announce()
    {
        if (_grown.Count == 0) return;
        Context.System.EventStream.Publish(new EntitiesGrew([.. _grown]));
        foreach (var tenant in _grown.Select(id => id.Tenant).Distinct()) Tell(tenant);
        _grown.Clear();
    }

    private void LookAt(JournalReader journal)
    {
        var seen = _seen;
        _ = Task.Run(() => journal.GrownSince(seen))
            .PipeTo(Self, success: found => new Looked(found.Tenants, found.Newest));
    }

    private void Tell(TenantId tenant)
    {
        foreach (var follower in _followers.GetValueOrDefault(tenant) ?? []) follower.Tell(Grew.Instance);
    }

    private void LookLater() => Timers.StartSingleTimer(nameof(Look), new Look(), BetweenLooks);

    /// <summary>Tells the sender <see cref="Grew"/> from now on. It has looked at the journal itself, or will.</summary>
    internal sealed record Follow(TenantId Tenant) : INoSerializationVerificationNeeded;

    /// <summary>There may be more events.</summary>
    internal sealed record Grew : INoSerializationVerificationNeeded
    {
        public static readonly Grew Instance = new();
    }

    internal sealed record AnnounceNow : INoSerializationVerificationNeeded;

    private sealed record Left(TenantId Tenant, IActorRef Follower) : INoSerializationVerificationNeeded;

    private sealed record Gathered : INoSerializationVerificationNeeded;

    private sealed record Look : INoSerializationVerificationNeeded;

    private sealed record Looked(IReadOnlyCollection<TenantId> Tenants, long Newest)
        : INoSerializationVerificationNeeded;

    private static readonly TimeSpan Moment = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan BetweenLooks = TimeSpan.FromSeconds(10);
}
