using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Tenancy;

/// <summary>How much of the node an organization may use. A limit that is null does not apply.</summary>
public sealed record Quota
{
    /// <summary>No limits.</summary>
    public static readonly Quota None = new();

    /// <summary>Changes that its people may send in one second.</summary>
    public int? CommandsPerSecond { get; init; }

    /// <summary>GraphQL requests of its people that are worked on at the same time. Further ones wait.</summary>
    public int? ConcurrentRequests { get; init; }

    /// <summary>Bytes of events, documents, attachments, people and audit log at which nothing new can begin.</summary>
    public long? StoredBytes { get; init; }

    /// <summary>
    /// Text messages in a month of UTC, beyond which reminders and news of credentials are not sent. All others still
    /// are, such as codes and receipts.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? TextsPerMonth { get; init; }

    /// <summary>VALIDATION for a limit that allows nothing; null if all are possible.</summary>
    public Refusal? Fault() =>
        FaultOf("commandsPerSecond", CommandsPerSecond)
        ?? FaultOf("concurrentRequests", ConcurrentRequests)
        ?? FaultOf("storedBytes", StoredBytes)
        ?? FaultOf("textsPerMonth", TextsPerMonth);

    private static Refusal? FaultOf(string name, long? limit) =>
        limit < 1
            ? new Refusal(Codes.Validation, $"{name} is {limit}. Give at least 1, or null for no limit.")
            {
                Field = $"quota.{name}",
            }
            : null;
}
