using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Actors.Feeds;

/// <summary>What it takes to append to one core: its manifest and the key pair the manifest names.</summary>
public sealed class FeedWriter
{
    private readonly Func<KeyPair> _derive;

    // A secret takes pages of guarded memory, of which a process can have some ten thousand. So the key of an idle
    // book is wiped by the garbage collector, and derived again when it is needed.
    private readonly WeakReference<KeyPair?> _inUse = new(null);

    public FeedWriter(KeyPair keyPair) : this(keyPair.PublicKey, () => keyPair) { }

    internal FeedWriter(PublicKey key, Func<KeyPair> derive) => (Manifest, _derive) = (Manifest.ForWriter(key), derive);

    public KeyPair KeyPair
    {
        get
        {
            lock (_inUse)
            {
                if (!_inUse.TryGetTarget(out var pair)) _inUse.SetTarget(pair = _derive());
                return pair;
            }
        }
    }

    /// <summary>The name its key was made under; null for a key from elsewhere.</summary>
    public string? Name { get; init; }

    public Manifest Manifest { get; }

    public CoreKey CoreKey => field == default ? field = Manifest.DeriveKey() : field;

    public override string ToString() => $"writer of {CoreKey}";

    internal void Wipe()
    {
        if (_inUse.TryGetTarget(out var pair)) pair.Dispose();
    }
}
