using System.Text.Json;

namespace Growr.Features.Relays;

/// <summary>One question to a relay, and what has come for it: an event to send, a filter, or both.</summary>
internal sealed class Exchange(NostrEvent? sent, NostrFilter? filter, string subscription)
{
    private int _wrongEvents;

    /// <summary>True when the answer is whole. Nothing changes afterwards.</summary>
    public TaskCompletionSource<bool> Ended { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public List<NostrEvent> Found { get; } = [];

    public RelayAnswer? Answer { get; private set; }

    public string? Closing => filter is null ? null : $"[\"CLOSE\",\"{subscription}\"]";

    /// <summary>The subscription goes first, because relays do not store the answers of wallets.</summary>
    public IEnumerable<string> Opening()
    {
        if (filter is not null) yield return $"[\"REQ\",\"{subscription}\",{filter.ToJson()}]";
        if (sent is not null) yield return $"[\"EVENT\",{sent.ToJson()}]";
    }

    /// <returns>Whether the message was of use here.</returns>
    public bool Take(JsonElement[] message)
    {
        if (Ended.Task.IsCompleted) return false;
        var (type, subject) = (Text(message, 0), Text(message, 1));
        if (type == "OK" && subject == sent?.Id && Answer is null) return TakeAnswer(message);
        return filter is not null && subject == subscription && type switch
        {
            "EVENT" => TakeEvent(NostrEvent.Read(message.ElementAtOrDefault(2)), filter),
            "EOSE" when sent is null => Ended.TrySetResult(true),
            "CLOSED" => TakeClosing(message),
            _ => false,
        };
    }

    private bool TakeAnswer(JsonElement[] message)
    {
        var reason = Reason(message, 3);
        var isAccepted = message.ElementAtOrDefault(2).ValueKind == JsonValueKind.True
            || reason.StartsWith("duplicate:", StringComparison.Ordinal);
        Answer = new RelayAnswer(isAccepted, reason);
        if (filter is null || !isAccepted) Ended.TrySetResult(filter is null);
        return true;
    }

    private bool TakeClosing(JsonElement[] message)
    {
        Answer = new RelayAnswer(false, Reason(message, 2));
        return Ended.TrySetResult(false);
    }

    private bool TakeEvent(NostrEvent? one, NostrFilter wanted)
    {
        if (one is not null && wanted.Matches(one) && !Found.Exists(other => other.Id == one.Id)) Found.Add(one);
        else if (++_wrongEvents > WrongEventsMax) Ended.TrySetResult(false);
        if (Found.Count >= wanted.Limit) Ended.TrySetResult(true);
        return true;
    }

    private static string Reason(JsonElement[] message, int place) =>
        string.Concat(Text(message, place).Where(letter => letter is >= ' ' and <= '~').Take(ReasonCharsMax));

    private static string Text(JsonElement[] message, int place) =>
        message.ElementAtOrDefault(place) is { ValueKind: JsonValueKind.String } text ? text.GetString()! : "";

    private const int ReasonCharsMax = 120;

    /// <summary>Each one costs the check of a signature.</summary>
    private const int WrongEventsMax = 100;
}

/// <summary>Whether a relay took an event, and its own words. It may still forget the event.</summary>
internal sealed record RelayAnswer(bool IsAccepted, string Reason);
