using System.Collections;
using System.Collections.Concurrent;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace Growr.Web.Api.Types;

/// <summary>
/// Turns values into what GraphQL writes. Records stay as they are, so only fields that are asked for cost anything.
/// Single values get the form they have on the wire.
/// </summary>
internal static class RecordValues
{
    public static object? Shown(object? value) => value switch
    {
        null or string or bool or int or long => value,
        JsonObject json => new GivenJson(json),
        Money money => new MoneyText(money.ToDecimalString(), money.Currency.Code),
        IEnumerable items => items.Cast<object?>().Select(Shown).ToList(),
        Enum name => Names.GetOrAdd(name, NameOf),
        DateOnly or DateTimeOffset or RateE4 or FactorE4 or Currency => OnTheWire(value),
        ValueType id when IdAttribute.IsTyped(id.GetType()) => OnTheWire(id),
        _ => value,
    };

    // The serializer would compile a converter for each enumeration of the schema, at every start.
    private static string NameOf(Enum value) =>
        value.GetType().GetField($"{value}")!.GetCustomAttribute<JsonStringEnumMemberNameAttribute>()?.Name
        ?? JsonNamingPolicy.SnakeCaseUpper.ConvertName($"{value}");

    private static string? OnTheWire(object value) =>
        JsonSerializer.SerializeToElement(value, value.GetType(), Wire).GetString();

    private static readonly ConcurrentDictionary<Enum, string?> Names = [];
    private static readonly JsonSerializerOptions Wire = WireTypes.JsonOptions();
}

/// <summary>An amount of money.</summary>
/// <param name="Amount">Decimal number as text, in whole units of the currency: "1250.50" means 1,250.50 shillings,
/// not cents.</param>
/// <param name="Currency">Currency by its ISO 4217 code, such as KES, or the code of a token.</param>
internal sealed record MoneyText(string Amount, string Currency);
