using Akka.Actor;
using Akka.Cluster.Tools.PublishSubscribe;
using Akka.Event;
using Growr.Actors.Common;

namespace Growr.Node.Clustering;

/// <summary>
/// Publishes what changes on this member, and has it learn what changed on any. It also looks at the database at
/// intervals, for news that was lost. What could not be learned is tried again with the next look.
/// </summary>
internal sealed class MemberNewsActor : ReceiveActor, IWithTimers
{
    private readonly IActorRef _mediator = DistributedPubSub.Get(Context.System).Mediator;
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly HashSet<EntityId> _unpublished = [];
    private readonly HashSet<EntityId> _heard = [];
    private readonly NewsReader _reader;
    private readonly TimeSpan _betweenLooks;
    private bool _isLookDue;
    private bool _isLearning;

    public MemberNewsActor(NewsReader reader, TimeSpan betweenLooks)
    {
        (_reader, _betweenLooks) = (reader, betweenLooks);
        Receive<EntitiesGrew>(grew =>
        {
            // A busy project changes with every loan.
            foreach (var entity in grew.Entities)
                if (MemberNews.Kinds.Contains(entity.Kind) && _unpublished.Add(entity) && _unpublished.Count == 1)
                    Timers.StartSingleTimer(nameof(Flush), new Flush(), CollectedFor);
        });
        Receive<Flush>(_ =>
        {
            _mediator.Tell(new Publish(MemberNews.Topic, new MemberNews([.. _unpublished], OfOrganizations: false)));
            _unpublished.Clear();
        });
        Receive<MemberNews>(news =>
        {
            _heard.UnionWith(news.Entities);
            _isLookDue |= news.OfOrganizations;
            Learn();
        });
        Receive<Learned>(learned =>
        {
            if (learned.Fault is { } fault)
                _log.Log(
                    fault is StorageException ? LogLevel.WarningLevel : LogLevel.ErrorLevel,
                    fault, "Changes of other members cannot be read at the moment"
                );
            _isLearning = false;
            Learn();
        });
        Receive<SubscribeAck>(_ => { });
    }

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart()
    {
        Context.System.EventStream.Subscribe<EntitiesGrew>(Self);
        _mediator.Tell(new Subscribe(MemberNews.Topic, Self));
        Timers.StartPeriodicTimer("look", new MemberNews([], OfOrganizations: true), _betweenLooks);
    }

    protected override void PostStop() => Context.System.EventStream.Unsubscribe(Self);

    private void Learn()
    {
        if (_isLearning || (_heard.Count == 0 && !_isLookDue))
            return;
        var (heard, looks) = (_heard.ToArray(), _isLookDue);
        _heard.Clear();
        (_isLearning, _isLookDue) = (true, false);
        _ = Task.Run(() => _reader.LearnAsync(heard, looks))
            .PipeTo(Self, success: () => new Learned(null), failure: fault => new Learned(fault));
    }

    private sealed record Flush : INoSerializationVerificationNeeded;

    private sealed record Learned(Exception? Fault) : INoSerializationVerificationNeeded;

    private static readonly TimeSpan CollectedFor = TimeSpan.FromMilliseconds(100);
}
