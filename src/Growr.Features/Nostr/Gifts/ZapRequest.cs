using Growr.Features.Relays;

namespace Growr.Features.Nostr.Gifts;

/// <summary>What a Nostr client sends when it asks for an invoice (NIP-57).</summary>
/// <param name="Text">Exactly as it came: the invoice has its hash, and the receipt quotes it.</param>
/// <param name="Event">The same, read and verified.</param>
internal sealed record ZapRequest(string Text, NostrEvent Event)
{
    public IEnumerable<string> Relays => Event.Tags.Where(tag => tag is ["relays", ..]).SelectMany(tag => tag[1..]);

    /// <summary>Signed with a key that was thrown away, so that nobody would read a message to it.</summary>
    public bool IsAnonymous => Event.Values("anon") is not [];

    /// <summary>Reads a request that was checked before it was stored.</summary>
    public static ZapRequest Stored(string text) =>
        new(text, NostrEvent.Read(text) ?? throw new InvalidDataException("A zap request is damaged."));

    /// <returns>Null if it asks for this amount for this project's key.</returns>
    public static Refusal? RefusalOf(string text, string project, long millisat)
    {
        if (text.Length > CharsMax || NostrEvent.Read(text) is not { Kind: EventKinds.ZapRequest } request)
            return new(Codes.Validation, "The zap request is malformed, too long or not signed correctly.");
        if (request.Values("p") is not [var to] || to != project || request.Values("P").Length > 1
            || !IsNoneOrOne("e", id => NostrKey.IsHex(id))
            || !IsNoneOrOne("a", place => place.Split(':') is [var kind, var author, _, ..]
                && ushort.TryParse(kind, out _) && NostrKey.IsHex(author)))
            return new(Codes.Validation, "A zap request must name only this project, and at most one post.");
        return IsNoneOrOne("amount", amount => amount == $"{millisat}")
            ? null
            : new(Codes.Validation, "The zap request names another amount.");

        bool IsNoneOrOne(string tag, Func<string, bool> isRight) =>
            request.Values(tag) is { Length: <= 1 } values && values.All(isRight);
    }

    /// <summary>It has the time of the payment, so making it again gives the same event.</summary>
    public NostrEvent Receipt(NostrKey signer, string invoice, DateTimeOffset paidAt) => signer.Sign(
        EventKinds.ZapReceipt, paidAt.ToUnixTimeSeconds(),
        [
            .. Event.Tags.Where(tag => tag is ["p" or "e" or "a" or "k", _, ..]).Select(tag => tag[..2]),
            ["P", Event.Author], ["bolt11", invoice], ["description", Text],
        ], "");

    private const int CharsMax = 4_000;
}
