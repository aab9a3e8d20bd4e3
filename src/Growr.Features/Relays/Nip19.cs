using NBitcoin.DataEncoders;

namespace Growr.Features.Relays;

/// <summary>Keys and IDs in the form that people copy (NIP-19).</summary>
internal static class Nip19
{
    public static string Npub(string publicKey) => Write("npub", Convert.FromHexString(publicKey));

    /// <summary>Bech32 without its limit of length.</summary>
    public static string Write(string prefix, byte[] bytes)
    {
        var groups = new byte[((bytes.Length * 8) + 4) / 5];
        for (var bit = 0; bit < bytes.Length * 8; bit++)
            groups[bit / 5] |= (byte)(((bytes[bit / 8] >> (7 - (bit % 8))) & 1) << (4 - (bit % 5)));
        var encoder = Encoders.Bech32(prefix);
        encoder.StrictLength = false;
        return encoder.EncodeData(groups, Bech32EncodingType.BECH32);
    }
}
