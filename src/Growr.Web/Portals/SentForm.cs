using System.Globalization;
using Growr.Features.Core.Wording;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Portals;

/// <summary>
/// What a person has filled in. A value that cannot be read throws <see cref="RefusedError"/>, which names its field.
/// </summary>
internal sealed class SentForm(IFormCollection form, Words words)
{
    /// <summary>The field that names which form of a page it is.</summary>
    public const string NameField = "form";

    public string Name => this[NameField];

    /// <summary>The name before its colon.</summary>
    public string Kind => Name.Split(':')[0];

    /// <summary>The name behind its colon: the row that the form is about.</summary>
    public string Key => Name.Split(':', 2) is [_, var key] && Ids.IsValid(key) ? key : throw Unknown;

    public RefusedError Unknown => new(Codes.Validation, words["This form could not be read. Fill it in again."]);

    /// <summary>As it was typed; empty if it is not there.</summary>
    public string this[string field] => form[field].FirstOrDefault()?.Replace("\0", "", StringComparison.Ordinal) ?? "";

    public string? Optional(string field) => this[field].Trim() is { Length: > 0 } text ? text : null;

    public string Text(string field) =>
        Optional(field) ?? throw RefusedError.Invalid(field, words["Fill in the marked field."]);

    public string Id(string field) => Input.Id(Text(field), field);

    public Money Amount(string field, Currency currency) =>
        TypedAmount.TryRead(Text(field), currency, out var amount, out var problem)
            ? amount
            : throw RefusedError.Invalid(field, problem);

    public int Number(string field) =>
        int.TryParse(Digits(field), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : throw RefusedError.Invalid(field, words["Write a whole number, such as 6."]);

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

    public T Choice<T>(string field) where T : struct, Enum => Enum.GetNames<T>().Contains(this[field])
        ? Enum.Parse<T>(this[field])
        : throw RefusedError.Invalid(field, words["Choose one of the list."]);

    public Stream OpenFile() => form.Files.GetFile("file") is { Length: > 0 } file
        ? file.OpenReadStream()
        : throw RefusedError.Invalid("file", words["Choose a file."]);

    public T? OptionalChoice<T>(string field) where T : struct, Enum =>
        Optional(field) is null ? null : Choice<T>(field);

    private string Digits(string field) => TypedText.WithPlainDigits(Text(field));
}
