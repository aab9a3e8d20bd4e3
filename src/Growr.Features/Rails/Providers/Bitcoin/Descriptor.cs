using System.Text.RegularExpressions;
using NBitcoin;
using NBitcoin.WalletPolicies;

namespace Growr.Features.Rails.Providers.Bitcoin;

/// <summary>
/// One native SegWit account of a wallet, with one key or several. Only the branches 0 and 1 directly below the keys
/// are taken, so two descriptors share addresses exactly if they have the same <see cref="Id"/>.
/// </summary>
internal sealed partial class Descriptor(IReadOnlyList<AccountKey> keys, int signatures, BitcoinNetwork network)
{
    public const int Receiving = 0, Change = 1;

    /// <summary>In the order in which they were entered.</summary>
    public IReadOnlyList<AccountKey> Keys => keys;

    /// <summary>How many of the keys must sign.</summary>
    public int Signatures => signatures;

    public BitcoinNetwork Network => network;
    public bool IsMultisig => keys.Count > 1;

    /// <summary>The same for every way of writing it. No address follows from it.</summary>
    public string Id => IsMultisig
        ? $"{signatures}:{string.Join(',', keys.Select(key => key.Id).Order(StringComparer.Ordinal))}"
        : keys[0].Id;

    /// <summary>The largest size of a signed input. A byte of its witness counts as a quarter.</summary>
    public int InputVbytes => IsMultisig ? 41 + ((11 + (73 * signatures) + (34 * keys.Count)) / 4) : 68;

    /// <param name="typed">wpkh(…), wsh(sortedmulti(…)) or a zpub.</param>
    /// <param name="network">The node's.</param>
    /// <param name="fault">Why the result is null, in words that do not repeat what was typed.</param>
    /// <param name="isCosigner">True for one key of a shared script, whose own kind of address does not matter.</param>
    public static Descriptor? Read(string typed, BitcoinNetwork network, out string? fault, bool isCosigner = false)
    {
        var text = typed.Length > CharsMax ? "" : string.Concat(typed.Where(letter => !char.IsWhiteSpace(letter)));
        var form = Form().Match(text).Groups;
        var keys = form["key"].Captures.Select(key => AccountKey.Read(key.Value)).OfType<AccountKey>().ToList();
        var signatures = form["signatures"].Success ? int.Parse(form["signatures"].Value, provider: null) : 1;
        var isRead = keys.Count == form["key"].Captures.Count && keys.Count >= signatures;
        fault = text switch
        {
            _ when HasPrivateKey(text) => PrivateKeyFault,
            _ when isCosigner && (!isRead || keys.Count > 1) =>
                "Enter the xpub of an account, with its fingerprint and path. Copy it whole from the wallet.",
            _ when !isRead && AccountKey.HasMistypedKey(text) =>
                "The key is mistyped or incomplete. Copy it again from the wallet.",
            _ when !isRead => "Enter the zpub or the descriptor of one native SegWit account, with its fingerprint "
                + "and path. The descriptor begins with wpkh, or with wsh and sortedmulti for up to 15 keys.",
            _ when keys.Exists(key => key.Network == BitcoinNetwork.Main != (network == BitcoinNetwork.Main)) =>
                "This key belongs to another Bitcoin network than this node's.",
            _ when !isCosigner && !form["body"].Success && !keys[0].IsZpub =>
                "An xpub does not say which kind of address the wallet uses. Enter the descriptor or the zpub.",
            _ when form["sum"].Success && Miniscript.AddChecksum(form["body"].Value) != text =>
                "The descriptor does not fit its checksum. Copy it again from the wallet.",
            _ when keys.DistinctBy(key => key.Id).Count() < keys.Count =>
                "The descriptor has the same key twice. Each signer needs a key of their own.",
            _ => null,
        };
        return fault is null ? new(keys, signatures, network) : null;
    }

    /// <summary>Checks one that is being entered. Those that an earlier release has stored stay readable.</summary>
    /// <exception cref="RefusedError">VALIDATION of the field, because a signer would not find its key.</exception>
    public Descriptor WithCheckedPaths(string field) => keys.Any(key => key.HasWrongPath)
        ? throw RefusedError.Invalid(field, "The path in brackets does not lead to this key. Copy both again.")
        : this;

    public static bool HasPrivateKey(string text) => Private().IsMatch(text);

    /// <summary>One branch as every version of Bitcoin Core reads it.</summary>
    public string TextOf(int branch)
    {
        var all = string.Join(',', keys.Select(key => $"{key.Key}/{branch}/*"));
        return IsMultisig ? $"wsh(sortedmulti({signatures},{all}))" : $"wpkh({all})";
    }

    public override string ToString() => Id;

    [GeneratedRegex($@"^((?<body>wpkh\({Key}\)|{Multisig})(?<sum>#.*)?|(?<key>[^(),]+))$")]
    private static partial Regex Form();

    [GeneratedRegex(@"\b([a-zA-Z]prv\w{20}|[KLc59]\w{50,51}\b)")]
    private static partial Regex Private();

    public const string PrivateKeyFault =
        "This is a private key, which must stay in the wallet. Make a new wallet, and enter its descriptor.";

    private const string Key = $"(?<key>[^(),]+{AccountKey.Branches})";
    private const string Multisig = $@"wsh\(sortedmulti\((?<signatures>[1-9][0-9]?)(,{Key}){{2,15}}\)\)";
    private const int CharsMax = 4000;
}

/// <summary>One address of an account.</summary>
internal sealed record WalletKey(Descriptor Wallet, int Branch, int Number)
{
    /// <summary>Of an account with one key.</summary>
    public PubKey Public => Wallet.Keys.Single().KeyAt(Branch, Number);

    public Script Script => (WitnessScript?.WitHash.ScriptPubKey) ?? Public.WitHash.ScriptPubKey;
    public string Address => Wallet.Network.AddressOf(Script)!;

    // The keys are sorted for each address (BIP-67).
    private Script? WitnessScript => Wallet.IsMultisig
        ? PayToMultiSigTemplate.Instance.GenerateScriptPubKey(Wallet.Signatures,
            [.. Wallet.Keys.Select(key => key.KeyAt(Branch, Number)).OrderBy(key => $"{key}", StringComparer.Ordinal)])
        : null;

    /// <summary>Adds what signers need to recognize an input or an output as theirs.</summary>
    public void NameIn(PSBTCoin coin)
    {
        coin.WitnessScript ??= WitnessScript;
        foreach (var key in Wallet.Keys)
            coin.AddKeyPath(key.KeyAt(Branch, Number), key.PathOf(Branch, Number));
    }

    public override string ToString() => $"{Wallet}/{Branch}/{Number}";
}

/// <param name="Coin">As txid:vout.</param>
/// <param name="Key">Whose it is.</param>
/// <param name="Sat">Its amount.</param>
/// <param name="Height">The block of a coin that <see cref="CoinScan"/> has found.</param>
internal sealed record WalletCoin(string Coin, WalletKey Key, long Sat, int? Height = null);
