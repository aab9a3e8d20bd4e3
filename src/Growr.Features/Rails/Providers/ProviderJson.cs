using System.Globalization;
using System.Text.Json;

namespace Growr.Features.Rails.Providers;

/// <summary>Reads the JSON of providers, in which a field may be a number today and a string tomorrow.</summary>
internal static class ProviderJson
{
    /// <summary>The JSON in a text; an undefined element if there is none.</summary>
    public static JsonElement Parse(string text)
    {
        try
        {
            using var document = JsonDocument.Parse(text);
            return document.RootElement.Clone();
        }
        catch (JsonException)
        {
            return default;
        }
    }

    /// <summary>A field of an object; an undefined element if there is none.</summary>
    public static JsonElement Field(this JsonElement json, string name)
    {
        try
        {
            return json.ValueKind == JsonValueKind.Object && json.TryGetProperty(name, out var field) ? field : default;
        }
        catch (InvalidOperationException)
        {
            // Half of a surrogate pair is valid JSON, but not a string.
            return default;
        }
    }

    /// <summary>A field that is a string or a number, trimmed; null if it is empty or anything else.</summary>
    public static string? TextOf(this JsonElement json, string name)
    {
        var field = json.Field(name);
        if (field.ValueKind == JsonValueKind.Number) return field.GetRawText();
        if (field.ValueKind != JsonValueKind.String) return null;
        try
        {
            return field.GetString()?.Trim() is { Length: > 0 } text ? text : null;
        }
        catch (InvalidOperationException)
        {
            return null;
        }
    }

    /// <summary>The objects of a list. A list of one may come without brackets, and lists may be nested.</summary>
    public static IEnumerable<JsonElement> Objects(this JsonElement json)
    {
        if (json.ValueKind == JsonValueKind.Array) return json.EnumerateArray().SelectMany(item => item.Objects());
        return json.ValueKind == JsonValueKind.Object ? new[] { json } : Array.Empty<JsonElement>();
    }

    /// <summary>The text if it is a short code or ID; null for free text, which may name people.</summary>
    public static string? CodeOf(string? text) =>
        text is { Length: > 0 and <= CodeLengthMax }
        && text.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '_' or '.' or '-')
            ? text
            : null;

    /// <summary>The text if it can be the ID of a payment: a code with a letter or a digit.</summary>
    public static string? ProofOf(string? text) => CodeOf(text)?.Any(char.IsAsciiLetterOrDigit) == true ? text : null;

    /// <summary>An amount above zero. Zeros beyond the currency's digits are accepted; nothing is rounded.</summary>
    public static Money? AmountOf(string? text, Currency currency)
    {
        if (text is null) return null;
        var plain = text.Contains('.', StringComparison.Ordinal) ? text.TrimEnd('0') : text;
        if (plain.EndsWith('.')) plain = plain[..^1];
        return Money.TryParse(plain, currency, out var amount) && amount.IsPositive ? amount : null;
    }

    /// <summary>An amount that may also be zero or below; null for anything else.</summary>
    public static Money? BalanceOf(string? text, Currency currency) =>
        text is ['-', .. var owed] ? Money.Zero(currency) - AmountOf(owed, currency)
        : text is ['0', ..] && text.Trim('0', '.') is "" ? Money.Zero(currency)
        : AmountOf(text, currency);

    /// <summary>An amount as providers take it: without decimals if it is whole.</summary>
    public static string Write(Money amount) => amount.MinorUnits % amount.Currency.MinorUnitsPerUnit == 0
        ? (amount.MinorUnits / amount.Currency.MinorUnitsPerUnit).ToString(CultureInfo.InvariantCulture)
        : amount.ToDecimalString();

    private const int CodeLengthMax = 60;
}
