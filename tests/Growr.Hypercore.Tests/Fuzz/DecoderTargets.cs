using Growr.Hypercore.Bee;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.DhtRpc;
using Growr.Hypercore.Encoding;
using Growr.Hypercore.Log;
using Growr.Hypercore.Replication;
using Growr.Hypercore.Replication.Messages;
using Growr.Hypercore.Rpc;
using Growr.Hypercore.Tests.DhtRpc;
using Growr.Hypercore.Tests.Rpc;

namespace Growr.Hypercore.Tests.Fuzz;

/// <summary>Every decoder of the library, with inputs from the golden files to change.</summary>
internal static class DecoderTargets
{
    private static readonly byte[][] BeeBlocks =
    [
        .. new Vectors("hyperbee.json").Root.GetProperty("scenarios").EnumerateArray()
            .SelectMany(scenario => scenario.GetProperty("blocks").EnumerateArray().Take(60)).Select(block => block.Hex("hex")),
    ];

    private static readonly byte[][] Manifests =
        [.. new Vectors("manifests.json").Root.GetProperty("manifests").EnumerateArray().Select(manifest => manifest.Hex("hex"))];

    public static IReadOnlyList<FuzzTarget> All { get; } =
    [
        new("uint", input => { var rest = input.Span; return CompactUInt.TryRead(ref rest, out _); }, Typed("uint")),
        new("int", input => { var rest = input.Span; return CompactInt.TryRead(ref rest, out _); }, Typed("int")),
        new("buffer", input => { var rest = input.Span; return CompactBuffer.TryRead(ref rest, 4096, out _); }, Typed("buffer")),
        new("string", input => { var rest = input.Span; return CompactBuffer.TryReadString(ref rest, 4096, out _); },
            Typed("string")) { BytesMax = 4096, BytesPerByteMax = 16 },
        new("words", input => { var rest = input.Span; return CompactArray.TryReadUInt32s(ref rest, ProtocolLimits.BitfieldWordsMax, out _); },
            Typed("uint32array")),
        new("handshake", input => HandshakeMessage.TryDecode(input.Span, out _), Messages("handshake")),
        new("sync", input => SyncMessage.TryDecode(input.Span, out _), Messages("sync")),
        new("request", input => RequestMessage.TryDecode(input.Span, out _), Messages("request")),
        new("cancel", input => CancelMessage.TryDecode(input.Span, out _), Messages("cancel")),
        new("data", input => DataMessage.TryDecode(input.Span, out _), [.. Messages("data"), .. ProofFuzz.Answers]),
        new("data, a block alone", input => BlockAnswer.TryDecode(input.Span, _siblings ??= new TreeNode[ProtocolLimits.ProofNodesMax], out _), BlocksAlone()),
        new("noData", input => NoDataMessage.TryDecode(input.Span, out _), Messages("noData")),
        new("want", input => WantMessage.TryDecode(input.Span, out _), [.. Messages("want"), .. Messages("unwant")]),
        new("bitfield", input => BitfieldMessage.TryDecode(input.Span, out _), Messages("bitfield")),
        new("range", input => RangeMessage.TryDecode(input.Span, out _), Messages("range")),
        new("extension", input => ExtensionMessage.TryDecode(input.Span, out _), Messages("extension")) { BytesMax = 4096, BytesPerByteMax = 16 },
        new("call", input => CallMessages.TryReadRequest(input.Span, out _, out _, out _), CallVectorTests.Bodies(0))
        {
            BytesMax = 4096, BytesPerByteMax = 16,
        },
        new("answer to a call", input => CallMessages.ReadAnswer(input.Span) is not null, CallVectorTests.Bodies(1))
        {
            BytesMax = 4096, BytesPerByteMax = 16,
        },
        new("manifest", input => Manifest.TryDecode(input.Span, out _), Manifests),
        new("tree nodes", input => { var rest = input.Span; return TreeNodeCodec.TryRead(ref rest, ProtocolLimits.ProofNodesMax, out _); }, Nodes()),
        new("signatures of version 0", input => MultiSignature.TryDecode(input.Span, 0, out _), [Container(0, false), Container(0, true)]),
        new("signatures", input => MultiSignature.TryDecode(input.Span, 1, out _), [Container(1, false), Container(1, true)]),
        new("conflict", input => CoreConflict.TryDecode(input.Span, out _), [Conflict()]),
        new("cleared regions", input => ClearedRegions.TryDecode(input.Span, out _), [[1, 0, 0], [1, 2, 1, 7, 3], [1, 0, 3, 0, 1, 5, 9, 1, 1]]) { BytesPerByteMax = 64 },
        new("bee header", input => BeeHeader.TryDecode(input, out _), [.. BeeBlocks.Where(block => BeeHeader.TryDecode(block, out _))]),
        new("bee block", IsBeeBlock,
            [.. BeeBlocks.Where(IsBeeBlock)]) { BytesPerByteMax = 64 },
        new("bee level", input => BeeLevel.TryDecode(input.Span, out _), [[], [0x0a, 1, 1], [0x0a, 2, 3, 7, 0x12, 6, 2, 0, 4, 1, 9, 0]]),
        new("bee hints", input => BeeHints.TryDecode(input.Span, out _), BeeQuestions()) { BytesPerByteMax = 64 },
        new("core key", input => CoreKey.TryParse(System.Text.Encoding.Latin1.GetString(input.Span), out _), CoreKeys()) { BytesPerByteMax = 16 },
        new("proof", ProofFuzz.Verify, ProofFuzz.Answers) { BytesMax = 64 * 1024, BytesPerByteMax = 100 },
        new("prover", ProofFuzz.Prove, ProofFuzz.Requests) { BytesMax = 16 * 1024 },
        new("rpc request", input => RpcRequestMessage.TryDecode(input.Span, out _), [.. RecordedNetwork.All.Where(packet => packet.IsRequest).Select(packet => packet.Bytes)]),
        new("rpc reply", input => RpcReplyMessage.TryDecode(input.Span, out _), [.. RecordedNetwork.All.Where(packet => !packet.IsRequest).Select(packet => packet.Bytes)]),
        new("mux frame", MuxFuzz.Walk, MuxFuzz.Frames),
        new("mux session", MuxFuzz.Hear, MuxFuzz.Openings) { BytesMax = 16 * 1024, BytesPerByteMax = 300 },
        new("secret stream", StreamFuzz.Hear, StreamFuzz.Streams) { BytesMax = 32 * 1024 },
        new("noise as initiator", StreamFuzz.HearAsInitiator, StreamFuzz.Answers) { BytesMax = 16 * 1024 },
        new("noise as responder", StreamFuzz.HearAsResponder, StreamFuzz.Calls) { BytesMax = 16 * 1024 },
        new("noise as responder that answered", StreamFuzz.HearAsResponderThatAnswered, StreamFuzz.Ends) { BytesMax = 16 * 1024 },
        .. DhtFuzz.Targets,
    ];

    [ThreadStatic]
    private static TreeNode[]? _siblings;

    private static byte[][] BlocksAlone() =>
        [.. Messages("data").Concat(ProofFuzz.Answers).Where(answer => BlockAnswer.TryDecode(answer, new TreeNode[ProtocolLimits.ProofNodesMax], out _))];

    private static bool IsBeeBlock(ReadOnlyMemory<byte> input) => BeeBlock.TryDecode(input, out var block) && block.TryFindKey(0, out _);

    private static bool IsBeeBlock(byte[] input) => IsBeeBlock(input.AsMemory());

    private static byte[][] Messages(string type) =>
    [
        .. new Vectors("messages.json").Root.GetProperty("messages").EnumerateArray()
            .Where(message => message.Text("type") == type).Select(message => message.Hex("hex")),
    ];

    private static byte[][] Typed(string type) =>
    [
        .. new Vectors("compact-encoding.json").Root.GetProperty("values").EnumerateArray()
            .Where(value => value.Text("type") == type).Select(value => value.Hex("hex")),
    ];

    private static byte[][] Nodes()
    {
        var node = new Vectors("trees.json").Root.GetProperty("nodes")[0];
        byte[] one = [node.GetProperty("index").GetByte(), node.GetProperty("size").GetByte(), .. node.Hex("hash")];
        return [[0], [1, .. one], [3, .. one, .. one, .. one]];
    }

    private static byte[] Conflict()
    {
        var (one, other) = (TestCores.Written(TestCores.VectorWriter(), 5), TestCores.Written(TestCores.VectorWriter(), 0));
        ReadOnlyMemory<byte>[] blocks = [new byte[3], new byte[4]];
        other.Commit(Feed.PlanAppend(other, Manifest.ForWriter(TestCores.VectorWriter().PublicKey), TestCores.VectorWriter(), blocks));
        Assert.True(SignedLog.TryRead(other, other.Head, 2, out var shown));
        Assert.Null(CoreConflict.Compare(one, 0, 2, shown!, out var conflict, out _));
        return conflict!.Encode();
    }

    private static byte[] Container(ulong version, bool isPatched)
    {
        var node = new TreeNode(4, 7, MerkleTree.EmptyHash);
        var plain = new SignerSignature(0, new byte[KeyPair.SignatureBytes], 0, []);
        return MultiSignature.Assemble(version, isPatched ? [plain, plain with { Signer = 1, PatchBlocks = 2, PatchNodes = [node] }] : [plain, plain]);
    }

    private static byte[][] CoreKeys()
    {
        var key = new CoreKey(new byte[Bytes32.Size]);
        return [System.Text.Encoding.ASCII.GetBytes(key.ToHex()), System.Text.Encoding.ASCII.GetBytes(key.ToString())];
    }

    private static byte[][] BeeQuestions() =>
    [
        new BeeHints { Key = new BeeKeyHint(92, "k45"u8.ToArray()) }.Encode(),
        new BeeHints { Range = new BeeRangeHint(92, new BeeRange { Gte = "k10"u8.ToArray(), Lt = "k20"u8.ToArray(), LimitEntries = 4 }) }.Encode(),
        new BeeHints { Blocks = [91, 63, 21, 300, 7] }.Encode(),
    ];
}
