using NSec.Cryptography;

namespace Growr.Features.Backups.Age;

/// <summary>The key of an age file, wrapped for one recipient.</summary>
/// <param name="Words">The recipient's type, and its arguments.</param>
/// <param name="Body">The wrapped key.</param>
internal sealed record AgeStanza(string[] Words, byte[] Body)
{
    public const int FileKeyBytes = 16;

    public static AgeStanza Of(string[] words, Key wrapping, byte[] fileKey) =>
        new(words, AgeChunks.Cipher.Encrypt(wrapping, ZeroNonce, [], fileKey));

    /// <returns>Null for another key.</returns>
    public byte[]? Open(Key wrapping) => Body.Length == FileKeyBytes + AgeChunks.TagBytes
        ? AgeChunks.Cipher.Decrypt(wrapping, ZeroNonce, [], Body)
        : throw AgeHeader.Damaged;

    private static readonly byte[] ZeroNonce = new byte[AgeChunks.Cipher.NonceSize];
}

/// <summary>What an age file is encrypted to.</summary>
internal interface IAgeRecipient
{
    AgeStanza Wrap(byte[] fileKey);
}

/// <summary>What opens an age file.</summary>
internal interface IAgeIdentity
{
    /// <returns>The key of the file with this name.</returns>
    /// <exception cref="UserError">The file was encrypted to something else.</exception>
    /// <exception cref="InvalidDataException">A stanza is damaged.</exception>
    byte[] Unwrap(IReadOnlyList<AgeStanza> stanzas, string name);
}
