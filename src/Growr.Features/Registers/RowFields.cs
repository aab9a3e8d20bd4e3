using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Growr.Features.Registers;

/// <summary>Reads the fields of a book's row.</summary>
internal static class RowFields
{
    public static string Text(this JsonObject row, string name) => row[name]!.GetValue<string>();

    public static string? TextOrNull(this JsonObject row, string name) => row[name]?.GetValue<string>();

    public static Money Amount(this JsonObject row, string name, Currency currency) =>
        Money.Parse(row.Text(name), currency);

    public static DateOnly Day(this JsonObject row, string name) =>
        DateOnly.ParseExact(row.Text(name), "yyyy-MM-dd", CultureInfo.InvariantCulture);

    /// <summary>One of an enumeration, by its code.</summary>
    public static T Code<T>(this JsonObject row, string name)
        where T : struct, Enum => row[name].Deserialize<T>(Options);

    // Made once: with options of their own each row would take a hundred times as long.
    private static readonly JsonSerializerOptions Options = WireTypes.JsonOptions();
}
