using System.Collections.Concurrent;
using Growr.Hypercore.Crypto;

namespace Growr.Actors.Feeds;

/// <summary>The cores that this process has found out of service, for its metrics.</summary>
public static class CoresOutOfService
{
    private static readonly ConcurrentDictionary<CoreKey, bool> Found = [];

    public static IEnumerable<CoreKey> Keys => Found.Keys;

    internal static void Add(CoreKey key) => Found[key] = true;

    internal static void Remove(CoreKey key) => Found.TryRemove(key, out _);
}
