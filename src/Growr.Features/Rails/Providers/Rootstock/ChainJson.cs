using System.Globalization;
using System.Numerics;
using System.Text.Json;
using Growr.Actors.Investing;

namespace Growr.Features.Rails.Providers.Rootstock;

/// <summary>Reads the answers of a chain node. It throws for a wrong form, which the caller reports.</summary>
internal static class ChainJson
{
    /// <summary>The hash of Transfer(address,address,uint256).</summary>
    public const string TransferTopic = "0xddf252ad1be2c89b69c2b068fc378daa952ba7f163c4a11628f55a4df523b3ef";

    private const int AddressDigits = 40, WordDigits = 64, BloomDigits = 512;

    public static BigInteger Number(JsonElement value) =>
        value.GetString() is ['0', 'x', .. { Length: <= WordDigits } digits]
            ? BigInteger.Parse("0" + digits, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture)
            : throw new FormatException();

    public static string Hash(JsonElement parent, string name) => Hex(parent.GetProperty(name), WordDigits);

    public static BlockHead Head(JsonElement block) => new(
        (long)Number(block.GetProperty("number")), Hash(block, "hash"), Hash(block, "parentHash"),
        DateTimeOffset.FromUnixTimeSeconds((long)Number(block.GetProperty("timestamp"))));

    // One that makes a contract has no receiver. Older nodes give the miners' reward a sender of one byte.
    public static ChainTransaction Transaction(JsonElement one) => new(Hash(one, "hash"),
        Party(one, "from"), Party(one, "to"), Number(one.GetProperty("value")), Number(one.GetProperty("gasPrice")));

    /// <summary>Whether the Bloom filter of a block allows a log of a contract.</summary>
    public static bool MayHaveLogOf(JsonElement block, string contract)
    {
        var bloom = Convert.FromHexString(Hex(block.GetProperty("logsBloom"), BloomDigits)[2..]);
        var hash = RootstockAddress.Keccak(Convert.FromHexString(contract[2..]));
        return hash.Chunk(2).Take(3).Select(pair => ((pair[0] << 8) | pair[1]) % 2048)
            .All(bit => (bloom[^(1 + (bit / 8))] & (1 << (bit % 8))) != 0);
    }

    /// <summary>Null for another contract or event, and for zero, which anybody can send in any name.</summary>
    public static Transfer? TransferIn(JsonElement log, IReadOnlyList<DollarToken> tokens) =>
        tokens.FirstOrDefault(one => one.Contract == Party(log, "address")) is { } token
        && log.GetProperty("topics").EnumerateArray().Select(one => Hex(one, WordDigits)).ToList()
            is [TransferTopic, var from, var to]
        && Number(log.GetProperty("data")) is { IsZero: false } units
            ? new($"0x{from[^AddressDigits..]}", $"0x{to[^AddressDigits..]}", token.Name, units)
            : null;

    public static ChainReceipt Receipt(JsonElement receipt, ChainTransaction of, IReadOnlyList<DollarToken> tokens)
    {
        var price = receipt.TryGetProperty("effectiveGasPrice", out var paid) ? Number(paid) : of.GasPrice;
        var fee = Number(receipt.GetProperty("gasUsed")) * price;
        if (!Number(receipt.GetProperty("status")).IsOne)
            return new(fee, []);
        List<(string, Transfer)> moved = of.Value.IsZero
            ? []
            : [($"{of.Hash}:rbtc", new(of.From, of.To, TokenAmount.RootstockBitcoin, of.Value))];
        // Not the field logIndex: it counts through the block, and so changes in a reorganization.
        foreach (var (index, log) in receipt.GetProperty("logs").EnumerateArray().Index())
            if (TransferIn(log, tokens) is { } transfer)
                moved.Add(($"{of.Hash}:{index}", transfer));
        return new(fee, moved);
    }

    private static string Party(JsonElement parent, string name) =>
        parent.TryGetProperty(name, out var value) && value.GetString() is { } text && RootstockAddress.HasForm(text)
            ? text.ToLowerInvariant()
            : "";

    private static string Hex(JsonElement value, int length) =>
        value.GetString() is ['0', 'x', .. var digits] && digits.Length == length && digits.All(char.IsAsciiHexDigit)
            ? "0x" + digits.ToLowerInvariant()
            : throw new FormatException();
}
