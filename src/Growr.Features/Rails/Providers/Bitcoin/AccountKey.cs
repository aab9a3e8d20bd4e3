using System.Buffers.Binary;
using System.Text.RegularExpressions;
using NBitcoin;
using NBitcoin.DataEncoders;

namespace Growr.Features.Rails.Providers.Bitcoin;

/// <summary>The extended public key of one signer's account, with its origin.</summary>
internal sealed partial class AccountKey
{
    private readonly ExtPubKey _account;
    private readonly ExtPubKey[] _branches;
    private readonly RootedKeyPath _origin;

    private AccountKey(ExtPubKey account, RootedKeyPath? origin, BitcoinNetwork network)
    {
        (_account, _branches, Network) = (account, [account.Derive(0), account.Derive(1)], network);
        _origin = origin ?? new(account.PubKey.GetHDFingerPrint(), KeyPath.Empty);
        Id = Convert.ToHexStringLower(
            NBitcoin.Crypto.Hashes.SHA256((byte[])[.. account.PubKey.ToBytes(), .. account.ChainCode]))[..32];
    }

    /// <summary>The same for every way of writing the key. No address follows from it.</summary>
    public string Id { get; }

    /// <summary>Main or Test, because all test networks write their keys alike.</summary>
    public BitcoinNetwork Network { get; }

    /// <summary>Whether it was written as a zpub or vpub, which stands for single-key native SegWit.</summary>
    public bool IsZpub { get; private init; }

    /// <summary>Reads a key as a descriptor has it. Its origin and its branches may be left out.</summary>
    /// <returns>Null for anything else. The key may belong to another network.</returns>
    public static AccountKey? Read(string text)
    {
        var form = Form().Match(text).Groups;
        var bytes = Malformed.AsNull(() => Encoders.Base58Check.DecodeData(form["key"].Value));
        var version = bytes is { Length: 78 } ? BinaryPrimitives.ReadUInt32BigEndian(bytes) : 0;
        var network = version is Xpub or Zpub or SharedZpub ? BitcoinNetwork.Main : BitcoinNetwork.Test;
        return network == BitcoinNetwork.Main || version is Tpub or Vpub or SharedVpub
            ? Malformed.AsNull(() => new AccountKey(new ExtPubKey(bytes![4..]), OriginOf(form["origin"]), network)
            {
                IsZpub = version is Zpub or Vpub,
            })
            : null;
    }

    public static bool HasMistypedKey(string text) => LikeKey().Matches(text).Any(key => Read(key.Value) is null);

    /// <summary>The key with its origin, as it stands in a descriptor.</summary>
    public string Key => $"[{$"{_origin.MasterFingerprint}/{_origin.KeyPath}".TrimEnd('/').Replace('\'', 'h')}]"
        + _account.ToString(Network.Rules());

    /// <summary>As far as keys show it. Wallets that do not know their fingerprint write zeros.</summary>
    public bool IsOfSameWallet(AccountKey other) => _account.PubKey == other._account.PubKey
        || (_origin.MasterFingerprint == other._origin.MasterFingerprint && _origin.MasterFingerprint != default);

    /// <summary>
    /// Whether the origin contradicts the depth or the number in the key itself. Wallets write zeros for a fingerprint,
    /// path or depth that they hide or do not know (Sparrow's issues 1580 and 1929, and Electrum's 6780).
    /// </summary>
    public bool HasWrongPath => _origin.MasterFingerprint != default && _account.Depth > 0
        && _origin.KeyPath.Indexes is var path && path.Any(step => step != 0)
        && (path.Length != _account.Depth || path[^1] != _account.Child);

    public PubKey KeyAt(int branch, int number) =>
        (branch < _branches.Length ? _branches[branch] : _account.Derive((uint)branch)).Derive((uint)number).PubKey;

    public RootedKeyPath PathOf(int branch, int number) => _origin.Derive(new KeyPath((uint)branch, (uint)number));

    /// <summary>Signers find their shared wallet by these keys. Some refuse one whose path is incomplete.</summary>
    public void NameIn(PSBT psbt)
    {
        if (_origin.KeyPath.Length == _account.Depth)
            psbt.GlobalXPubs[_account.GetWif(psbt.Network)] = _origin;
    }

    public override string ToString() => Id;

    private static RootedKeyPath? OriginOf(Group origin) => !origin.Success ? null : new(
        new HDFingerprint(Convert.FromHexString(origin.Value[..8])),
        KeyPath.Parse("m" + origin.Value[8..].Replace('h', '\'').Replace('H', '\'')));

    [GeneratedRegex($"^({Origin})?{Base58}({Branches})?$")]
    private static partial Regex Form();

    [GeneratedRegex(@"\b[xtzvZV]pub\w{20,}")]
    private static partial Regex LikeKey();

    /// <summary>The pattern of what follows a key in a descriptor.</summary>
    public const string Branches = @"/(0/\*|<0;1>/\*|\*\*)";

    private const string Origin = @"\[(?<origin>[0-9a-fA-F]{8}(/[0-9]{1,10}['hH]?){0,8})\]";
    private const string Base58 = "(?<key>[0-9a-zA-Z]{111})";

    // SLIP-132.
    private const uint Xpub = 0x0488b21e, Zpub = 0x04b24746, Tpub = 0x043587cf, Vpub = 0x045f1cf6;
    private const uint SharedZpub = 0x02aa7ed3, SharedVpub = 0x02575483;
}
