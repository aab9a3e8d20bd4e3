using Akka.Actor;

namespace Growr.Actors.Common;

/// <summary>Which actor plays an entity, by its kind.</summary>
public sealed class EntityActors
{
    private readonly Dictionary<string, Func<EntityId, IEntityRouter, Props>> _kinds = [];

    /// <inheritdoc cref="AggregateSettings.Unreadable"/>
    public Action<EntityId, Exception> Unreadable { get; init; } = (_, _) => { };

    /// <inheritdoc cref="Sleep.After"/>
    public TimeSpan SleepAfter { get; init; } = Sleep.After;

    /// <summary>Makes the router through which aggregates ask their steps.</summary>
    public Func<IEntityRouter, IEntityRouter> Steps { get; init; } = router => router;

    /// <summary>Entities that are rebuilt from their events.</summary>
    public EntityActors Add<TState, TCommand, TEvent>(string kind, TimeProvider clock)
        where TState : class, IAggregate<TState, TCommand, TEvent>
        where TCommand : class, IEntityCommand
        where TEvent : class, IDomainEvent =>
        Add(kind, (id, router) => AggregateProps<TState, TCommand, TEvent>(id, new(clock, Steps(router))
        {
            Unreadable = Unreadable,
            IdleUntilPassivated = 2 * SleepAfter,
        }));

    /// <summary>Any other actor; it ends itself by asking its parent for passivation.</summary>
    public EntityActors Add(string kind, Func<EntityId, IEntityRouter, Props> props)
    {
        _kinds.Add(kind, props);
        return this;
    }

    public static Props AggregateProps<TState, TCommand, TEvent>(EntityId id, AggregateSettings settings)
        where TState : class, IAggregate<TState, TCommand, TEvent>
        where TCommand : class, IEntityCommand
        where TEvent : class, IDomainEvent =>
        new ActorMaker<AggregateActor<TState, TCommand, TEvent>>(() => new(id, settings)).Props;

    internal Props Of(EntityId id, IEntityRouter router) =>
        _kinds.TryGetValue(id.Kind, out var props) ? props(id, router) : Props.Create(() => new UnknownKind(id.Kind));

    /// <summary>Fails whoever asks for an entity of a kind that does not run here.</summary>
    private sealed class UnknownKind : ReceiveActor
    {
        public UnknownKind(string kind) =>
            ReceiveAny(_ =>
            {
                Sender.Tell(new Status.Failure(new UnknownKindException(kind)));
                Context.Parent.Tell(new Akka.Cluster.Sharding.Passivate(PoisonPill.Instance));
            });
    }
}

/// <summary>No entities of this kind run here.</summary>
public sealed class UnknownKindException(string kind) : Exception($"No entities of the kind {kind} run here.");
