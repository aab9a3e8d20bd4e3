using Growr.Features.Accounts.Delivery;

namespace Growr.Features.Notifications;

/// <summary>A text message that waits. It is removed when it was sent, and noted as a <see cref="SentRow"/>.</summary>
internal sealed class TextRow
{
    /// <summary>The same for the same message, however often it is made.</summary>
    public required string Id { get; init; }
    public required string TenantId { get; init; }
    public required string UserId { get; init; }
    public required MessageKind Kind { get; init; }

    /// <summary>Sealed: the words, or the JSON of a <see cref="TextCause"/>.</summary>
    public required string Text { get; init; }

    /// <summary>Null where <see cref="Text"/> has the words.</summary>
    public string? CauseType { get; init; }

    /// <summary>Among those that are due at the same time.</summary>
    public long Order { get; set; }
    public required DateTimeOffset DueAt { get; set; }

    /// <summary>From then on it is no longer true, or of no use.</summary>
    public required DateTimeOffset EndsAt { get; init; }
    public int Tries { get; set; }
}
