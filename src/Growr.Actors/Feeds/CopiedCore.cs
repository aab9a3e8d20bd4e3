using System.Collections.Immutable;
using Growr.Hypercore;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Hypercore.Replication;

namespace Growr.Actors.Feeds;

/// <summary>
/// The one writer of an open copy, for all visits that feed it. It stores nothing but proven growth: no other fork and
/// no conflict, so that one signature of a lender cannot take a copy away.
/// </summary>
internal sealed class CopiedCore(CoreKey key, ICoreStore? stored, CopyStorage storage)
{
    private const int HeadsMax = 256;

    private readonly Lock _writing = new();
    private readonly Queue<LogHead> _earlierHeads = new();
    private volatile bool _isOver;

    public CoreKey Key => key;

    /// <summary>Empty and in memory until something is proven: a key alone takes no place on the disk.</summary>
    public ICoreStore Core { get; set; } = stored ?? new MemoryCoreStorage().Open(key);

    public bool IsStored => Core is RocksCoreStore;

    /// <summary>It was closed, deleted or found damaged, and stores nothing more.</summary>
    public bool IsOver => _isOver;

    public ImmutableArray<CopyLease> Leases { get; set; } = [];

    /// <summary>Verifies answers of a peer, and stores the good ones in one commit.</summary>
    /// <returns>The others.</returns>
    /// <exception cref="IOException">The disk refuses.</exception>
    public List<(ulong RequestId, Violation Reason)> Store(IReadOnlyList<ReceivedAnswers> answers)
    {
        var rejected = new List<(ulong RequestId, Violation Reason)>();
        try
        {
            while (!TryStore(answers, rejected)) storage.Place(this);
            // A hash that differs from ours may be right, and ours damaged.
            if (rejected.Exists(one => one.Reason == Violation.WrongHash))
                foreach (var answer in answers.SelectMany(some => some))
                    Examine(FlatTree.Leaf(answer.Block?.Index ?? 0));
        }
        catch (Exception damage) when (damage is CoreDamagedException or InvalidDataException)
        {
            storage.Condemn(this, $"Core {key}: its tree fails verification.");
        }
        return IsOver ? [] : rejected;
    }

    /// <summary>Looks at what seemed damaged, and has the copy dropped if it is.</summary>
    public void Examine(ulong nodeIndex)
    {
        string? found;
        lock (_writing) found = IsOver ? null : CoreCheck.Find(Core, nodeIndex);
        if (found is not null) storage.Condemn(this, found);
    }

    /// <summary>Keeps under a name the signed head of a length, if the open copy has had it and it is newer.</summary>
    public void Mark(string name, ulong lengthBlocks)
    {
        lock (_writing)
        {
            var head = _earlierHeads.Append(Core.Head).FirstOrDefault(one => one.LengthBlocks == lengthBlocks);
            if (IsOver || head is null || Marked(name)?.LengthBlocks >= lengthBlocks) return;
            var record = new CoreRecord(head, default, 0);
            var mark = new Dictionary<string, ReadOnlyMemory<byte>> { [name] = record.Encode() };
            while (Core.Commit(new CoreCommit { Expected = Core.Head, UserData = mark }) == CommitOutcome.HeadMoved) { }
        }
    }

    public LogHead? Marked(string name) =>
        Core.TryGetUserData(name, out var bytes) && CoreRecord.TryDecode(bytes.Span, out var mark) ? mark.Head : null;

    /// <summary>Returns when the last commit is over.</summary>
    public void End()
    {
        lock (_writing) _isOver = true;
        TellChange();
    }

    public void TellChange()
    {
        foreach (var lease in Leases) lease.Changed?.Invoke();
    }

    private bool TryStore(IReadOnlyList<ReceivedAnswers> answers, List<(ulong, Violation)> rejected)
    {
        rejected.Clear();
        lock (_writing)
        {
            if (IsOver) return true;
            var (before, batch) = (Core.Head, new ReplicaBatch(Core));
            foreach (var some in answers)
                for (var i = 0; i < some.Count; i++)
                    if (batch.TryAdd(some, i) is { } violation) rejected.Add((some.RequestIdOf(i), violation));
            if (batch.IsEmpty) return true;
            if (!IsStored || batch.CommitTo(Core) != CommitOutcome.Committed) return false;
            if (!before.IsSameAs(Core.Head)) _earlierHeads.Enqueue(before);
            if (_earlierHeads.Count > HeadsMax) _earlierHeads.Dequeue();
            return true;
        }
    }
}
