using System.Text.Json;
using Growr.Features.Rails.Providers.Bitcoin;
using Microsoft.AspNetCore.Http;
using NBitcoin;

namespace Growr.Host.Tests.Simulation;

/// <summary>
/// A Bitcoin node whose chain is in memory. It takes a transaction only if its scripts unlock unspent coins, and shows
/// it once it is mined.
/// </summary>
internal sealed class BitcoinStandIn(TimeProvider clock) : LocalServer
{
    private readonly Lock _turn = new();
    private readonly OrderedDictionary<string, Block> _blocks = new() { [$"{Rules.GenesisHash}"] = Rules.GetGenesis() };
    private readonly Dictionary<OutPoint, TxOut> _unspent = [];
    private readonly List<Transaction> _waiting = [];

    public static NBitcoin.Network Rules => NBitcoin.Network.RegTest;

    public long SatAt(string address)
    {
        var script = BitcoinNetwork.Regtest.ScriptOf(address);
        lock (_turn) return _unspent.Values.Where(one => one.ScriptPubKey == script).Sum(one => one.Value.Satoshi);
    }

    /// <summary>Somebody pays from a coin that is older than this chain.</summary>
    public void Pay(string address, long sat)
    {
        var payment = Rules.CreateTransaction();
        payment.Inputs.Add(new OutPoint(RandomUtils.GetUInt256(), 0));
        payment.Outputs.Add(Money.Satoshis(sat), BitcoinNetwork.Regtest.ScriptOf(address));
        lock (_turn) Accept(payment);
    }

    public void Mine(int count)
    {
        lock (_turn)
            for (; count > 0; count--)
            {
                var block = Rules.Consensus.ConsensusFactory.CreateBlock();
                (block.Header.HashPrevBlock, block.Header.BlockTime) = (new(Tip), clock.GetUtcNow());
                block.Transactions.AddRange([Reward(), .. _waiting]);
                block.UpdateMerkleRoot();
                _blocks[$"{block.GetHash()}"] = block;
                _waiting.Clear();
            }
    }

    protected override async Task AnswerAsync(HttpContext http)
    {
        var asked = await JsonSerializer.DeserializeAsync<JsonElement>(http.Request.Body);
        object answer;
        lock (_turn)
            answer = asked.ValueKind == JsonValueKind.Array
                ? asked.EnumerateArray().Select(Answer).ToList()
                : Answer(asked);
        await http.Response.WriteAsync(JsonSerializer.Serialize(answer));
    }

    private int Height => _blocks.Count - 1;

    private string Tip => _blocks.GetAt(Height).Key;

    private object Answer(JsonElement call)
    {
        var id = call.Whole("id");
        return (call.GetProperty("method").GetString(), call.GetProperty("params").EnumerateArray().ToArray()) switch
        {
            ("getblockchaininfo", _) =>
                Result(new { chain = "regtest", blocks = Height, headers = Height, bestblockhash = Tip }),
            ("getblockhash", [var height]) => Result(_blocks.GetAt(height.GetInt32()).Key),
            ("getblockheader", [var hash]) when _blocks[$"{hash}"].Header.BlockTime.ToUnixTimeSeconds() is var time =>
                Result(new { time, mediantime = time }),
            ("getblock", [var hash, _]) => Result(Convert.ToHexStringLower(_blocks[$"{hash}"].ToBytes())),
            ("gettxout", [var hash, var number, _]) =>
                Result(_unspent.TryGetValue(OutPoint.Parse($"{hash}-{number}"), out var coin)
                    ? new { value = coin.Value.ToDecimal(MoneyUnit.BTC) }
                    : null),
            ("getrawmempool", _) => Result(Array.Empty<string>()),
            ("sendrawtransaction", [var hex]) when Takes(Transaction.Parse($"{hex}", Rules)) => Result(null),
            ("scantxoutset", _) => Error(RpcAnswer.NoSuchMethod),
            _ => Error(RpcAnswer.NotFound),
        };

        object Result(object? result) => new { id, result };

        object Error(int code) => new { id, error = new { code } };
    }

    private bool Takes(Transaction sent)
    {
        if (_waiting.Exists(one => one.GetHash() == sent.GetHash()))
            return true;
        var isValid = sent.Inputs.AsIndexedInputs()
            .All(input => _unspent.TryGetValue(input.PrevOut, out var coin) && input.VerifyScript(coin, out _));
        if (isValid)
            Accept(sent);
        return isValid;
    }

    private void Accept(Transaction transaction)
    {
        _waiting.Add(transaction);
        transaction.Inputs.ForEach(input => _unspent.Remove(input.PrevOut));
        foreach (var coin in transaction.Outputs.AsCoins())
            _unspent[coin.Outpoint] = coin.TxOut;
    }

    // A block's first transaction commits to the witnesses of the others (BIP-141).
    private Transaction Reward()
    {
        var root = MerkleNode.GetRoot(_waiting.Select(one => one.GetWitHash()).Prepend(uint256.Zero)).Hash;
        var commitment = NBitcoin.Crypto.Hashes.DoubleSHA256((byte[])[.. root.ToBytes(), .. new byte[32]]);
        var reward = Rules.CreateTransaction();
        reward.Inputs.Add(TxIn.CreateCoinbase(Height + 1));
        reward.Outputs.Add(Money.Zero, Script.FromHex($"6a24aa21a9ed{Convert.ToHexString(commitment.ToBytes())}"));
        return reward;
    }
}
