using System.Globalization;
using System.Text.RegularExpressions;
using Growr.Actors.Statements;
using Growr.Features.Core.Wording;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Portals;

/// <summary>
/// What a person has filled in. A value that cannot be read throws <see cref="RefusedError"/>, which names its field.
/// </summary>
internal sealed partial class SentForm(IFormCollection form, Words words)
{
    /// <summary>The field that names which form of a page it is.</summary>
    public const string NameField = "form";

    /// <summary>The button that asks for the form back, with an answer or more rows, and changes nothing.</summary>
    public const string TryOutField = "tryOut";

    /// <summary>Begins the name of a hidden field with the value that another field was shown with.</summary>
    public const string Before = "before.";

    /// <summary>What others have saved since the form was shown. Its fields add to this when they are drawn.</summary>
    public List<(string Label, string Text)> Changes { get; } = [];

    public string Name => this[NameField];

    public bool IsTryOut => this[TryOutField] == "yes";

    /// <summary>The name before its colon.</summary>
    public string Kind => Name.Split(':')[0];

    /// <summary>The name behind its colon: the row that the form is about.</summary>
    public string Key => Name.Split(':', 2) is [_, var key] && Ids.IsValid(key) ? key : throw Unknown;

    public RefusedError Unknown => new(Codes.Validation, words["This form could not be read. Fill it in again."]);

    /// <summary>As it was typed; empty if it is not there.</summary>
    public string this[string field] => form[field].FirstOrDefault()?.Replace("\0", "", StringComparison.Ordinal) ?? "";

    /// <summary>The names of all that was sent. Browsers do not send a box without a tick.</summary>
    public IEnumerable<string> Fields => form.Keys.Where(name => !name.StartsWith(Before, StringComparison.Ordinal))
        .Concat(form.Files.Select(file => file.Name));

    public bool Has(string field) => Fields.Contains(field);

    /// <summary>Those values of a <see cref="Parts.Ticks"/> that have a tick.</summary>
    public IEnumerable<T> Ticked<T>(string field, IEnumerable<T> values) =>
        values.Where(value => this[$"{field}-{value}"] == "yes");

    public string? Optional(string field) => this[field].Trim() is { Length: > 0 } text ? text : null;

    public string Text(string field) =>
        Optional(field) ?? throw RefusedError.Invalid(field, words["Fill in the marked field."]);

    public string Id(string field) => Input.Id(Text(field), field);

    /// <summary>As the import reads it, also with a name of the currency: Ksh 1,500.</summary>
    public Money Amount(string field, Currency currency) =>
        TypedAmount.TryRead(Text(field), currency, out var amount, out var problem)
        || TypedAmount.TryRead(WithoutName(Text(field), currency), currency, out amount, out _)
            ? amount
            : throw RefusedError.Invalid(field, problem);

    /// <summary>The same for a form that is still being filled in; null if it cannot be read.</summary>
    public Money? ReadableAmount(string field, Currency currency) =>
        TypedAmount.TryRead(this[field].Trim(), currency, out var amount, out _)
        || TypedAmount.TryRead(WithoutName(this[field].Trim(), currency), currency, out amount, out _)
            ? amount
            : null;

    public int Number(string field) =>
        int.TryParse(Digits(field), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : throw RefusedError.Invalid(field, words["Write a whole number, such as 6."]);

    public int? OptionalNumber(string field) => Optional(field) is null ? null : Number(field);

    /// <summary>With commas or spaces between them; none for an empty field.</summary>
    public IEnumerable<int> Numbers(string field) =>
        from part in this[field].Split([',', ' '], StringSplitOptions.RemoveEmptyEntries)
        select int.TryParse(TypedText.WithPlainDigits(part), NumberStyles.None, CultureInfo.InvariantCulture,
            out var one)
            ? one
            : throw RefusedError.Invalid(field, words["Write a whole number, such as 6."]);

    public RateE4 Percent(string field) =>
        RateE4.TryParse(Digits(field).TrimEnd('%', ' ').Replace(',', '.'), out var rate)
            ? rate
            : throw RefusedError.Invalid(field, words["Write a percentage, such as 18 or 12.5."]);

    public DateOnly Day(string field) =>
        DateOnly.TryParseExact(Digits(field), "yyyy-MM-dd", CultureInfo.InvariantCulture, default, out var day)
        && day.Year is >= 1900 and < 3000
            ? day
            : throw RefusedError.Invalid(field, words["Write the date like 2026-12-31."]);

    public DateOnly? OptionalDay(string field) => Optional(field) is null ? null : Day(field);

    public T Choice<T>(string field) where T : struct, Enum => Enum.GetNames<T>().Contains(this[field])
        ? Enum.Parse<T>(this[field])
        : throw RefusedError.Invalid(field, words["Choose one of the list."]);

    /// <summary>For a question that has no default.</summary>
    public bool YesOrNo(string field) => this[field] is "yes" or "no"
        ? this[field] == "yes"
        : throw RefusedError.Invalid(field, words["Choose one of the list."]);

    public Stream OpenFile() => form.Files.GetFile("file") is { Length: > 0 } file
        ? file.OpenReadStream()
        : throw RefusedError.Invalid("file", words["Choose a file."]);

    public T? OptionalChoice<T>(string field) where T : struct, Enum =>
        Optional(field) is null ? null : Choice<T>(field);

    private string Digits(string field) => TypedText.WithPlainDigits(Text(field));

    /// <summary>Takes away what people call this currency, such as Ksh. The name of another one stays.</summary>
    private static string WithoutName(string amount, Currency currency) => CurrencyName().Replace(amount, name =>
        CurrencyNames.TryParse(name.Value, currency, out var named) && named == currency ? "" : name.Value);

    // A point belongs to the name only behind a letter: $.50 is not 50.
    [GeneratedRegex(@"^[\p{L}\p{Sc}]{1,9}((?<=\p{L})[./])?|(F )?[\p{L}\p{Sc}]{1,9}\.?$")]
    private static partial Regex CurrencyName();
}
