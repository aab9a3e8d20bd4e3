using System.Security.Cryptography;
using System.Text;
using NBitcoin;

namespace Growr.Host.Tests.Simulation;

/// <summary>The Bitcoin wallet of a party to an escrow. Any text is a seed.</summary>
internal sealed class SigningWallet(string seed)
{
    private readonly ExtKey _root = ExtKey.CreateFromSeed(SHA256.HashData(Encoding.UTF8.GetBytes(seed)));

    /// <summary>The public key of an account, with its origin.</summary>
    public string KeyOf(int account) => $"[{_root.GetPublicKey().GetHDFingerPrint()}/84h/1h/{account}h]"
        + Derive($"{account}'").Neuter().ToString(BitcoinStandIn.Rules);

    public string FirstAddressOf(int account) =>
        $"{Derive($"{account}'/0/0").GetPublicKey().GetAddress(ScriptPubKeyType.Segwit, BitcoinStandIn.Rules)}";

    /// <summary>Signs with the first key of the first account.</summary>
    public string Sign(string text)
    {
        var (psbt, key) = (PSBT.Parse(text, BitcoinStandIn.Rules), Derive("0'/0/0").PrivateKey);
        foreach (var input in psbt.Inputs)
            input.PartialSigs.Add(key.PubKey, new(key.Sign(psbt.GetGlobalTransaction().GetSignatureHash(
                input.WitnessScript!, (int)input.Index, SigHash.All, input.GetTxOut()!, HashVersion.WitnessV0))));
        return psbt.ToBase64();
    }

    private ExtKey Derive(string path) => _root.Derive(new KeyPath($"84'/1'/{path}"));
}
