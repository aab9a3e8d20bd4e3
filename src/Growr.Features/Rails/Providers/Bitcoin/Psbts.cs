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
    public static Prepared Make(
        SpendWish wish, SpendPlan plan, WalletKey change, IReadOnlyDictionary<string, byte[]> previous)
    {
        var (network, rules) = (change.Wallet.Network, change.Wallet.Network.Rules());
        List<PSBTInput> kept = wish.Replaces is null ? [] : [.. PSBT.Parse(wish.Replaces, rules).Inputs];
        var unsigned = rules.CreateTransaction();
        unsigned.Version = 2;
        foreach (var point in kept.Select(input => input.PrevOut).Concat(plan.Added.Select(PointOf)))
            unsigned.Inputs.Add(new TxIn(point) { Sequence = Replaceable });
        var (paid, back) = (OutputOf(wish.Sat, wish.Target), OutputOf(plan.ChangeSat, change.Address));
        // Sorted by amount, so that the order does not show which is the change.
        List<TxOut> outputs = plan.ChangeSat == 0 ? [paid] : plan.ChangeSat < wish.Sat ? [back, paid] : [paid, back];
        unsigned.Outputs.AddRange(outputs);
        var psbt = PSBT.FromTransaction(unsigned, rules);
        foreach (var (input, earlier) in psbt.Inputs.Zip(kept))
        {
            (input.NonWitnessUtxo, input.WitnessUtxo) = (earlier.NonWitnessUtxo, earlier.GetTxOut());
            foreach (var (key, path) in earlier.HDKeyPaths) input.AddKeyPath(key, path);
        }
        foreach (var (input, coin) in psbt.Inputs.Skip(kept.Count).Zip(plan.Added))
        {
            // Trezor asks for the first form of the coin, and Jade for the second.
            if (previous.TryGetValue(coin.Coin, out var bytes))
                input.NonWitnessUtxo = Transaction.Load(bytes, rules).WithOptions(TransactionOptions.None);
            input.WitnessUtxo = OutputOf(coin.Sat, coin.Key.Address);
            input.AddKeyPath(coin.Key.Public, coin.Key.Path);
        }
        if (plan.ChangeSat > 0) psbt.Outputs[outputs.IndexOf(back)].AddKeyPath(change.Public, change.Path);
        return new(psbt.ToBase64(), $"{unsigned.GetHash()}:{outputs.IndexOf(paid)}")
        {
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
            psbt.GetGlobalTransaction().GetVirtualSize() + (psbt.Inputs.Count * WitnessVbytesMin));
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
            fault = ours.Inputs.Select(input => FaultOf(theirs, input)).FirstOrDefault(one => one is not null);
        return fault is null ? theirs!.ToHex() : null;
    }

    private static Transaction WithWitnesses(string signed, BitcoinNetwork network) =>
        WithWitnesses(signed, network, input => input.PartialSigs
            .Select(one => PayToWitPubKeyHashTemplate.Instance.GenerateWitScript(one.Value, one.Key))
            .FirstOrDefault(WitScript.Empty));

    /// <summary>Reads a transaction, or a PSBT whose unfinished inputs get their witness from the caller.</summary>
    public static Transaction WithWitnesses(string signed, BitcoinNetwork network, Func<PSBTInput, WitScript> witnessOf)
    {
        var text = string.Concat(signed.Where(letter => !char.IsWhiteSpace(letter)));
        var bytes = text.All(char.IsAsciiHexDigit) ? Convert.FromHexString(text) : Convert.FromBase64String(text);
        // A file may hold the text in place of the bytes.
        if (bytes is [_, ..] && System.Text.Ascii.IsValid(bytes))
            return WithWitnesses(System.Text.Encoding.ASCII.GetString(bytes), network, witnessOf);
        if (!bytes.AsSpan().StartsWith("psbt"u8)) return Transaction.Load(bytes, network.Rules());
        var psbt = PSBT.Load(bytes, network.Rules());
        var whole = psbt.GetGlobalTransaction();
        foreach (var (input, told) in whole.Inputs.Zip(psbt.Inputs))
            input.WitScript = told.FinalScriptWitness ?? witnessOf(told);
        return whole;
    }

    private static string? FaultOf(Transaction theirs, PSBTInput ours)
    {
        var input = theirs.Inputs.AsIndexedInputs().ElementAt((int)ours.Index);
        if (input.WitScript.PushCount != 2) return "The PSBT is not fully signed. Sign it in the wallet first.";
        // With any other flag, whoever sees the transaction can change where the money goes, or reuse the signature.
        if (input.WitScript[0] is not [.., (byte)SigHash.All])
            return "A signature does not cover the whole payment. Sign again with the wallet's default settings.";
        var (key, coin) = (ours.HDKeyPaths.Keys.Single(), new Coin(ours.PrevOut, ours.GetTxOut()!));
        var signature = Malformed.AsNull(() => new TransactionSignature(input.WitScript[0]));
        return signature is { Signature.IsLowS: true } && signature.ToBytes().SequenceEqual(input.WitScript[0])
            && key.ToBytes().SequenceEqual(input.WitScript[1])
            && key.Verify(input.GetSignatureHash(coin, SigHash.All), signature.Signature)
                ? null
                : "A signature is not valid. Sign with the wallet that is connected.";
    }

    private static List<string> CoinsOf(PSBT psbt) =>
        [.. psbt.Inputs.Select(input => ChainTransaction.CoinOf(input.PrevOut))];

    private static OutPoint PointOf(WalletCoin coin) => OutPoint.Parse(coin.Coin.Replace(':', '-'));

    private const uint Replaceable = 0xfffffffd;
    private const int WitnessVbytesMin = 26;
    private const int SignedCharsMax = 8_000_000;
}
