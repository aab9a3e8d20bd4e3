using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Host.Tests.Node.Clustering;

/// <summary>Cores on a disk that refuses when it is told to.</summary>
internal sealed class FaultyDisk(ICoreStorage disk) : ICoreStorage
{
    /// <summary>The next commit fails and stores nothing.</summary>
    public bool RefusesNext { get; set; }

    /// <summary>Every commit does.</summary>
    public bool IsFull { get; set; }

    /// <summary>Sees each commit before it is made, and may hold it up.</summary>
    public Action<CoreCommit> BeforeCommit { get; set; } = _ => { };

    public IReadOnlyList<CoreKey> Keys => disk.Keys;

    public ICoreStore Open(CoreKey key) => new Core(this, disk.Open(key));

    public bool TryFind(DiscoveryKey discoveryKey, out ICoreStore? core) => disk.TryFind(discoveryKey, out core);

    public void Dispose() => disk.Dispose();

    private sealed class Core(FaultyDisk owner, ICoreStore core) : ICoreStore
    {
        public CoreKey Key => core.Key;
        public LogHead Head => core.Head;
        public ReadOnlyMemory<byte> Manifest => core.Manifest;
        public CoreConflict? Conflict => core.Conflict;
        public ulong ContiguousLengthBlocks => core.ContiguousLengthBlocks;

        public bool HasBlock(ulong index) => core.HasBlock(index);

        public bool TryGetBlock(ulong index, out ReadOnlyMemory<byte> block) => core.TryGetBlock(index, out block);

        public bool TryGetNode(ulong index, out TreeNode node) => core.TryGetNode(index, out node);

        public bool TryGetUserData(string name, out ReadOnlyMemory<byte> value) =>
            core.TryGetUserData(name, out value);

        public CommitOutcome Commit(CoreCommit commit)
        {
            owner.BeforeCommit(commit);
            if (!owner.RefusesNext && !owner.IsFull)
                return core.Commit(commit);
            owner.RefusesNext = false;
            throw new IOException("The disk is full.");
        }
    }
}
