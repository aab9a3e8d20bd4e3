using System.Data.Common;
using Akka.Actor;
using Growr.Actors.Common;
using Growr.Node.Running;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Growr.Node.Hosting;

/// <summary>
/// Collects what features add. There are two containers of .NET: parts live as long as the node, and services as long
/// as it serves people. Each is made once, from the parameters of its constructor or by a function.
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
        Add(new EntityKind((entities, node) => entities.Add<TState, TCommand, TEvent>(kind, node.Settings.Clock)));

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

    /// <summary>Something that the node and its actors use, and services too.</summary>
    public NodeBuilder Part<T>(Func<GrowrNode, T> make) where T : class =>
        Add(new PartOfNode(typeof(T), make));

    public NodeBuilder Service<T>() where T : class => Add(ServiceDescriptor.Singleton<T, T>());

    /// <summary>A service whose constructor also takes something that is no service.</summary>
    /// <param name="given">Makes those arguments.</param>
    public NodeBuilder Service<T>(Func<GrowrNode, object[]> given) where T : class =>
        Made(services => ActivatorUtilities.CreateInstance<T>(services, given(services.Get<GrowrNode>())));

    /// <summary>A service that a function makes.</summary>
    public NodeBuilder Made<T>(Func<IServiceProvider, T> make) where T : class =>
        Add(ServiceDescriptor.Singleton(make));

    /// <summary>The settings of a feature as a service: those of <see cref="NodeSettings.With"/>, or these.</summary>
    public NodeBuilder Settings<T>(T usual) where T : class =>
        Made(services => services.Get<GrowrNode>().Settings.Find<T>() ?? usual);

    /// <summary>Starts and stops a service, which was added before, with the others.</summary>
    public NodeBuilder Hosted<T>() where T : class, IHostedService =>
        Add(ServiceDescriptor.Singleton<IHostedService>(services => services.Get<T>()));

    /// <summary>A service that works in the background.</summary>
    public NodeBuilder Worker<T>() where T : class, IHostedService => Service<T>().Hosted<T>();

    /// <summary>Work that is done when the tables are ready, before the first request is taken.</summary>
    public NodeBuilder BeforeServing(Func<IServiceProvider, Task> work) =>
        Add(ServiceDescriptor.Singleton<IHostedService>(services => new StartStep(() => work(services))));

    /// <inheritdoc cref="RestoreStep"/>
    public NodeBuilder AfterRestore(string table, Action<DbConnection, long> prepare) =>
        Add(new RestoreStep(table, prepare));
}

internal sealed record EntityKind(Action<EntityActors, GrowrNode> AddTo);

internal sealed record PartOfNode(Type Type, Func<GrowrNode, object> Make);
