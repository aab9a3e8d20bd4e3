using System.Security.Cryptography;
using NSec.Cryptography;

namespace Growr.Features.Backups.Age;

/// <summary>The secret that opens backups. It is an X25519 identity of age, and no node stores it.</summary>
internal sealed class RecoveryKey : IAgeIdentity
{
    /// <summary>How many of its last characters show that somebody has the paper.</summary>
    public const int EndingChars = 6;

    private readonly byte[] _secret;

    private RecoveryKey(byte[] secret)
    {
        _secret = secret;
        using var key = Import();
        Recipient = new(key.PublicKey);
    }

    public AgeRecipient Recipient { get; }

    public static RecoveryKey New() => new(RandomNumberGenerator.GetBytes(SecretBytes));

    /// <summary>
    /// Reads a file of age-keygen, or a key that was typed from paper with any spaces, line breaks and case. Returns
    /// null if it is mistyped.
    /// </summary>
    public static RecoveryKey? Parse(string text)
    {
        var typed = text.Split('\n').Where(line => !line.StartsWith('#')).SelectMany(line => line)
            .Where(letter => !char.IsWhiteSpace(letter));
        return LongBech32.Read(Prefix, string.Concat(typed).ToLowerInvariant()) is { } groups
            && LongBech32.BytesOf(groups) is { Length: SecretBytes } secret ? new(secret) : null;
    }

    public string Reveal() => LongBech32.Write(Prefix, LongBech32.GroupsOf(_secret)).ToUpperInvariant();

    /// <summary>Returns null if the other key has a low order.</summary>
    public SharedSecret? Agree(AgeRecipient other)
    {
        using var key = Import();
        return KeyAgreementAlgorithm.X25519.Agree(key, other.Key);
    }

    public byte[] Unwrap(IReadOnlyList<AgeStanza> stanzas, string name) =>
        stanzas.Where(stanza => stanza.Words[0] == AgeRecipient.Type).Select(Open).OfType<byte[]>().FirstOrDefault()
        ?? throw new UserError(
            $"This recovery key does not open {name}. Use the key that the node had when it made this backup.");

    private byte[]? Open(AgeStanza stanza)
    {
        if (stanza.Words is not [_, var share] || AgeRecipient.Of(AgeHeader.Decode(share)) is not { } sender)
            throw AgeHeader.Damaged;
        using var shared = Agree(sender) ?? throw AgeHeader.Damaged;
        using var wrapping = Recipient.WrappingKey(shared, sender);
        return stanza.Open(wrapping);
    }

    private Key Import() => Key.Import(KeyAgreementAlgorithm.X25519, _secret, KeyBlobFormat.RawPrivateKey);

    private const string Prefix = "age-secret-key-";
    private const int SecretBytes = 32;
}
