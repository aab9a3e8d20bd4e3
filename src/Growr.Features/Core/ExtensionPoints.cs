using Growr.Node.Hosting;

namespace Growr.Features.Core;

/// <summary>Lets a feature take part in the work of another one, which only knows an interface of its own.</summary>
internal static class ExtensionPoints
{
    /// <summary>Adds a service that is also found by an interface. It is one instance, however many it has.</summary>
    public static NodeBuilder Service<TInterface, T>(this NodeBuilder node)
        where TInterface : class where T : class, TInterface =>
        node.Service<T>().Made<TInterface>(on => on.Get<T>());

    /// <summary>All services with an interface, in the order of the full names of their features.</summary>
    public static IEnumerable<T> All<T>(this Call call) => call.Get<IEnumerable<T>>();
}
