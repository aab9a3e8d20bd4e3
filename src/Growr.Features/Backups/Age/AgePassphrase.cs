using System.Globalization;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using NSec.Cryptography;

namespace Growr.Features.Backups.Age;

/// <summary>A passphrase that encrypts and opens age files, as <c>age --passphrase</c> does.</summary>
/// <remarks>Source: c2sp.org/age, "The scrypt recipient type".</remarks>
internal sealed partial class AgePassphrase(string passphrase) : IAgeRecipient, IAgeIdentity
{
    // A restore reads its archive several times, and each derivation takes a third of a second.
    private readonly Dictionary<(string Salt, int WorkFactor), byte[]> _derived = [];

    public AgeStanza Wrap(byte[] fileKey)
    {
        var salt = AgeHeader.Encode(RandomNumberGenerator.GetBytes(SaltBytes));
        using var wrapping = WrappingKey(salt, WorkFactor);
        return AgeStanza.Of([Type, salt, WorkFactor.ToString(CultureInfo.InvariantCulture)], wrapping, fileKey);
    }

    public byte[] Unwrap(IReadOnlyList<AgeStanza> stanzas, string name)
    {
        if (stanzas is not [{ Words: [Type, var salt, var work] } only])
            throw new UserError($"{name} is not encrypted with a passphrase. An automatic backup must keep its name.");
        if (!int.TryParse(work, NumberStyles.None, CultureInfo.InvariantCulture, out var workFactor)
            || workFactor is < 1 or > WorkFactorMax || AgeHeader.Decode(salt).Length != SaltBytes)
            throw AgeHeader.Damaged;
        using var wrapping = WrappingKey(salt, workFactor);
        return only.Open(wrapping)
            ?? throw new UserError($"{name} cannot be opened: the passphrase is wrong, or the file is damaged.");
    }

    private Key WrappingKey(string salt, int workFactor)
    {
        if (!_derived.TryGetValue((salt, workFactor), out var key))
            _derived[(salt, workFactor)] = key = Derive(AgeHeader.Decode(salt), workFactor);
        return Key.Import(AgeChunks.Cipher, key, KeyBlobFormat.RawSymmetricKey);
    }

    // NSec's scrypt takes only salts of 32 bytes, so this calls the library below it.
    private byte[] Derive(byte[] salt, int workFactor)
    {
        var key = new byte[AgeChunks.Cipher.KeySize];
        var typed = Encoding.UTF8.GetBytes(TypedText.Composed(passphrase));
        byte[] labelled = [.. "age-encryption.org/v1/scrypt"u8, .. salt];
        var result = crypto_pwhash_scryptsalsa208sha256_ll(typed, (nuint)typed.Length, labelled, (nuint)labelled.Length,
            n: 1UL << workFactor, r: 8, p: 1, key, (nuint)key.Length);
        return result == 0 ? key : throw new UserError("There is too little free memory to use the passphrase.");
    }

    [LibraryImport("libsodium")]
    private static partial int crypto_pwhash_scryptsalsa208sha256_ll(ReadOnlySpan<byte> password, nuint passwordBytes,
        ReadOnlySpan<byte> salt, nuint saltBytes, ulong n, uint r, uint p, Span<byte> key, nuint keyBytes);

    private const string Type = "scrypt";
    private const int SaltBytes = 16;

    // These take 128 and 256 MB. The second is what the program age writes, and a stranger's file gets no more.
    private const int WorkFactor = 17, WorkFactorMax = 18;
}
