using System.Net;
using System.Text.Json;
using NBitcoin;

namespace Growr.Benchmarks.Floors;

/// <summary>A Bitcoin node on loopback with invented blocks and an empty mempool.</summary>
internal sealed class PlayedChain : IAsyncDisposable
{
    private readonly HttpListener _listener = new();
    private readonly Task _serving;
    private volatile (string Hash, string Hex)[] _blocks = [($"{Network.RegTest.GenesisHash}", "")];

    public PlayedChain()
    {
        _listener.Prefixes.Add($"{Url}");
        _listener.Start();
        _serving = ServeAsync();
    }

    public Uri Url { get; } = new($"http://127.0.0.1:{FreePort.Find()}/");

    public int Height => _blocks.Length - 1;

    public static string NewAddress() => $"{new WitKeyId(RandomUtils.GetBytes(20)).GetAddress(Network.RegTest)}";

    /// <summary>The next block. Each transaction has one input and two outputs, and the last one pays an address.
    /// </summary>
    public (string Hash, string Hex) Make(int transactions, string paid)
    {
        var block = Network.RegTest.Consensus.ConsensusFactory.CreateBlock();
        block.Header.HashPrevBlock = uint256.Parse(_blocks[^1].Hash);
        block.Header.BlockTime = TimeProvider.System.GetUtcNow();
        while (block.Transactions.Count < transactions)
        {
            var (one, key) = (Network.RegTest.CreateTransaction(), (byte[])[2, .. RandomUtils.GetBytes(32)]);
            one.Inputs.Add(new OutPoint(RandomUtils.GetUInt256(), 0), null, new([new byte[71], key], true));
            while (one.Outputs.Count < 2)
                one.Outputs.Add(Money.Satoshis(9_000), new WitKeyId(RandomUtils.GetBytes(20)));
            block.Transactions.Add(one);
        }
        block.Transactions[^1].Outputs[0].ScriptPubKey = BitcoinAddress.Create(paid, Network.RegTest).ScriptPubKey;
        var root = MerkleNode.GetRoot(block.Transactions.Skip(1).Select(one => one.GetWitHash()).Prepend(uint256.Zero));
        var commitment = NBitcoin.Crypto.Hashes.DoubleSHA256((byte[])[.. root.Hash.ToBytes(), .. new byte[32]]);
        block.Transactions[0].Inputs[0] = TxIn.CreateCoinbase(Height + 1);
        block.Transactions[0].Outputs.Add(
            Money.Zero, Script.FromHex($"6a24aa21a9ed{Convert.ToHexString(commitment.ToBytes())}"));
        block.UpdateMerkleRoot();
        return ($"{block.GetHash()}", Convert.ToHexStringLower(block.ToBytes()));
    }

    public void Add((string Hash, string Hex) block) => _blocks = [.. _blocks, block];

    public ValueTask DisposeAsync()
    {
        _listener.Close();
        return new(_serving);
    }

    private async Task ServeAsync()
    {
        try
        {
            while (await _listener.GetContextAsync() is var call)
            {
                var asked = await JsonSerializer.DeserializeAsync<JsonElement>(call.Request.InputStream);
                var result = Answer(asked.GetProperty("method").GetString(), asked.GetProperty("params"), _blocks);
                call.Response.Close(JsonSerializer.SerializeToUtf8Bytes(new { result }), willBlock: false);
            }
        }
        catch (Exception closed) when (closed is ObjectDisposedException or HttpListenerException)
        {
            // That is how a listener reports its end.
        }
    }

    private static object Answer(string? method, JsonElement given, (string Hash, string Hex)[] all) => method switch
    {
        "getblockchaininfo" =>
            new { chain = "regtest", blocks = all.Length - 1, headers = all.Length - 1, bestblockhash = all[^1].Hash },
        _ when given.GetArrayLength() == 0 => Array.Empty<string>(),
        "getblockhash" => all[given[0].GetInt32()].Hash,
        "getblock" => all.Single(block => block.Hash == given[0].GetString()).Hex,
        "scantxoutset" => new { success = true },
        _ => Array.Empty<string>(),
    };
}
