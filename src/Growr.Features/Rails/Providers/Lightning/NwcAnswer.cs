using System.Globalization;
using System.Text.Json;

namespace Growr.Features.Rails.Providers.Lightning;

/// <summary>What a wallet has answered.</summary>
/// <param name="Result">Undefined after an error.</param>
/// <param name="Error">The wallet's code, or one of those below. Never its free text, which may name people.</param>
internal sealed record NwcAnswer(JsonElement Result, string? Error = null)
{
    public const string NoAnswer = "NO_ANSWER", Unreadable = "UNREADABLE", NotFound = "NOT_FOUND";
    public const string RateLimited = "RATE_LIMITED", RelayRefused = "RELAY_REFUSED";

    public static NwcAnswer Silence { get; } = new(default, NoAnswer);

    /// <summary>Why there is no usable result, for admins.</summary>
    public Refusal Refusal => Unavailable(NwcAdvice.ForCall(this));

    /// <summary>The words with which a relay has refused the request. It cannot read what that contains.</summary>
    public string? Reason { get; init; }

    /// <summary>Whether the wallet has said nothing. A relay may pass on a request that it claims to refuse.</summary>
    public bool IsSilence => Error is NoAnswer or RelayRefused;

    public bool IsTransient => IsSilence || Error == RateLimited;

    /// <summary>Whether the error comes before any try to pay. Wallets give the others after paying, too.</summary>
    public bool IsRefusedOutright => Error is "INSUFFICIENT_BALANCE" or "QUOTA_EXCEEDED" or RateLimited
        or "RESTRICTED" or "UNAUTHORIZED" or "NOT_IMPLEMENTED";

    public static NwcAnswer Read(string method, string? text)
    {
        var body = ProviderJson.Parse(text ?? "");
        if (body.Field("error").TextOf("code") is { } code)
            return new(default, ProviderJson.CodeOf(code) ?? Unreadable);
        return body.TextOf("result_type") == method && body.Field("result").ValueKind == JsonValueKind.Object
            ? new(body.Field("result"))
            : new(default, Unreadable);
    }

    public static Refusal Unavailable(Phrase why) => new(Codes.RailUnavailable, why) { Retryable = true };

    public override string ToString() => Error ?? "result";
}

internal static class LightningJson
{
    /// <summary>A whole number from 0 to the millisatoshis of all bitcoins; null for anything else.</summary>
    public static long? NumberIn(string? text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
        && number <= Bolt11.MsatMax ? number : null;

    public static long? NumberOf(this JsonElement json, string name) => NumberIn(json.TextOf(name));

    /// <summary>A time in Unix seconds. Some wallets write 0 for none.</summary>
    public static DateTimeOffset? TimeOf(this JsonElement json, string name) =>
        json.NumberOf(name) is > 0 and <= uint.MaxValue and long seconds
            ? DateTimeOffset.FromUnixTimeSeconds(seconds)
            : null;
}
