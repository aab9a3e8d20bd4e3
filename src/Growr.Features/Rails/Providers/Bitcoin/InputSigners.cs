using NBitcoin;

namespace Growr.Features.Rails.Providers.Bitcoin;

/// <summary>Who must sign one input of a PSBT that the node has made. Pure.</summary>
internal sealed class InputSigners(PSBTInput ours)
{
    private readonly PayToMultiSigTemplateParameters? _multisig = ours.WitnessScript is { } script
        ? PayToMultiSigTemplate.Instance.ExtractScriptPubKeyParameters(script)
        : null;

    /// <summary>The smallest size that its witness is likely to have.</summary>
    public int VbytesMin => ((Needed * SignatureBytesMin) + (ours.WitnessScript?.Length ?? KeyBytes)) / 4;

    private int Needed => _multisig?.SignatureCount ?? 1;

    private PubKey[] Keys => _multisig?.PubKeys ?? [ours.HDKeyPaths.Keys.Single()];

    /// <summary>Replaces the input's witness in a transaction by one made of its valid signatures.</summary>
    /// <returns>Why that is not possible; null if it is done.</returns>
    public string? Complete(Transaction theirs)
    {
        var input = theirs.Inputs[ours.Index];
        var given = input.WitScript.Pushes.Where(bytes => bytes is [DerSequence, ..]).Take(Keys.Length).ToList();
        if (given is []) return "The PSBT is not fully signed. Sign it in the wallet first.";
        // With any other flag, whoever sees the transaction can change where the money goes, or reuse the signature.
        if (given.Exists(bytes => bytes[^1] != (byte)SigHash.All))
            return "A signature does not cover the whole payment. Sign again with the wallet's default settings.";
        var hash = theirs.GetSignatureHash(ours.WitnessScript ?? Keys[0].Hash.ScriptPubKey, (int)ours.Index,
            SigHash.All, ours.GetTxOut()!, HashVersion.WitnessV0);
        var valid = Keys.Select(key => given.Find(bytes => IsValid(bytes, key, hash))).OfType<byte[]>().ToList();
        if (valid.Count < Needed)
            return valid.Count < given.Count
                ? "A signature is not valid. Sign with the wallet that is connected."
                : $"The PSBT has {valid.Count} of {Needed} signatures. Pass the signed file on to the next signer.";
        byte[][] stack = ours.WitnessScript is { } script
            ? [[], .. valid.Take(Needed), script.ToBytes()]
            : [valid[0], Keys[0].ToBytes()];
        input.WitScript = new WitScript(stack);
        return null;
    }

    /// <summary>Whether a signature is by this key, covers everything, and has the form that is relayed.</summary>
    public static bool IsValid(byte[] signature, PubKey key, uint256 hash) => signature is [.., (byte)SigHash.All]
        && Malformed.AsNull(() => new TransactionSignature(signature)) is { Signature.IsLowS: true } read
        && read.ToBytes().SequenceEqual(signature) && key.Verify(hash, read.Signature);

    private const byte DerSequence = 0x30;
    private const int SignatureBytesMin = 71, KeyBytes = 33;
}
