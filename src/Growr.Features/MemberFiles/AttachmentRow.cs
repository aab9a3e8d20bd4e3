using System.Security.Cryptography;
using Growr.Actors.Identity.Custody;

namespace Growr.Features.MemberFiles;

/// <summary>The encrypted content of an attachment. Differential backups rely on it that only its file can change.
/// </summary>
internal sealed class AttachmentRow
{
    public const string Table = "attachments";

    public required string Id { get; init; }
    public required string TenantId { get; init; }
    public required string FileId { get; init; }

    /// <summary>What counts against the organization's quota.</summary>
    public required long Bytes { get; init; }

    /// <summary>AES-256-GCM: the tag, then the cipher text.</summary>
    public required byte[] Content { get; init; }

    public static byte[] Encrypt(byte[] key, byte[] plain)
    {
        var box = new byte[Envelope.TagBytes + plain.Length];
        using var cipher = new AesGcm(key, Envelope.TagBytes);
        cipher.Encrypt(Nonce, plain, box.AsSpan(Envelope.TagBytes), box.AsSpan(..Envelope.TagBytes));
        return box;
    }

    /// <summary>Null if it is damaged.</summary>
    public byte[]? Decrypt(byte[] key)
    {
        if (Content.Length < Envelope.TagBytes)
            return null;
        var plain = new byte[Content.Length - Envelope.TagBytes];
        using var cipher = new AesGcm(key, Envelope.TagBytes);
        try { cipher.Decrypt(Nonce, Content.AsSpan(Envelope.TagBytes), Content.AsSpan(..Envelope.TagBytes), plain); }
        catch (AuthenticationTagMismatchException) { return null; }
        return plain;
    }

    // Each key encrypts once.
    private static readonly byte[] Nonce = new byte[Envelope.NonceBytes];
}
