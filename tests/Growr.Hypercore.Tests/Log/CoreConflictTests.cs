using System.Buffers;
using CsCheck;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Hypercore.Tests.Log;

public sealed class CoreConflictTests : IDisposable
{
    private readonly KeyPair _writer = TestCores.VectorWriter();

    public void Dispose() => _writer.Dispose();

    [Theory]
    [InlineData(5, 7, 0, 5)]
    [InlineData(7, 5, 0, 5)]
    [InlineData(8, 8, 6, 8)]
    [InlineData(1, 1, 0, 1)]
    [InlineData(13, 100, 12, 13)]
    public void Two_signed_logs_with_other_blocks_are_a_conflict(int ours, int theirs, int common, int at)
    {
        var core = TestCores.Written(_writer, ours);
        var conflict = Found(core, TestCores.WrittenElsewhere(_writer, theirs, common));
        Assert.Equal((0UL, (ulong)at), (conflict!.Fork, conflict.LengthBlocks));
        Assert.Null(conflict.Verify(core.Key, Manifest.ForWriter(_writer.PublicKey)));
    }

    [Theory]
    [InlineData(5, 7)]
    [InlineData(7, 5)]
    [InlineData(6, 6)]
    public void A_log_and_its_continuation_are_none(int ours, int theirs) =>
        Assert.Null(Found(TestCores.Written(_writer, ours), TestCores.Written(_writer, theirs)));

    [Fact]
    public void A_log_shown_at_a_length_where_both_agree_is_compared_at_its_end_too()
    {
        var core = TestCores.Written(_writer, 9);
        var other = TestCores.WrittenElsewhere(_writer, 8, commonBlocks: 4);
        Assert.True(SignedLog.TryRead(other, other.Head, 4, out var shown));
        Assert.Null(CoreConflict.Compare(core, 0, 4, shown!, out var conflict, out _));
        Assert.Equal(8UL, conflict!.LengthBlocks);
        Assert.Null(conflict.Verify(core.Key, Manifest.ForWriter(_writer.PublicKey)));
    }

    [Fact]
    public void Bytes_that_a_stranger_moves_between_siblings_are_no_conflict()
    {
        var core = TestCores.Written(_writer, 8);
        Assert.True(SignedLog.TryRead(core, core.Head, 4, out var honest));
        var (root, sibling) = (honest!.Roots.Single(), honest.Growth.Single());
        var moved = new SignedLog(
            [root with { SizeBytes = root.SizeBytes + 1 }],
            [sibling with { SizeBytes = sibling.SizeBytes - 1 }],
            honest.Signature);
        Assert.Null(CoreConflict.Compare(core, 0, 4, moved, out var conflict, out _));
        Assert.Null(conflict);

        var evidence = new ArrayBufferWriter<byte>();
        evidence.Write<byte>([1, 0, 4]);
        honest.Encode(evidence);
        moved.Encode(evidence);
        Assert.True(CoreConflict.TryDecode(evidence.WrittenSpan, out var forged));
        Assert.Equal(Violation.MalformedProof, forged!.Verify(core.Key, Manifest.ForWriter(_writer.PublicKey)));
    }

    [Fact]
    public void A_log_nobody_signed_proves_nothing()
    {
        var core = TestCores.Written(_writer, 5);
        using var stranger = TestCores.Writer("stranger");
        var other = TestCores.WrittenElsewhere(stranger, 7);
        Assert.True(SignedLog.TryRead(other, other.Head, 5, out var shown));
        Assert.Equal(Violation.WrongSignature, CoreConflict.Compare(core, 0, 5, shown!, out var conflict, out var end));
        Assert.Equal((null, 0UL), (conflict, end.LengthBlocks));
    }

    [Fact]
    public void A_log_signed_for_another_fork_proves_nothing()
    {
        var core = TestCores.Written(_writer, 5);
        var other = TestCores.WrittenElsewhere(_writer, 7);
        Assert.True(SignedLog.TryRead(other, other.Head, 5, out var shown));
        Assert.Null(CoreConflict.Compare(core, 1, 5, shown!, out var conflict, out _));
        Assert.Null(conflict);
    }

    [Fact]
    public void A_changed_node_or_a_surplus_one_breaks_the_evidence()
    {
        var core = TestCores.Written(_writer, 5);
        var other = TestCores.WrittenElsewhere(_writer, 7);
        Assert.True(SignedLog.TryRead(other, other.Head, 5, out var shown));
        var changed = shown!.Roots[0] with { SizeBytes = shown.Roots[0].SizeBytes + 1 };
        foreach (var bad in new[]
        {
            shown with { Roots = [changed, .. shown.Roots.Skip(1)] },
            shown with { Roots = [.. shown.Roots, shown.Roots[0]] },
            shown with { Roots = [] },
            shown with { Growth = [] },
            shown with { Growth = [.. shown.Growth, shown.Growth[0]] },
        })
        {
            Assert.NotNull(CoreConflict.Compare(core, 0, 5, bad, out var conflict, out _));
            Assert.Null(conflict);
        }
    }

    [Fact]
    public void Evidence_is_kept_as_bytes_and_verified_by_whoever_reads_it()
    {
        var core = TestCores.Written(_writer, 5);
        var conflict = Found(core, TestCores.WrittenElsewhere(_writer, 7))!;
        Assert.True(CoreConflict.TryDecode(conflict.Encode(), out var read));
        Assert.Equal(conflict.Encode(), read!.Encode());
        Assert.Null(read.Verify(core.Key, Manifest.ForWriter(_writer.PublicKey)));
        using var stranger = TestCores.Writer("stranger");
        Assert.NotNull(read.Verify(core.Key, Manifest.ForWriter(stranger.PublicKey)));
    }

    [Fact]
    public void Two_times_the_same_log_is_no_evidence()
    {
        var core = TestCores.Written(_writer, 5);
        Assert.True(SignedLog.TryRead(core, core.Head, 5, out var log));
        var bytes = Found(core, TestCores.WrittenElsewhere(_writer, 5))!.Encode();
        var half = new System.Buffers.ArrayBufferWriter<byte>();
        log!.Encode(half);
        byte[] twice = [.. bytes[..3], .. half.WrittenSpan, .. half.WrittenSpan];
        Assert.True(CoreConflict.TryDecode(twice, out var conflict));
        Assert.NotNull(conflict!.Verify(core.Key, Manifest.ForWriter(_writer.PublicKey)));
    }

    [Fact]
    public void Decoding_arbitrary_bytes_never_throws_and_believes_nothing()
    {
        var core = TestCores.Written(_writer, 5);
        var genuine = Found(core, TestCores.WrittenElsewhere(_writer, 7))!;
        var (bytes, held, shown) = (genuine.Encode(), genuine.Held.TreeHash, genuine.Shown.TreeHash);
        var manifest = Manifest.ForWriter(_writer.PublicKey);
        Gen.Byte.Array[0, 400].ForAll(input => { CoreConflict.TryDecode(input, out _); });
        Gen.Select(Gen.Int[0, bytes.Length - 1], Gen.Byte).ForAll(change =>
        {
            byte[] mutated = [.. bytes];
            mutated[change.Item1] ^= change.Item2;
            if (change.Item2 == 0 || !CoreConflict.TryDecode(mutated, out var conflict)) return;
            // What the signature does not cover may change, such as how a number is written; the logs may not.
            if (conflict!.Verify(core.Key, manifest) is not null) return;
            Assert.Equal((held, shown), (conflict.Held.TreeHash, conflict.Shown.TreeHash));
        });
    }

    [Fact]
    public void A_core_in_conflict_takes_no_commit_any_more()
    {
        var core = TestCores.Written(_writer, 5);
        var conflict = Found(core, TestCores.WrittenElsewhere(_writer, 7));
        Assert.Equal(CommitOutcome.Committed, core.Commit(new CoreCommit { Expected = core.Head, Conflict = conflict }));
        var append = Feed.PlanAppend(core, Manifest.ForWriter(_writer.PublicKey), _writer, [new byte[] { 1 }]);
        Assert.Equal(CommitOutcome.InConflict, core.Commit(append));
        Assert.Equal(5UL, core.Head.LengthBlocks);
        Assert.Same(conflict, core.Conflict);
    }

    private static CoreConflict? Found(ICoreReader core, ICoreReader other)
    {
        var at = Math.Min(core.Head.LengthBlocks, other.Head.LengthBlocks);
        Assert.True(SignedLog.TryRead(other, other.Head, at, out var shown));
        Assert.Null(CoreConflict.Compare(core, 0, at, shown!, out var conflict, out var end));
        Assert.True(end.IsSameAs(other.Head));
        return conflict;
    }
}
