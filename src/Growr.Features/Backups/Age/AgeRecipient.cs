using NSec.Cryptography;

namespace Growr.Features.Backups.Age;

/// <summary>The public half of a <see cref="RecoveryKey"/>, written as <c>age1…</c>. It can only encrypt.</summary>
/// <remarks>Source: c2sp.org/age, "The X25519 recipient type".</remarks>
internal sealed class AgeRecipient(PublicKey key) : IAgeRecipient
{
    public const string Type = "X25519";

    public PublicKey Key => key;

    public byte[] Bytes => key.Export(KeyBlobFormat.RawPublicKey);

    /// <summary>Returns null for a mistyped text, and for a weak key whose files anybody could open.</summary>
    public static AgeRecipient? Parse(string text)
    {
        if (LongBech32.Read(Prefix, text.Trim()) is not { } groups || Of(LongBech32.BytesOf(groups)) is not { } found)
            return null;
        using var shared = RecoveryKey.New().Agree(found);
        return shared is null ? null : found;
    }

    public static AgeRecipient? Of(byte[] bytes) =>
        PublicKey.TryImport(KeyAgreementAlgorithm.X25519, bytes, KeyBlobFormat.RawPublicKey, out var key)
            ? new(key!)
            : null;

    public AgeStanza Wrap(byte[] fileKey)
    {
        var once = RecoveryKey.New();
        using var shared = once.Agree(this)!;
        using var wrapping = WrappingKey(shared, once.Recipient);
        return AgeStanza.Of([Type, AgeHeader.Encode(once.Recipient.Bytes)], wrapping, fileKey);
    }

    public Key WrappingKey(SharedSecret shared, AgeRecipient sender) => KeyDerivationAlgorithm.HkdfSha256
        .DeriveKey(shared, [.. sender.Bytes, .. Bytes], "age-encryption.org/v1/X25519"u8, AgeChunks.Cipher);

    public override string ToString() => LongBech32.Write(Prefix, LongBech32.GroupsOf(Bytes));

    private const string Prefix = "age";
}
