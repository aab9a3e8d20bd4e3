using System.Text.Json;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Rails.Providers.Bitcoin;

/// <summary>
/// The chain as the operator's Bitcoin node has it, shared by all organizations of a process. It keeps the last parsed
/// blocks and nothing that must survive a restart. Thread-safe. Its methods throw <see cref="ChainException"/>.
/// </summary>
internal sealed class BitcoinChain(BitcoinRpc rpc, BitcoinNetwork network, TimeProvider clock, ILogger log)
    : IDisposable
{
    private readonly OrderedDictionary<string, Task<ChainBlock>> _blocks = [];

    public BitcoinRpc Rpc => rpc;
    public BitcoinNetwork Network => network;
    public Mempool Mempool { get; } = new(rpc, network, log);
    public CoinScan Scan { get; } = new(rpc, network, log);

    /// <summary>The last block, if the Bitcoin node is on our network and has caught up.</summary>
    public async Task<BlockMark> TipAsync(CancellationToken stop)
    {
        var info = await rpc.AskAsync("getblockchaininfo", [], stop);
        var tip = new BlockMark(info.Whole("blocks"), RpcJson.Hash(info.TextOf("bestblockhash")));
        var (name, isMain) = (info.TextOf("chain"), network == BitcoinNetwork.Main);
        // Other coins call their network "main", too.
        if (!$"{network}".Equals(name == "testnet4" ? "test" : name, StringComparison.OrdinalIgnoreCase)
            || (isMain && await HashAtAsync(0, stop) != MainGenesis))
            throw new ChainException(ChainFault.OtherNetwork);
        // A node that has lost its peers does not know that it is behind.
        var isStale = isMain && AgeSeconds(info, clock.GetUtcNow()) > TipAgeSecondsMax;
        var isSyncing = info.Field("initialblockdownload").ValueKind == JsonValueKind.True
            || info.Whole("headers") - tip.Height > HeadersAheadMax;
        return isStale || isSyncing ? throw new ChainException(ChainFault.Behind) : tip;
    }

    /// <summary>Calls each method without arguments, which changes nothing.</summary>
    /// <returns>The first that is forbidden, or that is needed and unknown; null if there is none.</returns>
    public async Task<string?> RefusedMethodAsync(CancellationToken stop)
    {
        foreach (var method in NeededMethods.Concat(OptionalMethods))
            try
            {
                if ((await rpc.CallAsync(method, [], stop)).Error == RpcAnswer.NoSuchMethod
                    && NeededMethods.Contains(method))
                    return method;
            }
            catch (ChainException failed) when (failed.Fault == ChainFault.Unauthorized)
            {
                return method;
            }
        return null;
    }

    public async Task<string> HashAtAsync(int height, CancellationToken stop) =>
        RpcJson.Hash((await rpc.CallAsync("getblockhash", [height], stop)).Text);

    public async Task<BlockMark> MarkAsync(int height, CancellationToken stop) =>
        new(height, await HashAtAsync(height, stop));

    public async Task<DateTimeOffset> TimeOfAsync(BlockMark block, CancellationToken stop) =>
        uint.TryParse((await rpc.AskAsync("getblockheader", [block.Hash], stop)).TextOf("time"), null, out var seconds)
            ? DateTimeOffset.FromUnixTimeSeconds(seconds)
            : throw new ChainException(ChainFault.Unreadable);

    /// <summary>A height whose block was mined before an instant, also if clocks are somewhat wrong.</summary>
    public async Task<int> HeightBeforeAsync(DateTimeOffset at, BlockMark tip, CancellationToken stop)
    {
        var (low, high) = (0, tip.Height - ChainRecords.ConfirmationsMax);
        while (low < high)
        {
            var middle = low + ((high - low + 1) / 2);
            var header = await rpc.AskAsync("getblockheader", [await HashAtAsync(middle, stop)], stop);
            (low, high) = AgeSeconds(header, at) > MarginSeconds ? (middle, high) : (low, middle - 1);
        }
        return low;
    }

    /// <summary>The height from which the Bitcoin node has all blocks.</summary>
    public async Task<int> OldestHeightAsync(CancellationToken stop)
    {
        var info = await rpc.AskAsync("getblockchaininfo", [], stop);
        return info.Field("pruned").ValueKind == JsonValueKind.True ? info.Whole("pruneheight") : 0;
    }

    /// <summary>Whether the Bitcoin node has rejected a block or its ancestor, and does not just lack it.</summary>
    public async Task<bool> HasRejectedAsync(BlockMark block, CancellationToken stop) =>
        (await rpc.CallAsync("getchaintips", [], stop)).Result.Objects()
        .Any(tip => tip.TextOf("status") == "invalid" && tip.TextOf("hash") == block.Hash);

    public async Task<ChainBlock> BlockAsync(string hash, CancellationToken stop)
    {
        Task<ChainBlock>? reading;
        lock (_blocks)
        {
            if (!_blocks.TryGetValue(hash, out reading) || reading.IsFaulted)
                _blocks[hash] = reading = Task.Run(() => FetchAsync(hash), CancellationToken.None);
            if (_blocks.Count > BlocksKeptMax) _blocks.RemoveAt(0);
        }
        return await reading.WaitAsync(stop);
    }

    /// <summary>A transaction that waits, is in the node's index, or is in the given block; otherwise null.</summary>
    public async Task<ChainTransaction?> FindAsync(string id, string? block, CancellationToken stop)
    {
        var answer = await rpc.CallAsync("getrawtransaction", block is null ? [id, false] : [id, false, block], stop);
        return ChainTransaction.Parse(answer.Text, network) is { } found && found.Id == id ? found : null;
    }

    /// <summary>Whether a coin is confirmed, mature, and spent neither in a block nor in the mempool.</summary>
    public async Task<bool> CanSpendAsync(string coin, CancellationToken stop)
    {
        var (id, number) = ChainTransaction.Split(coin);
        var found = await rpc.AskAsync("gettxout", [id, number, true], stop);
        return found.ValueKind == JsonValueKind.Object && found.Whole("confirmations")
            >= (found.Field("coinbase").ValueKind == JsonValueKind.True ? CoinbaseMaturityBlocks : 1);
    }

    /// <summary>The sum of those coins that are spent neither in a block nor in the mempool.</summary>
    public async Task<long> UnspentSatAsync(IEnumerable<string> coins, CancellationToken stop)
    {
        var sat = 0L;
        foreach (var some in coins.Select(ChainTransaction.Split).Chunk(ChainRecords.KeysAtOnceMax))
        {
            var calls = some.Select(one => (object[])[one.Id, one.Number, true]);
            sat += (await rpc.CallEachAsync("gettxout", calls, stop)).Sum(answer =>
                answer.Result.ValueKind == JsonValueKind.Null
                    ? 0
                    : answer.Result.Sat("value") ?? throw new ChainException(ChainFault.Unreadable));
        }
        return sat;
    }

    /// <summary>The inputs, with those addresses filled in that they do not show and the node can tell.</summary>
    /// <param name="spender">Whose inputs.</param>
    /// <param name="block">Where it is; null while it waits.</param>
    /// <param name="stop">Ends the waiting.</param>
    /// <returns>A script that was found and has no address gives an empty one.</returns>
    public async Task<List<ChainInput>> InputsAsync(ChainTransaction spender, string? block, CancellationToken stop)
    {
        var inputs = spender.Inputs.ToList();
        if (inputs.All(input => input.Address is not null)) return inputs;
        // Since version 25, Bitcoin Core reports the spent outputs of a mined transaction without an index.
        var mined = block is null ? null : await rpc.CallAsync("getrawtransaction", [spender.Id, 2, block], stop);
        var told = mined?.Result.Field("vin").Objects().ToList() ?? [];
        foreach (var (at, input) in spender.Inputs.Index().Where(one => one.Item.Address is null))
        {
            var (id, number) = ChainTransaction.Split(input.Coin);
            var spent = block is null
                ? await rpc.AskAsync("gettxout", [id, number, false], stop)
                : told.ElementAtOrDefault(at).Field("prevout");
            if (spent.Field("scriptPubKey").TextOf("hex") is { } script)
                inputs[at] = input with { Address = network.AddressIn(script) ?? "" };
            else if ((await FindAsync(id, null, stop))?.Outputs.ElementAtOrDefault((int)number) is { } output)
                inputs[at] = input with { Address = output.Address ?? "" };
        }
        return inputs;
    }

    /// <summary>The sat/vB for confirmation within an hour; null if the node has no sane estimate.</summary>
    public async Task<int?> FeeRateAsync(CancellationToken stop) =>
        (await rpc.CallAsync("estimatesmartfee", [6], stop)).Result.Sat("feerate")
            is > 0 and <= EstimateMax * 1000 and var perKilobyte
            ? (int)((perKilobyte + 999) / 1000)
            : null;

    /// <summary>May be repeated. A refusal does not mean that the transaction cannot be mined.</summary>
    /// <returns>Null if the node has it; otherwise a code for the reason.</returns>
    public async Task<string?> BroadcastAsync(string hex, CancellationToken stop) =>
        (await rpc.CallAsync("sendrawtransaction", [hex], stop)).Error switch
        {
            null or RpcAnswer.AlreadyMined => null,
            -25 => "INPUTS_SPENT",
            -26 => "NOT_RELAYED",
            var code => $"RPC{code}",
        };

    public void Dispose() => rpc.Dispose();

    // Several organizations wait for it, so none of them can cancel it.
    private async Task<ChainBlock> FetchAsync(string hash)
    {
        var answer = await rpc.CallAsync("getblock", [hash, 0], CancellationToken.None);
        return answer.Text is { } hex
            ? ChainBlock.Parse(hash, hex, network)
            : throw new ChainException(answer.Error == RpcAnswer.Other ? ChainFault.Pruned : ChainFault.Unreadable);
    }

    // The median time of the last eleven blocks never goes back.
    private static long AgeSeconds(JsonElement block, DateTimeOffset at) =>
        uint.TryParse(block.TextOf("mediantime"), provider: null, out var seconds)
            ? at.ToUnixTimeSeconds() - seconds
            : throw new ChainException(ChainFault.Unreadable);

    private static readonly string[] NeededMethods =
    [
        "getblockhash", "getblockheader", "getblock", "getrawtransaction", "getmempoolentry", "gettxout",
        "sendrawtransaction",
    ];

    private static readonly string[] OptionalMethods =
        ["getchaintips", "getrawmempool", "scantxoutset", "estimatesmartfee"];

    public const int CoinbaseMaturityBlocks = 100;

    // A full block takes about 8 MB when it is parsed.
    public const int BlocksKeptMax = 12;

    private const int EstimateMax = 300;
    private const int HeadersAheadMax = 6;

    // The median time of the last blocks is about an hour old anyway.
    private const int MarginSeconds = 3 * 3600;
    private const int TipAgeSecondsMax = 6 * 3600;
    private const string MainGenesis = "000000000019d6689c085ae165831e934ff763ae46a2a6c172b3f1b60a8ce26f";
}
