using System.Buffers.Binary;
using System.Text.RegularExpressions;
using NBitcoin;
using NBitcoin.DataEncoders;
using NBitcoin.WalletPolicies;

namespace Growr.Features.Rails.Providers.Bitcoin;

/// <summary>
/// The public keys of one account of a wallet. Only the branches 0 and 1 directly below the key are taken, so two
/// descriptors share addresses exactly if they have the same <see cref="Id"/>.
/// </summary>
internal sealed partial class Descriptor
{
    public const int Receiving = 0, Change = 1;

    private readonly ExtPubKey _account;
    private readonly ExtPubKey[] _branches;
    private readonly RootedKeyPath _origin;

    private Descriptor(ExtPubKey account, RootedKeyPath? origin, BitcoinNetwork network)
    {
        (_account, _branches, Network) = (account, [account.Derive(Receiving), account.Derive(Change)], network);
        _origin = origin ?? new(account.PubKey.GetHDFingerPrint(), KeyPath.Empty);
        Id = Convert.ToHexStringLower(
            NBitcoin.Crypto.Hashes.SHA256((byte[])[.. account.PubKey.ToBytes(), .. account.ChainCode]))[..32];
    }

    /// <summary>The same for every way of writing the key. No address follows from it.</summary>
    public string Id { get; }

    public BitcoinNetwork Network { get; }

    /// <param name="typed">wpkh(…) with fingerprint and path, or a zpub.</param>
    /// <param name="network">The node's.</param>
    /// <param name="fault">Why the result is null, in words that do not repeat what was typed.</param>
    /// <param name="isCosigner">True for a key of a shared script, whose own kind of address does not matter.</param>
    public static Descriptor? Read(string typed, BitcoinNetwork network, out string? fault, bool isCosigner = false)
    {
        var text = typed.Length > CharsMax ? "" : string.Concat(typed.Where(letter => !char.IsWhiteSpace(letter)));
        var form = Form().Match(text).Groups;
        var bytes = Malformed.AsNull(() => Encoders.Base58Check.DecodeData(form["key"].Value));
        var version = bytes is { Length: 78 } ? BinaryPrimitives.ReadUInt32BigEndian(bytes) : 0;
        var read = version is Xpub or Zpub or Tpub or Vpub
            ? Malformed.AsNull(() => new Descriptor(new ExtPubKey(bytes![4..]), OriginOf(form["origin"]), network))
            : null;
        fault = version switch
        {
            _ when Private().IsMatch(text) =>
                "This is a private key, which must stay in the wallet. Make a new wallet, and enter its descriptor.",
            _ when read is null && isCosigner =>
                "Enter the xpub of an account, with its fingerprint and path. Copy it whole from the wallet.",
            _ when read is null => "Enter the descriptor of a native SegWit account, with its fingerprint and path, "
                + "or its zpub. Copy it whole from the wallet.",
            _ when version is Xpub or Zpub != (network == BitcoinNetwork.Main) =>
                "This key belongs to another Bitcoin network than this node's.",
            Xpub or Tpub when !isCosigner && !form["body"].Success =>
                "An xpub does not say which kind of address the wallet uses. Enter the descriptor or the zpub.",
            _ when form["sum"].Success && Miniscript.AddChecksum(form["body"].Value) != text =>
                "The descriptor does not fit its checksum. Copy it again from the wallet.",
            _ => null,
        };
        return fault is null ? read : null;
    }

    /// <summary>The key with its origin, as it stands in a descriptor.</summary>
    public string Key => $"[{$"{_origin.MasterFingerprint}/{_origin.KeyPath}".TrimEnd('/').Replace('\'', 'h')}]"
        + _account.ToString(Network.Rules());

    /// <summary>As far as keys show it. Wallets that do not know their fingerprint write zeros.</summary>
    public bool IsOfSameWallet(Descriptor other) => _account.PubKey == other._account.PubKey
        || (_origin.MasterFingerprint == other._origin.MasterFingerprint && _origin.MasterFingerprint != default);

    public PubKey KeyAt(int branch, int number) =>
        (branch < _branches.Length ? _branches[branch] : _account.Derive((uint)branch)).Derive((uint)number).PubKey;

    public RootedKeyPath PathOf(int branch, int number) => _origin.Derive(new KeyPath((uint)branch, (uint)number));

    /// <summary>One branch as every version of Bitcoin Core reads it.</summary>
    public string ForSearch(int branch) => $"wpkh({_account.ToString(Network.Rules())}/{branch}/*)";

    public override string ToString() => Id;

    private static RootedKeyPath? OriginOf(Group origin) => !origin.Success ? null : new(
        new HDFingerprint(Convert.FromHexString(origin.Value[..8])),
        KeyPath.Parse("m" + origin.Value[8..].Replace('h', '\'').Replace('H', '\'')));

    [GeneratedRegex($@"^((?<body>wpkh\({Origin}{Base58}/(0/\*|<0;1>/\*|\*\*)\))(?<sum>#.*)?|({Origin})?{Base58})$")]
    private static partial Regex Form();

    [GeneratedRegex(@"\b([a-zA-Z]prv\w{20}|[KLc59]\w{50,51}\b)")]
    private static partial Regex Private();

    private const string Origin = @"\[(?<origin>[0-9a-fA-F]{8}(/[0-9]{1,10}['hH]?){0,8})\]";
    private const string Base58 = "(?<key>[0-9a-zA-Z]{111})";

    // SLIP-132.
    private const uint Xpub = 0x0488b21e, Zpub = 0x04b24746, Tpub = 0x043587cf, Vpub = 0x045f1cf6;
    private const int CharsMax = 1000;
}

/// <summary>One address of an account.</summary>
internal sealed record WalletKey(Descriptor Wallet, int Branch, int Number)
{
    public PubKey Public => Wallet.KeyAt(Branch, Number);
    public RootedKeyPath Path => Wallet.PathOf(Branch, Number);
    public string Address => Public.WitHash.GetAddress(Wallet.Network.Rules()).ToString();

    public override string ToString() => $"{Wallet}/{Branch}/{Number}";
}

/// <param name="Coin">As txid:vout.</param>
/// <param name="Key">Whose it is.</param>
/// <param name="Sat">Its amount.</param>
/// <param name="Height">The block of a coin that <see cref="CoinScan"/> has found.</param>
internal sealed record WalletCoin(string Coin, WalletKey Key, long Sat, int? Height = null);
