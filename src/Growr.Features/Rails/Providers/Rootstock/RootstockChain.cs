using System.Numerics;
using System.Text.Json;
using Growr.Actors.Investing;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Providers.Rootstock;

/// <summary>
/// The chain, for all organizations of the process. Whatever belongs to a block is asked for by the block's hash or
/// compared with it, so that two forks never mix.
/// </summary>
internal sealed class RootstockChain(RootstockSettings settings, TimeProvider clock) : IDisposable
{
    private const string Decimals = "0x313ce567", BalanceOf = "0x70a08231";

    // Blocks come about twice a minute.
    private static readonly TimeSpan TipAgeMax = TimeSpan.FromMinutes(30);

    private readonly RootstockRpc _rpc = new(settings);
    private readonly ChainBlock?[] _recent = new ChainBlock?[32];
    private readonly SemaphoreSlim _reading = new(1);
    private readonly List<DollarToken> _tokens = settings.WatchedTokens();
    private readonly Dictionary<long, Task<BlockHead>> _heads = [];
    private Task<BlockHead>? _tip;
    private long _tipAskedAt;

    public static RailTroubleException Behind() =>
        new("The Rootstock node is behind the chain. If this lasts, tell the operator.");

    /// <summary>The newest block, of a chain node that is on the right chain and up to date.</summary>
    /// <remarks>Hosted chain nodes limit requests, so callers share each answer for a while, also a failure.</remarks>
    public Task<BlockHead> TipAsync(CancellationToken stop)
    {
        lock (_heads)
        {
            if (_tip is null || clock.GetElapsedTime(_tipAskedAt) >= settings.TipKeptFor)
            {
                _heads.Clear();
                // After an outage, another chain node may answer at the same address.
                _tip = ReadTipAsync(isChecked: _tip is { IsCompletedSuccessfully: true }, CancellationToken.None);
                _tipAskedAt = clock.GetTimestamp();
            }
            return _tip.WaitAsync(stop);
        }
    }

    /// <summary>Like <see cref="HeadAsync"/>, but the answer may be as old as the tip.</summary>
    public Task<BlockHead> SharedHeadAsync(long height, CancellationToken stop)
    {
        lock (_heads)
        {
            if (!_heads.TryGetValue(height, out var head))
                _heads[height] = head = HeadAsync(height, CancellationToken.None);
            return head.WaitAsync(stop);
        }
    }

    /// <summary>Tries each method without which the chain cannot be read.</summary>
    public async Task TryMethodsAsync(string address, CancellationToken stop)
    {
        var tip = await TipAsync(stop);
        (string, object[])[] calls =
        [
            ("eth_getBlockByHash", [tip.Hash, true]), ("eth_getTransactionReceipt", [tip.Hash]),
            ("eth_getBalance", [address, "latest"]), ("eth_getTransactionCount", [address, "latest"]),
        ];
        foreach (var (method, arguments) in calls)
            if (!await _rpc.AskAsync(method, arguments, _ => true, () => false, stop))
                throw new RailTroubleException($"The chain node refuses {method}. Ask the operator to allow it.");
    }

    public async Task<BlockHead> HeadAsync(long height, CancellationToken stop) =>
        await _rpc.AskAsync("eth_getBlockByNumber", [$"0x{height:x}", false], ChainJson.Head, stop) is var head
        && head.Height == height ? head : throw RootstockRpc.Inconsistent();

    public async Task<ChainBlock> BlockAsync(BlockHead head, CancellationToken stop)
    {
        await _reading.WaitAsync(stop);
        try
        {
            var slot = head.Height % _recent.Length;
            return _recent[slot] is { } known && known.Head == head
                ? known
                : _recent[slot] = await ReadAsync(head, stop);
        }
        finally { _reading.Release(); }
    }

    public Task<ChainReceipt> ReceiptAsync(BlockHead head, ChainTransaction of, CancellationToken stop) =>
        _rpc.AskAsync("eth_getTransactionReceipt", [of.Hash],
            receipt => ChainJson.Receipt(PartOf(head, receipt), of, _tokens), stop);

    public async Task<AddressState> StateAsync(string address, long height, CancellationToken stop) => new(
        await BalanceAsync(TokenAmount.RootstockBitcoin, address, height, stop),
        await _rpc.AskAsync("eth_getTransactionCount", [address, $"0x{height:x}"], ChainJson.Number, stop));

    /// <summary>Whether an address has RBTC or a known token, or has ever sent anything.</summary>
    public async Task<bool> IsUsedAsync(string address, long height, CancellationToken stop)
    {
        foreach (var token in settings.Tokens)
            if (await BalanceAsync(token.Name, address, height, stop) > 0)
                return true;
        return await StateAsync(address, height, stop) != default;
    }

    /// <summary>The units of RBTC, or of one of the operator's tokens.</summary>
    public Task<BigInteger> BalanceAsync(string token, string address, long height, CancellationToken stop)
    {
        if (token == TokenAmount.RootstockBitcoin)
            return _rpc.AskAsync("eth_getBalance", [address, $"0x{height:x}"], ChainJson.Number, stop);
        var to = settings.Tokens.Single(one => one.Name == token).Contract;
        var data = BalanceOf + address[2..].PadLeft(64, '0');
        return _rpc.AskAsync("eth_call", [new { to, data }, $"0x{height:x}"], ChainJson.Number, stop);
    }

    public void Dispose()
    {
        _rpc.Dispose();
        _reading.Dispose();
    }

    private async Task<BlockHead> ReadTipAsync(bool isChecked, CancellationToken stop)
    {
        if (!isChecked && await _rpc.AskAsync("eth_chainId", [], ChainJson.Number, stop) is var chain
            && chain != settings.Chain)
            throw new RailTroubleException(
                $"The Rootstock node is on chain {chain}, not on chain {settings.Chain}. Tell the operator.");
        var tip = await _rpc.AskAsync("eth_getBlockByNumber", ["latest", false], ChainJson.Head, stop);
        // A local chain makes blocks only on demand.
        if (settings.Chain != RootstockAddress.LocalChain && clock.GetUtcNow() - tip.At > TipAgeMax)
            throw Behind();
        foreach (var token in isChecked ? [] : settings.Tokens)
            if (token.Digits != await _rpc.AskAsync(
                "eth_call", [new { to = token.Contract, data = Decimals }, "latest"], ChainJson.Number, stop))
                throw new RailTroubleException(
                    $"The contract of {token.Name} does not have {token.Digits} decimals. Tell the operator.");
        return tip;
    }

    private async Task<ChainBlock> ReadAsync(BlockHead head, CancellationToken stop)
    {
        var (transactions, hasLogs) = await _rpc.AskAsync("eth_getBlockByHash", [head.Hash, true], block => (
            PartOf(head, block, "hash").GetProperty("transactions").EnumerateArray().Select(ChainJson.Transaction)
                .ToList(),
            _tokens.Any(token => ChainJson.MayHaveLogOf(block, token.Contract))), stop);
        var logs = hasLogs ? await LogsAsync(head, stop) : [];
        // Public nodes refuse to give logs, and RSKj answers with none for a block that it does not have.
        // A missing receipt cannot be mistaken.
        foreach (var one in hasLogs && logs is [] ? transactions : [])
            foreach (var (_, transfer) in (await ReceiptAsync(head, one, stop)).Moved)
                logs.Add((one.Hash, transfer));
        return new(head, transactions,
            logs.Where(log => log.Transfer is not null).ToLookup(log => log.Transaction, log => log.Transfer!));
    }

    // The filter names no address of ours, so it costs the same for any number of them.
    private Task<List<(string Transaction, Transfer? Transfer)>> LogsAsync(BlockHead head, CancellationToken stop) =>
        _rpc.AskAsync("eth_getLogs",
            [new { blockHash = head.Hash, address = _tokens.Select(token => token.Contract) }],
            logs => logs.EnumerateArray().Select(log =>
                (ChainJson.Hash(PartOf(head, log), "transactionHash"), ChainJson.TransferIn(log, _tokens)))
                .ToList(), () => [], stop);

    private static JsonElement PartOf(BlockHead head, JsonElement part, string field = "blockHash") =>
        ChainJson.Hash(part, field) == head.Hash ? part : throw RootstockRpc.Inconsistent();
}
