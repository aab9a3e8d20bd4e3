using Growr.Features.Rails.Spending;
using NBitcoin;

namespace Growr.Features.Rails.Providers.Bitcoin;

/// <summary>Writes the PSBT of a payment (BIP-174), and checks what the office's wallet has made of it. Pure.</summary>
internal static class Psbts
{
    /// <param name="wish">What is paid.</param>
    /// <param name="plan">With which coins.</param>
    /// <param name="change">Where the rest goes.</param>
    /// <param name="previous">For each added coin the transaction that made it, if that is known.</param>
    /// <param name="tipHeight">The lock time. Coldcard counts its spending limits by it.</param>
    public static Prepared Make(
        SpendWish wish, SpendPlan plan, WalletKey change, IReadOnlyDictionary<string, byte[]> previous, int tipHeight)
    {
        var (network, rules) = (change.Wallet.Network, change.Wallet.Network.Rules());
        List<PSBTInput> kept = wish.Replaces is null ? [] : [.. PSBT.Parse(wish.Replaces, rules).Inputs];
        var unsigned = rules.CreateTransaction();
        (unsigned.Version, unsigned.LockTime) = (2, tipHeight);
        foreach (var point in kept.Select(input => input.PrevOut).Concat(plan.Added.Select(PointOf)))
            unsigned.Inputs.Add(new TxIn(point) { Sequence = Replaceable });
        var paid = wish.Outputs.Select(output => OutputOf(output.Sat, output.Target)).ToList();
        var back = OutputOf(plan.ChangeSat, change.Address);
        // Sorted by amount, so that the order does not show which is the change.
        var outputs = (plan.ChangeSat == 0 ? paid : paid.Append(back)).OrderBy(output => output.Value).ToList();
        unsigned.Outputs.AddRange(outputs);
        var psbt = PSBT.FromTransaction(unsigned, rules);
        foreach (var (input, earlier) in psbt.Inputs.Zip(kept))
        {
            (input.NonWitnessUtxo, input.WitnessUtxo) = (earlier.NonWitnessUtxo, earlier.GetTxOut());
            input.WitnessScript = earlier.WitnessScript;
            foreach (var (key, path) in earlier.HDKeyPaths) input.AddKeyPath(key, path);
        }
        foreach (var (input, coin) in psbt.Inputs.Skip(kept.Count).Zip(plan.Added))
        {
            // Trezor asks for the first form of the coin, and Jade for the second.
            if (previous.TryGetValue(coin.Coin, out var bytes))
                input.NonWitnessUtxo = Transaction.Load(bytes, rules).WithOptions(TransactionOptions.None);
            input.WitnessUtxo = OutputOf(coin.Sat, coin.Key.Address);
            coin.Key.NameIn(input);
        }
        if (plan.ChangeSat > 0) change.NameIn(psbt.Outputs[outputs.IndexOf(back)]);
        foreach (var key in change.Wallet.IsMultisig ? change.Wallet.Keys : []) key.NameIn(psbt);
        var proofs = paid.ConvertAll(output => $"{unsigned.GetHash()}:{outputs.IndexOf(output)}");
        return new(psbt.ToBase64(), proofs[0])
        {
            OtherProofs = proofs[1..],
            Inputs = CoinsOf(psbt),
            FeeSat = plan.FeeSat,
        };

        TxOut OutputOf(long sat, string address) => new(NBitcoin.Money.Satoshis(sat), network.ScriptOf(address));
    }

    public static EarlierSpend Read(string prepared, BitcoinNetwork network)
    {
        var psbt = PSBT.Parse(prepared, network.Rules());
        var spent = psbt.Inputs.Sum(input => input.GetTxOut()!.Value.Satoshi);
        return new(CoinsOf(psbt), spent, spent - psbt.Outputs.Sum(output => output.Value.Satoshi),
            psbt.GetGlobalTransaction().GetVirtualSize() + psbt.Inputs.Sum(input => new InputSigners(input).VbytesMin));
    }

    /// <summary>Takes only the signatures from what came back, and checks them against what was prepared.</summary>
    /// <param name="prepared">Our PSBT.</param>
    /// <param name="signed">A PSBT or a finished transaction, in Base64 or hex.</param>
    /// <param name="network">The node's.</param>
    /// <param name="fault">Why the result is null.</param>
    /// <returns>The transaction in hex.</returns>
    public static string? Finish(string prepared, string signed, BitcoinNetwork network, out string? fault)
    {
        var ours = PSBT.Parse(prepared, network.Rules());
        var theirs = signed.Length > SignedCharsMax ? null : Malformed.AsNull(() => WithWitnesses(signed, network));
        if (theirs is null)
            fault = "This is not a PSBT or a transaction. Hand in the file that the wallet has saved after signing.";
        else if (theirs.GetHash() != ours.GetGlobalTransaction().GetHash())
            fault = "This is not the transaction that was prepared. Sign the PSBT of this payout without changing it.";
        else
            fault = ours.Inputs.Select(input => new InputSigners(input).Complete(theirs)).FirstOrDefault(
                one => one is not null);
        return fault is null ? theirs!.ToHex() : null;
    }

    /// <summary>Reads a transaction, or a PSBT whose unfinished inputs get their signatures as a witness.</summary>
    public static Transaction WithWitnesses(string signed, BitcoinNetwork network)
    {
        var text = string.Concat(signed.Where(letter => !char.IsWhiteSpace(letter)));
        var bytes = text.All(char.IsAsciiHexDigit) ? Convert.FromHexString(text) : Convert.FromBase64String(text);
        // A file may hold the text in place of the bytes.
        if (bytes is [_, ..] && System.Text.Ascii.IsValid(bytes))
            return WithWitnesses(System.Text.Encoding.ASCII.GetString(bytes), network);
        if (!bytes.AsSpan().StartsWith("psbt"u8)) return Transaction.Load(bytes, network.Rules());
        var psbt = PSBT.Load(bytes, network.Rules());
        var whole = psbt.GetGlobalTransaction();
        foreach (var (input, told) in whole.Inputs.Zip(psbt.Inputs))
            input.WitScript = told.FinalScriptWitness
                ?? new WitScript(told.PartialSigs.Values.Select(one => one.ToBytes()).ToArray());
        return whole;
    }

    private static List<string> CoinsOf(PSBT psbt) =>
        [.. psbt.Inputs.Select(input => ChainTransaction.CoinOf(input.PrevOut))];

    private static OutPoint PointOf(WalletCoin coin) => OutPoint.Parse(coin.Coin.Replace(':', '-'));

    private const uint Replaceable = 0xfffffffd;
    private const int SignedCharsMax = 8_000_000;
}
