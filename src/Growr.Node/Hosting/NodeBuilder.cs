using System.Data.Common;
using Akka.Actor;
using Growr.Actors.Common;
using Growr.Node.Running;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Growr.Node.Hosting;

/// <summary>
/// Collects what features add. All services live in the one container of the node. Each is made when it is first
/// needed, from the parameters of its constructor or by a function.
/// </summary>
internal sealed class NodeBuilder
{
    private readonly List<object> _added = [];

    public IReadOnlyList<object> Added => _added;

    /// <summary>Adds what a higher layer reads with <see cref="NodeFeatures.All{T}"/>.</summary>
    public NodeBuilder Add(object item)
    {
        _added.Add(item);
        return this;
    }

    /// <summary>A kind of entity with pure rules, whose events are in the journal.</summary>
    public NodeBuilder Entity<TState, TCommand, TEvent>(string kind)
        where TState : class, IAggregate<TState, TCommand, TEvent>
        where TCommand : class, IEntityCommand
        where TEvent : class, IDomainEvent =>
        Add(new EntityKind((entities, node) => entities.Add<TState, TCommand, TEvent>(kind, node.Settings.Clock),
            Journaled: kind));

    /// <summary>A kind of actor that lives with its organization and stores nothing.</summary>
    public NodeBuilder Actor(string kind, Func<GrowrNode, EntityId, Props> props, Func<GrowrNode, bool>? when = null) =>
        Add(new EntityKind((entities, node) =>
        {
            if (when?.Invoke(node) != false)
                entities.Add(kind, (id, _) => props(node, id));
        }));

    /// <summary>The commands, events and answers of entities, with their names in the journal and on the wire.
    /// </summary>
    public NodeBuilder Messages(IEnumerable<WireType> types) => Add(types);

    public NodeBuilder Service<T>() where T : class => Add(ServiceDescriptor.Singleton<T, T>());

    /// <summary>A service whose constructor also takes something that is no service.</summary>
    /// <param name="given">Makes those arguments.</param>
    public NodeBuilder Service<T>(Func<GrowrNode, object[]> given) where T : class =>
        Made(node => ActivatorUtilities.CreateInstance<T>(node.Services, given(node)));

    /// <summary>A service that a function makes.</summary>
    public NodeBuilder Made<T>(Func<GrowrNode, T> make) where T : class =>
        Add(ServiceDescriptor.Singleton(services => make(services.Get<GrowrNode>())));

    /// <summary>The settings of a feature as a service: those of <see cref="NodeSettings.With"/>, or these.</summary>
    public NodeBuilder Settings<T>(T usual) where T : class => Made(node => node.Settings.Find<T>() ?? usual);

    /// <summary>Starts and stops a service, which was added before, with the others.</summary>
    public NodeBuilder Hosted<T>() where T : class, IHostedService => Add(new HostedEntry(node => node.Get<T>()));

    /// <summary>Work that is done when the tables are ready, before the first request is taken.</summary>
    public NodeBuilder BeforeServing(Func<GrowrNode, Task> work) =>
        Add(new HostedEntry(node => new StartStep(() => work(node))));

    /// <summary>Work that makes the tables ready, and is therefore done before any hosted service starts.</summary>
    public NodeBuilder Preparing(Func<GrowrNode, Task> work) =>
        Add(new HostedEntry(node => new StartStep(() => work(node)), IsFirst: true));

    /// <inheritdoc cref="RestoreStep"/>
    public NodeBuilder AfterRestore(string table, Action<DbConnection, long> prepare) =>
        Add(new RestoreStep(table, prepare));
}

/// <param name="AddTo">Registers its actors.</param>
/// <param name="Journaled">Its name; null if it stores nothing.</param>
internal sealed record EntityKind(Action<EntityActors, GrowrNode> AddTo, string? Journaled = null);

internal sealed record HostedEntry(Func<GrowrNode, IHostedService> Find, bool IsFirst = false);
