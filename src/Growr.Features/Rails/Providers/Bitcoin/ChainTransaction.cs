using System.Text.Json;
using NBitcoin;

namespace Growr.Features.Rails.Providers.Bitcoin;

/// <summary>A transaction with its scripts as addresses, so that matching it costs one look-up for each.</summary>
/// <param name="Id">Its txid.</param>
/// <param name="Inputs">Empty for a miner's reward.</param>
/// <param name="Outputs">In the order of their numbers.</param>
/// <param name="Bytes">As it is sent.</param>
internal sealed record ChainTransaction(string Id, ChainInput[] Inputs, ChainOutput[] Outputs, byte[] Bytes)
{
    // No transaction begins like this, because it would have neither inputs nor outputs.
    private static readonly byte[] PartMark = new byte[10];

    /// <summary>True if its block was pruned, so that only some of its coins are known.</summary>
    public bool IsPart => Bytes.AsSpan().StartsWith(PartMark);

    public bool IsCoinbase => Inputs is [] && !IsPart;

    /// <summary>The addresses that it pays, and those that it visibly spends from.</summary>
    public IEnumerable<string> Addresses =>
        Inputs.Select(input => input.Address).Concat(Outputs.Select(output => output.Address)).OfType<string>();

    /// <summary>Null for anything but a transaction.</summary>
    public static ChainTransaction? Parse(string? hex, BitcoinNetwork network) =>
        hex is null ? null : Malformed.AsNull(() => Of(Transaction.Parse(hex, network.Rules()), network));

    public static ChainTransaction Load(byte[] bytes, BitcoinNetwork network) => bytes.AsSpan().StartsWith(PartMark)
        ? JsonSerializer.Deserialize<ChainTransaction>(bytes.AsSpan(PartMark.Length))! with { Bytes = bytes }
        : Of(Transaction.Load(bytes, network.Rules()), network);

    /// <summary>See <see cref="IsPart"/>.</summary>
    public static ChainTransaction Part(string id, ChainInput[] inputs, ChainOutput[] outputs) => new(
        id, inputs, outputs,
        [.. PartMark, .. JsonSerializer.SerializeToUtf8Bytes(new { Id = id, Inputs = inputs, Outputs = outputs })]);

    public static ChainTransaction Of(Transaction read, BitcoinNetwork network)
    {
        var id = read.GetHash().ToString();
        var inputs = read.Inputs.Select(input =>
            new ChainInput(CoinOf(input.PrevOut), Spent(input) is { } script ? network.AddressOf(script) : null));
        var outputs = read.Outputs.Select((output, number) =>
            new ChainOutput($"{id}:{number}", network.AddressOf(output.ScriptPubKey), output.Value.Satoshi));
        return new(id, read.IsCoinBase ? [] : [.. inputs], [.. outputs], read.ToBytes());
    }

    public static string CoinOf(OutPoint point) => $"{point.Hash}:{point.N}";

    public static (string Id, uint Number) Split(string coin) => (coin[..64], uint.Parse(coin[65..], provider: null));

    public override string ToString() => Id;

    /// <summary>Every kind of input but taproot ends with the key or script whose hash was paid.</summary>
    private static Script? Spent(TxIn input)
    {
        if (input.ScriptSig.Length > 0)
            return input.ScriptSig.ToOps().LastOrDefault()?.PushData switch
            {
                null => null,
                (([2 or 3, ..] and { Length: 33 }) or ([4, ..] and { Length: 65 })) and var key =>
                    new KeyId(NBitcoin.Crypto.Hashes.Hash160(key)).ScriptPubKey,
                var script => new Script(script).Hash.ScriptPubKey,
            };
        var witness = input.WitScript;
        return witness.PushCount < 2 ? null : witness[witness.PushCount - 1] switch
        {
            [2 or 3, ..] and { Length: 33 } key => new WitKeyId(NBitcoin.Crypto.Hashes.Hash160(key)).ScriptPubKey,
            // A control block or an annex (BIP-341).
            [>= 0xc0 or 0x50, ..] => null,
            var script => new Script(script).WitHash.ScriptPubKey,
        };
    }
}

/// <param name="Coin">What it spends, as txid:vout.</param>
/// <param name="Address">Where that coin was; null if the input does not show it.</param>
internal sealed record ChainInput(string Coin, string? Address);

/// <param name="Coin">As txid:vout.</param>
/// <param name="Address">Null for a script without one.</param>
/// <param name="Sat">Its amount.</param>
internal sealed record ChainOutput(string Coin, string? Address, long Sat);
