using NBitcoin;

namespace Growr.Features.Rails.Providers.Bitcoin;

/// <summary>A block whose contents fit its hash.</summary>
internal sealed record ChainBlock(string Hash, string Previous, ChainTransaction[] Transactions, int SizeBytes)
{
    public DateTimeOffset At { get; init; }

    /// <exception cref="ChainException">The bytes are not those of the block with this hash.</exception>
    public static ChainBlock Parse(string hash, string hex, BitcoinNetwork network) =>
        Malformed.AsNull(() => Read(hash, Convert.FromHexString(hex), network))
        ?? throw new ChainException(ChainFault.BadBlock);

    private static ChainBlock? Read(string hash, byte[] bytes, BitcoinNetwork network)
    {
        if (bytes.Length > BytesMax) return null;
        var block = Block.Load(bytes, network.Rules());
        foreach (var one in block.Transactions) one.PrecomputeHash(invalidateExisting: false, lazily: true);
        if (block.Transactions.Count == 0 || block.GetHash().ToString() != hash) return null;
        if (!block.CheckMerkleRoot() || !HasItsWitnesses(block)) return null;
        // A repeated last transaction leaves the Merkle root as it is.
        ChainTransaction[] all =
            [.. block.Transactions.Select(one => ChainTransaction.Of(one, network)).DistinctBy(one => one.Id)];
        return new(hash, block.Header.HashPrevBlock.ToString(), all, bytes.Length) { At = block.Header.BlockTime };
    }

    /// <summary>Witnesses show whose coins are spent, and the Merkle root does not cover them (BIP-141).</summary>
    private static bool HasItsWitnesses(Block block)
    {
        var reward = block.Transactions[0];
        var commitment = reward.Outputs.Select(output => output.ScriptPubKey.ToBytes())
            .LastOrDefault(script => script is [0x6a, 0x24, 0xaa, 0x21, 0xa9, 0xed, ..] and { Length: >= 38 });
        if (commitment is null) return !block.Transactions.Any(one => one.HasWitness);
        var root = MerkleNode.GetRoot(block.Transactions.Skip(1).Select(one => one.GetWitHash()).Prepend(uint256.Zero));
        var nonce = reward.HasWitness ? reward.Inputs[0].WitScript[0] : new byte[32];
        return NBitcoin.Crypto.Hashes.DoubleSHA256((byte[])[.. root.Hash.ToBytes(), .. nonce])
            == new uint256(commitment.AsSpan(6, 32));
    }

    private const int BytesMax = 4_000_000;
}

/// <summary>The place of a block in a chain.</summary>
internal sealed record BlockMark(int Height, string Hash);
