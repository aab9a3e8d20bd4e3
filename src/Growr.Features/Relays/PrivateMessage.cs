using System.Security.Cryptography;

namespace Growr.Features.Relays;

/// <summary>A message of NIP-17. Relays see who gets it, but neither who sent it nor when.</summary>
internal static class PrivateMessage
{
    /// <summary>Wrapping the same arguments again gives the same inner ID, so clients show one message.</summary>
    public static NostrEvent Wrap(NostrKey from, string to, long createdAt, string text)
    {
        var message = NostrEvent.Unsigned(from.Public, MessageKind, createdAt, [["p", to]], text);
        return Around(Around(message, from, SealKind, []), NostrKey.New(), WrapKind, [["p", to]]);

        NostrEvent Around(NostrEvent inner, NostrKey key, int kind, string[][] tags) => key.Sign(
            kind, createdAt - RandomNumberGenerator.GetInt32(BlurSeconds), tags,
            Nip44.Between(key, to).Encrypt(inner.ToJson()));
    }

    public const int WrapKind = 1059;

    /// <summary>The event that lists the relays on which somebody reads private messages.</summary>
    public const int InboxKind = 10050;

    private const int MessageKind = 14;
    private const int SealKind = 13;

    /// <summary>Clients look two days back, and delivery may take one.</summary>
    private const int BlurSeconds = 24 * 3600;
}
