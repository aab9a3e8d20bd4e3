using System.Diagnostics;
using System.Text.Json;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Rails.Providers.Bitcoin;

/// <summary>
/// Reads each waiting transaction once for the whole process, beside the polls: blocks never wait long for it. Nothing
/// counts from here, so a transaction that is missed is only shown later, with its block. Thread-safe.
/// </summary>
internal sealed class Mempool(BitcoinRpc rpc, BitcoinNetwork network, ILogger log)
{
    private readonly Lock _gate = new();
    private readonly Queue<WaitingTransaction> _recent = [];
    private HashSet<string> _listed = [];
    private List<string> _unread = [];
    private Task _reading = Task.CompletedTask;
    private long _count, _addresses, _restsUntil;
    private ChainFault? _fault;

    /// <summary>What was read after the transaction with this number, oldest first.</summary>
    public async Task<List<WaitingTransaction>> AfterAsync(long number, CancellationToken stop)
    {
        Task? begun = null;
        lock (_gate)
            if (_reading.IsCompleted && Stopwatch.GetTimestamp() >= _restsUntil)
                _reading = begun = Task.Run(ReadAsync, CancellationToken.None);
        if (begun is not null) await await Task.WhenAny(begun, Task.Delay(Patience, stop));
        lock (_gate) return number == _count ? [] : [.. _recent.Where(one => one.Number > number)];
    }

    /// <summary>Those of the transactions that the Bitcoin node does not hold now.</summary>
    public async Task<List<string>> LacksAsync(IEnumerable<string> ids, CancellationToken stop)
    {
        var lacking = new List<string>();
        foreach (var batch in ids.Chunk(BatchMax))
        {
            var answers = await rpc.CallEachAsync("getmempoolentry", batch.Select(id => (object[])[id]), stop);
            lacking.AddRange(batch.Where((_, at) => answers[at].Error is RpcAnswer.NotFound or RpcAnswer.Other));
        }
        return lacking;
    }

    /// <summary>Whether a waiting transaction spends one of these coins, even one that was not read.</summary>
    public async Task<bool> SpendsAnyAsync(IEnumerable<string> coins, CancellationToken stop)
    {
        foreach (var batch in coins.Select(ChainTransaction.Split).Chunk(BatchMax))
        {
            var (mined, now) = (await AskAsync(withMempool: false), await AskAsync(withMempool: true));
            if (mined.Concat(now).Any(one => one.Error is not null)) throw new ChainException(ChainFault.Unreadable);
            if (now.Where((one, at) => one.Result.ValueKind == JsonValueKind.Null
                && mined[at].Result.ValueKind == JsonValueKind.Object).Any())
                return true;

            Task<RpcAnswer[]> AskAsync(bool withMempool) =>
                rpc.CallEachAsync("gettxout", batch.Select(one => (object[])[one.Id, one.Number, withMempool]), stop);
        }
        return false;
    }

    private async Task ReadAsync()
    {
        try
        {
            List(await rpc.AskAsync("getrawmempool", [], CancellationToken.None));
            var due = _unread.Take(ReadAtOnceMax).ToList();
            // Taken first, so that a batch that always fails does not hold up the others.
            _unread.RemoveRange(0, due.Count);
            foreach (var batch in due.Chunk(BatchMax))
            {
                var calls = batch.Select(id => (object[])[id, false]);
                foreach (var answer in await rpc.CallEachAsync("getrawtransaction", calls, CancellationToken.None))
                    if (ChainTransaction.Parse(answer.Text, network) is { } found)
                        Keep(found.Id, [.. found.Addresses]);
            }
            _fault = null;
        }
        catch (ChainException failed)
        {
            if (_fault != failed.Fault)
                log.LogWarning("Bitcoin's mempool was not read: {Reason}", failed.Message);
            _fault = failed.Fault;
        }
        // However many organizations poll, a long list is fetched only every few seconds.
        var restMs = _fault is null ? Math.Min(_listed.Count, RestMsMax) : RestMsMax;
        lock (_gate) _restsUntil = Stopwatch.GetTimestamp() + (restMs * Stopwatch.Frequency / 1000);
    }

    private void List(JsonElement ids)
    {
        if (ids.ValueKind != JsonValueKind.Array) throw new ChainException(ChainFault.Unreadable);
        var listed = ids.EnumerateArray().Select(id => RpcJson.Hash(id.GetRawText().Trim('"'))).ToHashSet();
        // New ones first: their payers are looking at a page.
        _unread = [.. listed.Where(id => !_listed.Contains(id)), .. _unread.Where(listed.Contains)];
        _listed = listed;
    }

    private void Keep(string id, string[] addresses)
    {
        lock (_gate)
        {
            _recent.Enqueue(new(++_count, id, addresses));
            _addresses += addresses.Length + 1;
            while (_addresses > AddressesKeptMax) _addresses -= _recent.Dequeue().Addresses.Length + 1;
        }
    }

    // A relayed transaction has up to 800 KB in hex, and a batch must fit into one answer.
    private const int BatchMax = 40;
    private const int ReadAtOnceMax = 2000;
    private const int AddressesKeptMax = 100_000;
    private const int RestMsMax = 5000;
    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(500);
}

/// <param name="Number">Counts what this process has read, from 1.</param>
/// <param name="Id">Its txid.</param>
/// <param name="Addresses">See <see cref="ChainTransaction.Addresses"/>.</param>
internal sealed record WaitingTransaction(long Number, string Id, string[] Addresses);
