using System.Buffers;
using System.Buffers.Binary;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Actors.Feeds;

/// <summary>
/// A core on the disk of one member of a cluster. Of a book that the cluster writes, each change is agreed in
/// PostgreSQL first and made here afterwards, so what is here is never more than what was agreed, and two members
/// never sign two logs. When something cuts the two steps apart, the change is taken over from PostgreSQL. Cores of
/// others stay what they are without a cluster.
/// </summary>
internal sealed class FencedCore(ICoreStore local, MemberCoreStorage member) : ICoreStore, IStoredRecord
{
    /// <summary>Data on this disk alone: see <see cref="Last"/>.</summary>
    private const string LastName = "growr/agreed";

    private readonly Lock _turn = new();

    public CoreKey Key => local.Key;

    public LogHead Head => local.Head;

    public CoreConflict? Conflict => local.Conflict;

    public ReadOnlyMemory<byte> Manifest => local.Manifest;

    public ulong ContiguousLengthBlocks => local.ContiguousLengthBlocks;

    public ICoreReader Stored => CoreCheck.Stored(local);

    public bool IsAsCommitted => local is not IStoredRecord { IsAsCommitted: false };

    /// <summary>The number of the last agreed change that was made here, and the core's length then.</summary>
    public (long Number, ulong LengthBlocks) Last => LastOf(local);

    /// <inheritdoc cref="Last"/>
    public static (long Number, ulong LengthBlocks) LastOf(ICoreReader copy) =>
        copy.TryGetUserData(LastName, out var stored)
            ? (
                BinaryPrimitives.ReadInt64BigEndian(stored.Span),
                BinaryPrimitives.ReadUInt64BigEndian(stored.Span[sizeof(long)..])
            )
            : default;

    /// <summary>Why nothing is appended: the database lacks what was written. Null where it does not.</summary>
    public string? WhyOld => member.WhyOld(Key);

    public bool HasBlock(ulong index) => local.HasBlock(index);

    public void ReadHeld(ulong start, Span<uint> words) => local.ReadHeld(start, words);

    public bool TryGetBlock(ulong index, out ReadOnlyMemory<byte> block) => local.TryGetBlock(index, out block);

    public bool TryCopyBlock(ulong index, IBufferWriter<byte> output) => local.TryCopyBlock(index, output);

    public bool TryGetNode(ulong index, out TreeNode node) => local.TryGetNode(index, out node);

    public ulong KeptBlocksSince(ulong fork) => local.KeptBlocksSince(fork);

    public bool TryGetUserData(string name, out ReadOnlyMemory<byte> value) => local.TryGetUserData(name, out value);

    public void SuspectProof(ulong nodeIndex) => local.SuspectProof(nodeIndex);

    /// <returns>
    /// <see cref="CommitOutcome.InConflict"/> also where the database is an old copy, see
    /// <see cref="MemberCoreStorage.WhyNotWritten"/>.
    /// </returns>
    /// <inheritdoc cref="ICoreStore.Commit"/>
    public CommitOutcome Commit(CoreCommit commit)
    {
        if (member.BookOf(Key) is not { } book)
            return local.Commit(commit);
        lock (_turn)
        {
            if (Conflict is not null)
                return CommitOutcome.InConflict;
            if (!commit.Expected.IsSameAs(Head))
                return CommitOutcome.HeadMoved;
            EnsureGrows(commit);
            if (!IsEvidence(commit) && Head.LengthBlocks < member.Heard.Of(Key))
                return CommitOutcome.InConflict;
            var agreed = AgreedCommit.Of(commit, Last.Number + 1);
            var isCommitted =
                member.Commits.TryAdd(Key, IsEvidence(commit) ? null : book.Slot, Head, [agreed])
                && local.Commit(Numbered(commit, agreed)) == CommitOutcome.Committed;
            if (!isCommitted || IsEvidence(commit))
                CatchUp();
            return isCommitted ? CommitOutcome.Committed
                : Conflict is not null || WhyOld is not null ? CommitOutcome.InConflict
                : CommitOutcome.HeadMoved;
        }
    }

    /// <summary>
    /// Makes the changes here that were agreed before the call. It does not look again for later ones, because a busy
    /// home always has some. Nothing happens to a core of others.
    /// </summary>
    /// <exception cref="IOException">
    /// The database is away, the disk refuses, or what is in the database was not signed by this cluster.
    /// </exception>
    /// <exception cref="CorruptCoreException">What is stored here is damaged.</exception>
    public void CatchUp(AskedChanges? first = null)
    {
        for (var hasMore = CatchUpSome(first); hasMore;)
            hasMore = CatchUpSome();
    }

    /// <summary>One step of <see cref="CatchUp"/>.</summary>
    /// <param name="asked">What the database has answered a moment ago, which saves a statement.</param>
    /// <returns>Whether there may be more.</returns>
    public bool CatchUpSome(AskedChanges? asked = null)
    {
        if (member.BookOf(Key) is not { } book)
            return false;
        lock (_turn)
            try
            {
                var hasMore = Conflict is null && TakeOver(book, asked);
                // Found before there was a cluster, it is known on this disk alone.
                if (Conflict is not null)
                    WarnOthers(member.Commits.Newest(Key));
                return hasMore && Conflict is null;
            }
            catch (ArgumentException cause)
            {
                throw new IOException(
                    $"The database has changes of book {book.Name} that were not signed by this cluster, from block "
                        + $"{Head.LengthBlocks} on. Restore the newest backup of the database.",
                    cause
                );
            }
            catch (InvalidDataException cause)
            {
                throw new CorruptCoreException(cause.Message, cause);
            }
    }

    /// <returns>Whether there may be more.</returns>
    private bool TakeOver(OwnBook book, AskedChanges? asked)
    {
        var (number, length) = Last;
        var (agreed, hasMore) = asked?.Number == number
            ? asked.Changes
            : member.Commits.From(Key, number, Head.LengthBlocks);
        // A warning that came from an old database has taken a number under which the newest one has blocks.
        while (agreed is [var first, ..] && first.Number == number && first.LengthBlocks > length
            && FeedContinuity.Stored(local) is not null)
            (agreed, hasMore) = member.Commits.From(Key, --number, Head.LengthBlocks);
        var isOld = number > 0 && !(agreed is [var last, ..] && last.Number == number && last.LengthBlocks == length);
        if (isOld || agreed.Any(IsAnother))
        {
            var newest = member.Commits.Newest(Key);
            member.Note(book, Explain(book, Head.LengthBlocks, newest?.LengthBlocks ?? 0));
            WarnOthers(newest);
            return false;
        }
        var heard = member.Heard.Of(Key);
        var news = agreed.Where(commit => commit.Number > number).ToList();
        // The head moves when a write that the disk had refused turns out to be stored.
        if (news.Count > 0 && local.Commit(Numbered(Merge(book, news), news[^1])) != CommitOutcome.Committed)
            return true;
        member.Note(
            book,
            FeedContinuity.Stored(local) is { } another ? Explain(book, another.LengthBlocks, Head.LengthBlocks)
            : !hasMore && Head.LengthBlocks < heard ? Explain(book, heard, Head.LengthBlocks)
            : null
        );
        var isAhead = Head.LengthBlocks > (agreed.LastOrDefault()?.LengthBlocks ?? 0);
        // What this disk has beyond the database is handed on only after a look that has found nothing new.
        return news.Count > 0 ? hasMore || isAhead : isAhead && HandOn(book, agreed, number);
    }

    /// <summary>Several changes as one. The last signature is for the blocks of all of them.</summary>
    /// <exception cref="ArgumentException">
    /// The signature is not for these blocks, or evidence proves nothing.
    /// </exception>
    private CoreCommit Merge(OwnBook book, List<AgreedCommit> news)
    {
        var head = Head;
        var blocks = news.SelectMany(commit => commit.BlocksFrom(head.LengthBlocks)).ToList();
        var data = new Dictionary<string, ReadOnlyMemory<byte>>();
        foreach (var commit in news)
            foreach (var (name, value) in commit.UserData)
                // Where this disk is further, so is what lies beside its blocks.
                if (commit.LengthBlocks >= head.LengthBlocks || name == FeedContinuity.AnotherHeadName)
                    data[name] = value;
        var merged =
            blocks.Count == 0
                ? new CoreCommit { Expected = head, UserData = data }
                : Feed.DraftAppend(local, book.Writer.Manifest, blocks, data).Sign(news[^1].Signature);
        if (news[^1].Conflict is { } conflict && conflict.Verify(Key, book.Writer.Manifest) is { } violation)
            throw new ArgumentException($"The evidence of a conflict proves none: {violation}.", nameof(news));
        return merged with { Conflict = news[^1].Conflict };
    }

    /// <summary>
    /// Hands on what this disk has from a time without a cluster. Whoever reads half of it would not know up to which
    /// event it goes, so it is one step.
    /// </summary>
    private bool HandOn(OwnBook book, List<AgreedCommit> agreed, long number)
    {
        var start = agreed.LastOrDefault()?.LengthBlocks ?? 0;
        member.Commits.TryAdd(Key, null, HeadAt(book, start), Parts());
        return true;

        IEnumerable<AgreedCommit> Parts()
        {
            var next = number;
            for (var (from, end) = (start, 0UL); from < Head.LengthBlocks; from = end)
            {
                end = Math.Min(from + PartBlocks, Head.LengthBlocks);
                var head = HeadAt(book, end);
                var isLast = end == Head.LengthBlocks;
                yield return new AgreedCommit
                {
                    Number = ++next,
                    LengthBlocks = end,
                    TreeHash = head.TreeHash,
                    Signature = head.Signature,
                    Blocks = [.. Blocks(from, end)],
                    UserData = isLast ? member.SharedData(local) : new Dictionary<string, ReadOnlyMemory<byte>>(),
                };
            }
        }
    }

    private IEnumerable<ReadOnlyMemory<byte>> Blocks(ulong from, ulong end)
    {
        for (var i = from; i < end; i++)
            yield return local.TryGetBlock(i, out var block)
                ? block
                : throw new CorruptCoreException($"Core {Key} lacks block {i}.");
    }

    /// <summary>The head at a length that was signed already, at least as part of a longer one.</summary>
    private LogHead HeadAt(OwnBook book, ulong lengthBlocks)
    {
        if (!MerkleTree.TryReadRoots(local, lengthBlocks, out var roots))
            throw new CorruptCoreException($"Core {Key} lacks a root of length {lengthBlocks}.");
        var (fork, hash) = (Head.Fork, MerkleTree.TreeHash(roots));
        var signature = TreeSignature.Sign(book.Writer.KeyPair, Key, hash, lengthBlocks, fork);
        return new LogHead(fork, lengthBlocks, 0, hash, signature);
    }

    /// <summary>Whether a change led to another log than the one that is here.</summary>
    private bool IsAnother(AgreedCommit commit) =>
        commit.LengthBlocks <= Head.LengthBlocks
        && !FeedContinuity.IsPast(local, new LogHead(Head.Fork, commit.LengthBlocks, 0, commit.TreeHash, default));

    /// <summary>
    /// A member with less on its disk would sign another log. It stops at what our key is known to have signed.
    /// </summary>
    private void WarnOthers(AgreedCommit? newest)
    {
        var isKnown = Conflict is null && newest?.UserData.ContainsKey(FeedContinuity.AnotherHeadName) == true;
        if (isKnown || newest?.Conflict is not null)
            return;
        var head = newest is null
            ? LogHead.Empty
            : new LogHead(Head.Fork, newest.LengthBlocks, 0, newest.TreeHash, newest.Signature);
        var warning = Conflict is null
            ? new CoreCommit { Expected = head, UserData = FeedContinuity.Evidence(Head) }
            : new CoreCommit { Expected = head, Conflict = Conflict };
        member.Commits.TryAdd(Key, null, head, [AgreedCommit.Of(warning, (newest?.Number ?? 0) + 1)]);
    }

    public static string Explain(OwnBook book, ulong signedBlocks, ulong agreedBlocks) =>
        $"The database is an old copy: {signedBlocks} blocks of book {book.Name} were written, and it lacks some of "
        + $"them (it has {agreedBlocks}). Nothing of {book.Tenant} is written until the newest backup of the "
        + "database is restored. All other organizations go on.";

    /// <exception cref="IOException">The change is not one that a writer makes.</exception>
    private void EnsureGrows(CoreCommit commit)
    {
        var next = commit.Head ?? Head;
        commit.EnsureAllowed(Head);
        if (
            commit is not { AncestorBlocks: null, Cleared: null, ForgottenUserData.Count: 0 }
            || next.LengthBlocks - Head.LengthBlocks != (ulong)commit.Blocks.Count
        )
            throw new IOException($"Core {Key} is a book of this cluster: it grows by what its home writes alone.");
    }

    private static bool IsEvidence(CoreCommit commit) =>
        commit.Conflict is not null || commit.UserData.ContainsKey(FeedContinuity.AnotherHeadName);

    private static CoreCommit Numbered(CoreCommit commit, AgreedCommit last)
    {
        var stored = new byte[sizeof(long) + sizeof(ulong)];
        BinaryPrimitives.WriteInt64BigEndian(stored, last.Number);
        BinaryPrimitives.WriteUInt64BigEndian(stored.AsSpan(sizeof(long)), last.LengthBlocks);
        return commit with
        {
            UserData = new Dictionary<string, ReadOnlyMemory<byte>>(commit.UserData) { [LastName] = stored },
        };
    }

    private const ulong PartBlocks = 500;
}

/// <summary>The agreed changes of a book from a number on, and whether there may be more.</summary>
internal sealed record AskedChanges(long Number, (List<AgreedCommit> Commits, bool HasMore) Changes);
