using System.Globalization;
using GraphQL.Types;

namespace Growr.Web.Api.Types;

/// <summary>A value that travels as text in a form of its own; the domain's own readers check it.</summary>
internal sealed class TextScalar : StringGraphType
{
    private readonly Func<string, string> _shown;

    private TextScalar(string name, string description, Func<string, string>? shown = null) =>
        (Name, Description, _shown) = (name, description, shown ?? (text => text));

    public static TextScalar Date => new("Date", "A calendar date, such as 2026-01-15.");
    public static TextScalar Rate => new("Rate", "Percent with at most 4 decimals: \"18\" is 18 %.");
    public static TextScalar Factor => new("Factor", "A decimal number with at most 4 decimals, such as \"2.5\".");
    public static TextScalar Currency => new("CurrencyCode",
        "Currency by its ISO 4217 code, such as KES, or the code of a token.");

    public static TextScalar Instant => new("Instant", "A UTC instant, such as 2026-01-15T08:30:00Z.", text =>
        DateTimeOffset.Parse(text, CultureInfo.InvariantCulture).UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture));

    public override object? Serialize(object? value) => value is string text ? _shown(text) : base.Serialize(value);
}

/// <summary>Whole numbers beyond 32 bits.</summary>
internal sealed class LongScalar : LongGraphType
{
    public LongScalar() => (Name, Description) = ("Long", "A whole number of up to 64 bits.");
}
