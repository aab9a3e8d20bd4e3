using System.Text.Json;
using Growr.Features.Relays;

namespace Growr.Features.Nostr;

/// <summary>A signed event, and how far it has come to its relays. Only posts are kept afterwards.</summary>
internal sealed class EventRow
{
    public required string Id { get; init; }
    public required string TenantId { get; init; }
    public required string ProjectKey { get; init; }
    public required int Kind { get; init; }
    public required string Json { get; init; }

    /// <summary>No two posts of a project have the same.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>The relays that a giver has named, with spaces between them; null for those of the operator.</summary>
    public string? Relays { get; private init; }

    /// <summary>The relays that have it, in the same form.</summary>
    public string Reached { get; private set; } = "";

    /// <summary>When the first relay had it.</summary>
    public DateTimeOffset? SentAt { get; private set; }

    /// <summary>Null when there is nothing left to try.</summary>
    public DateTimeOffset? DueAt { get; set; }

    /// <summary>Null while it is tried without end: a profile or post that no relay has.</summary>
    public DateTimeOffset? EndsAt { get; private set; }

    public int Tries { get; private set; }
    public NostrProblem? Problem { get; private set; }

    /// <summary>The words of the relay that refused it.</summary>
    public string? Reason { get; private set; }

    public static EventRow Of(
        TenantId tenant, ProjectKey project, NostrEvent signed, DateTimeOffset now, IEnumerable<Uri>? relays = null,
        string? id = null) => new()
        {
            Id = id ?? signed.Id,
            TenantId = tenant.Value,
            ProjectKey = project.Value,
            Kind = signed.Kind,
            Json = signed.ToJson(),
            At = now,
            DueAt = DateTimeOffset.UnixEpoch,
            Relays = relays is null ? null : Joined(relays),
            EndsAt = relays is null ? null : now + TriedFor,
        };

    public static Uri[] Split(string relays) =>
        [.. relays.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(relay => new Uri(relay))];

    /// <summary>A text of the event, without the cost of checking its signature.</summary>
    public string Text(string name) => JsonElement.Parse(Json).Text(name)!;

    /// <summary>Takes the outcome of one try at each relay that lacked it.</summary>
    public void Note(IReadOnlyList<Delivery> tried, DateTimeOffset now)
    {
        Reached = Joined(Split(Reached).Union(tried.Where(one => one.Problem is null).Select(one => one.Relay)));
        if (Reached.Length > 0 && SentAt is null) (SentAt, EndsAt) = (now, EndsAt ?? now + TriedFor);
        var worst = tried.MaxBy(one => one.Problem);
        (Problem, Reason) = SentAt is null ? (worst?.Problem, worst?.Reason) : (null, null);
        DueAt = worst?.Problem is null || now >= EndsAt ? null : now + Pauses.PauseAfter(++Tries);
    }

    public void SendAgain(DateTimeOffset now) =>
        (Reached, Tries, DueAt, EndsAt) = ("", 0, now, SentAt is null ? null : now + TriedFor);

    private static string Joined(IEnumerable<Uri> relays) => string.Join(' ', relays.Select(one => one.AbsoluteUri));

    private static readonly Backoff Pauses = Backoff.Doubling(TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(1280));
    private static readonly TimeSpan TriedFor = TimeSpan.FromDays(1);
}

/// <summary>How one try at one relay ended.</summary>
internal sealed record Delivery(Uri Relay, NostrProblem? Problem, string? Reason = null);
