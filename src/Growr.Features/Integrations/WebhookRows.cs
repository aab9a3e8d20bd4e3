using System.Security.Cryptography;

namespace Growr.Features.Integrations;

/// <summary>A place that hears of an organization's changes, and how far it has heard.</summary>
internal sealed class WebhookRow
{
    public required string Id { get; init; }
    public required string TenantId { get; init; }

    /// <summary>Encrypted, because receivers put secrets into their addresses.</summary>
    public required string SealedUrl { get; init; }

    /// <summary>As <see cref="NameList"/> writes them.</summary>
    public required string Topics { get; init; }

    public required string CreatedBy { get; init; }
    public required DateTimeOffset CreatedAt { get; init; }

    /// <summary>The secret follows from this and the node's own secret.</summary>
    public required string SecretId { get; set; }

    /// <summary>Of the secret before, which signs too until <see cref="FormerSecretEndsAt"/>.</summary>
    public string? FormerSecretId { get; set; }

    public DateTimeOffset? FormerSecretEndsAt { get; set; }

    /// <summary>The journal's offset up to which events have become messages.</summary>
    public required long Offset { get; set; }

    public DateTimeOffset? LastDeliveredAt { get; set; }

    /// <summary>The first failure since the last delivery.</summary>
    public DateTimeOffset? FailingSince { get; set; }

    /// <summary>Nothing is sent before, because the receiver was overloaded or away.</summary>
    public DateTimeOffset? PausedUntil { get; set; }

    public bool IsStopped { get; set; }

    /// <summary>Counts changes, so that of two at the same time one is made again.</summary>
    public long Version { get; set; }

    /// <summary>With a random part, so that the same command never makes a leaked secret again.</summary>
    public static string NewSecretId(string command) => $"{command}:{RandomNumberGenerator.GetHexString(32)}";

    /// <summary>The ID of the secret that a command has made; null if it is not one of the last two.</summary>
    public string? SecretMadeBy(string command) => ((string?[])[SecretId, FormerSecretId])
        .FirstOrDefault(id => id?.StartsWith($"{command}:", StringComparison.Ordinal) == true);
}

/// <summary>A message that its receiver has not taken yet. It is deleted when it was delivered.</summary>
internal sealed class WebhookMessageRow
{
    public required string WebhookId { get; init; }

    /// <summary>Of its event in the journal.</summary>
    public required long Offset { get; init; }

    public required string TenantId { get; init; }

    /// <summary>Of the messages about one loan only the oldest is sent.</summary>
    public required string LoanKey { get; init; }

    /// <summary>By which a receiver knows a repeat.</summary>
    public required string MessageId { get; init; }

    public required string Type { get; init; }
    public required string Body { get; init; }
    public int Tries { get; set; }
    public required DateTimeOffset DueAt { get; set; }

    /// <summary>The HTTP status of the last try; null without an answer.</summary>
    public int? LastStatus { get; set; }
}
