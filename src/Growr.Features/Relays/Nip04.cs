using System.Security.Cryptography;
using System.Text;

namespace Growr.Features.Relays;

/// <summary>
/// The older encryption of Nostr (NIP-04), for wallets that have no other. It has no MAC, so decrypt only the content
/// of an event whose signature was checked.
/// </summary>
internal sealed class Nip04(byte[] sharedKey) : ITextCipher
{
    public string Encrypt(string text)
    {
        using var aes = Aes.Create();
        aes.Key = sharedKey;
        var encrypted = aes.EncryptCbc(Encoding.UTF8.GetBytes(text), aes.IV);
        return Convert.ToBase64String(encrypted) + Separator + Convert.ToBase64String(aes.IV);
    }

    public string? Decrypt(string payload)
    {
        if (payload.Split(Separator) is not [var body, var iv]) return null;
        using var aes = Aes.Create();
        aes.Key = sharedKey;
        try
        {
            var bytes = aes.DecryptCbc(Convert.FromBase64String(body), Convert.FromBase64String(iv));
            return Encoding.UTF8.GetString(bytes);
        }
        catch (Exception fault) when (fault is FormatException or ArgumentException or CryptographicException)
        {
            return null;
        }
    }

    private const string Separator = "?iv=";
}
