using System.Collections.Immutable;
using System.Text.Json;
using CsCheck;
using Growr.Hypercore.Bee;

namespace Growr.Hypercore.Tests.Bee;

public sealed class BeeHintsTests
{
    private static readonly JsonElement Golden = JsonDocument.Parse(
        File.ReadAllBytes(Path.Combine(AppContext.BaseDirectory, "Golden", "bee-hints", "hints.json"))).RootElement;

    /// <summary>A shortcut of the original, which ours leaves out: a block whose key is the one wanted ends its look-up.</summary>
    private const string DeletedKey = "k11";

    [Fact]
    public void Questions_are_written_and_read_as_the_original_does()
    {
        foreach (var asked in Golden.GetProperty("questions").EnumerateArray())
        {
            Assert.Equal(asked.Text("question"), Vectors.Hex(QuestionOf(asked).Encode()));
            Assert.True(BeeHints.TryDecode(asked.Hex("question"), out var read));
            Assert.Equal(asked.Text("question"), Vectors.Hex(read.Encode()));
        }
    }

    [Fact]
    public void The_blocks_named_are_those_the_original_names()
    {
        var checks = 0;
        foreach (var asked in Golden.GetProperty("questions").EnumerateArray())
        {
            var expected = asked.GetProperty("answers").EnumerateArray().SelectMany(body => Blocks(Convert.FromHexString(body.GetString()!))).ToList();
            var question = QuestionOf(asked);
            var named = Named(Bee(), question);
            if (question.Key is null) Assert.Subset(expected.ToHashSet(), named.ToHashSet());     // the original reads one key further
            else if (asked.Text("key") == DeletedKey) Assert.Subset(named.ToHashSet(), expected.ToHashSet());
            else Assert.Equal(expected, named);
            checks++;
        }
        GoldenFile.Report("bee-hints", checks, atLeast: 15);
    }

    [Fact]
    public void What_is_named_is_enough_to_read()
    {
        foreach (var asked in Golden.GetProperty("questions").EnumerateArray())
        {
            var question = QuestionOf(asked);
            if ((question.Key?.Version ?? question.Range!.Version) != 92) continue;
            var (all, some) = (Bee(), Bee());
            some.Missing.UnionWith(Enumerable.Range(0, (int)some.LengthBlocks).Select(i => (ulong)i).Except(Named(all, question)));
            if (question.Key is { } key)
                Assert.Equal(BeeTree.At(all, 92).TryGet(key.Key.Span, out var there), BeeTree.At(some, 92).TryGet(key.Key.Span, out var here) && here.Seq == there.Seq);
            else
                Assert.Equal(BeeTree.At(all, 92).Range(question.Range!.Range).Select(entry => entry.Seq),
                    BeeTree.At(some, 92).Range(question.Range.Range).Select(entry => entry.Seq));
        }
    }

    [Fact]
    public void Advice_is_cut_where_a_block_is_not_held_and_at_the_limit()
    {
        var bee = Bee();
        bee.Missing.Add(63);
        Assert.Equal([91UL], Named(bee, new BeeHints { Key = new BeeKeyHint(92, "k45"u8.ToArray()) }));
        var large = new MemoryBlocks();
        large.Apply(new BeeWriter(large), batch =>
        {
            for (var i = 0; i < 3000; i++) batch.Put(BitConverter.GetBytes(i), "v"u8);
        });
        var answers = BeeHintAnswers.To(large, new BeeHints { Range = new BeeRangeHint(large.LengthBlocks, BeeRange.All) }).ToList();
        Assert.Equal(ProtocolLimits.BeeHintBlocksPerQuestionMax, answers.Sum(one => one.Blocks.Length));
        Assert.Equal(ProtocolLimits.BeeHintBlocksPerQuestionMax / ProtocolLimits.BeeHintBlocksMax, answers.Count);
        Assert.Equal(answers.SelectMany(one => one.Blocks).Distinct().Count(), answers.Sum(one => one.Blocks.Length));
    }

    [Fact]
    public void A_range_read_half_and_blocks_that_are_no_bee_are_not_answered()
    {
        Assert.Empty(Named(Bee(), new BeeHints { Range = new BeeRangeHint(92, BeeRange.All) { IsContinued = true } }));
        var rubbish = new MemoryBlocks();
        rubbish.Blocks.AddRange(Enumerable.Repeat(new ReadOnlyMemory<byte>([1, 2, 3]), 5));
        Assert.Equal([4UL], Named(rubbish, new BeeHints { Key = new BeeKeyHint(5, "k"u8.ToArray()) }));
    }

    [Fact]
    public void Advice_about_too_many_blocks_is_malformed()
    {
        var most = new BeeHints { Blocks = [.. Enumerable.Range(0, ProtocolLimits.BeeHintBlocksMax).Select(i => ulong.MaxValue - 1 - (ulong)i)] };
        Assert.Equal(most.Blocks, Blocks(most.Encode()));
        var more = most with { Blocks = most.Blocks.Add(7) };
        Assert.False(BeeHints.TryDecode(more.Encode(), out _));
    }

    [Fact]
    public void Arbitrary_bytes_never_throw() => Gen.Byte.Array[0, 200].ForAll(bytes => { BeeHints.TryDecode(bytes, out _); }, count: 20_000);

    [Fact]
    public void Changed_questions_never_throw_and_are_answered_within_the_limit()
    {
        var questions = Golden.GetProperty("questions").EnumerateArray().Select(asked => asked.Hex("question")).ToArray();
        var bee = Bee();
        Gen.Select(Gen.Int[0, questions.Length - 1], Gen.Int[0, 99], Gen.Byte).ForAll((which, at, value) =>
        {
            var body = questions[which].ToArray();
            body[at % body.Length] = value;
            if (BeeHints.TryDecode(body, out var question)) Assert.True(Named(bee, question).Count <= (int)bee.LengthBlocks);
        }, count: 5_000);
    }

    private static List<ulong> Named(IBeeBlocks held, BeeHints question) => [.. BeeHintAnswers.To(held, question).SelectMany(answer => answer.Blocks)];

    private static ImmutableArray<ulong> Blocks(byte[] body)
    {
        Assert.True(BeeHints.TryDecode(body, out var hints));
        return hints.Blocks;
    }

    private static MemoryBlocks Bee()
    {
        var bee = new MemoryBlocks();
        bee.Blocks.AddRange(Golden.GetProperty("blocks").EnumerateArray().Select(block => new ReadOnlyMemory<byte>(Convert.FromHexString(block.GetString()!))));
        return bee;
    }

    private static BeeHints QuestionOf(JsonElement asked)
    {
        var version = asked.GetProperty("version").GetUInt64();
        if (asked.TryGetProperty("key", out var key)) return new BeeHints { Key = new BeeKeyHint(version, Utf8(key.GetString()!)) };
        var range = asked.GetProperty("range");
        return new BeeHints
        {
            Range = new BeeRangeHint(version, new BeeRange
            {
                Gte = Bound("gte"), Gt = Bound("gt"), Lte = Bound("lte"), Lt = Bound("lt"), IsReverse = range.GetProperty("reverse").GetBoolean(),
                LimitEntries = range.GetProperty("limit").GetUInt64() is var limit and > 0 ? limit : null,
            }),
        };

        ReadOnlyMemory<byte>? Bound(string name) => range.TryGetProperty(name, out var bound) ? (ReadOnlyMemory<byte>?)Utf8(bound.GetString()!) : null;
    }

    private static byte[] Utf8(string text) => System.Text.Encoding.UTF8.GetBytes(text);
}
