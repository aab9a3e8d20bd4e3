using Growr.Actors.Investing;
using NBitcoin;
using NBitcoin.DataEncoders;

namespace Growr.Features.Rails.Providers.Rootstock;

/// <summary>The extended public key from which the addresses of a wallet follow.</summary>
internal sealed class RootstockKey
{
    public const string Setting = "xpub";
    private const int TextLength = 111, VersionBytes = 4, AccountDepth = 3;

    private readonly ExtPubKey _branch;

    /// <summary>Takes the key of an account, such as m/44'/137'/0', or of its branch 0.</summary>
    /// <exception cref="RefusedError">VALIDATION. It never repeats the text.</exception>
    public RootstockKey(string text)
    {
        if (text is [_, 'p', 'r', 'v', ..])
            throw RefusedError.Invalid(
                Setting, "This is a private key, which must stay in the wallet. Enter the xpub of a new wallet.");
        _branch = Read(text) switch
        {
            { Depth: AccountDepth } account => account.Derive(0),
            { Depth: AccountDepth + 1, Child: 0 } branch => branch,
            _ => throw RefusedError.Invalid(
                Setting, "This is not the xpub of an account. Copy that of m/44'/137'/0' from the wallet."),
        };
    }

    public string AddressAt(int number) =>
        RootstockAddress.OfKey(_branch.Derive((uint)number).PubKey.Decompress().ToBytes().AsSpan(1));

    private static ExtPubKey? Read(string text)
    {
        try
        {
            return text is ['x' or 't', 'p', 'u', 'b', ..] and { Length: TextLength }
                ? new ExtPubKey(Encoders.Base58Check.DecodeData(text)[VersionBytes..])
                : null;
        }
        catch (Exception wrong) when (wrong is FormatException or ArgumentException)
        {
            return null;
        }
    }
}
