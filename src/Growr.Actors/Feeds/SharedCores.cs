using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Hypercore.Replication;

namespace Growr.Actors.Feeds;

/// <summary>The cores peers may find. The catalog actor decides what is in it; connections read it from any thread.</summary>
public sealed class SharedCores : ICoreCatalog
{
    private readonly ConcurrentDictionary<DiscoveryKey, ICoreReader> _cores = new();

    /// <summary>Called before a core counts as unknown. It returns when all that are to be shared are.</summary>
    public Action Complete { private get; init; } = () => { };

    public bool TryFind(DiscoveryKey discoveryKey, [NotNullWhen(true)] out ICoreReader? core)
    {
        if (_cores.TryGetValue(discoveryKey, out core)) return true;
        Complete();
        return _cores.TryGetValue(discoveryKey, out core);
    }

    /// <summary>A core as connections are to get it: what is damaged in it is not held, and ends no connection.</summary>
    public static ICoreReader ForPeers(ICoreReader core) => core is GuardedCore guarded ? guarded.Served : core;

    internal void Share(ICoreReader core) => _cores[DiscoveryKey.Of(core.Key)] = core;

    internal void Withdraw(CoreKey key) => _cores.TryRemove(DiscoveryKey.Of(key), out _);
}
