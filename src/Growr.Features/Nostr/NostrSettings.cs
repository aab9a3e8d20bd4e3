namespace Growr.Features.Nostr;

/// <summary>The relays that the operator has named. Without one, nothing is published.</summary>
internal sealed record NostrSettings(IReadOnlyList<Uri> Relays)
{
    public bool IsOn => Relays.Count > 0;

    /// <summary>How long a relay may take for an answer.</summary>
    public TimeSpan Patience { get; init; } = TimeSpan.FromSeconds(15);
}
