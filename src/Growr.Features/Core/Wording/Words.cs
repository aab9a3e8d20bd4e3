using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Identity.Schemas;

namespace Growr.Features.Core.Wording;

/// <summary>
/// The words of the pages in one language, and how it writes numbers and days. Pages write English, which is the key
/// in the files under <c>Pages/</c>; en.json has only better names for some codes and labels. <c>Formats/</c> has
/// each language's own name and its way to write amounts.
/// </summary>
internal sealed class Words
{
    public static readonly Catalog Catalog = new(typeof(Words).Assembly, "words/");
    public static readonly Catalog Formats = new(typeof(Words).Assembly, "formats/");

    private readonly Catalog.Language _texts, _formats;

    private Words(Translation language) =>
        (Language, _texts, _formats) = (language, Catalog.In(language.Code), Formats.In(language.Code));

    public static IReadOnlyList<Words> All { get; } = [.. Translation.All.Select(language => new Words(language))];

    public Translation Language { get; }

    public string OwnName => _formats.Say("ownName");

    public IReadOnlyDictionary<string, string> Texts => _texts.Texts;

    private NumberFormatInfo Numbers => field ??= new()
    {
        NumberGroupSeparator = _formats.Say("groupSeparator"),
        NumberDecimalSeparator = _formats.Say("decimalSeparator"),
    };

    /// <summary>A text, with amounts, days and numbers in its holes as this language writes them.</summary>
    public string this[string english, params object?[] values] => _texts.Translate(english, hole => Of(values[hole]));

    public static Words Of(Translation language) => All.Single(words => words.Language == language);

    /// <summary>The English name of a code: MobileMoney, MOBILE_MONEY and mobile-money are "Mobile money".</summary>
    public static string KeyOf(string code)
    {
        var words = JsonNamingPolicy.SnakeCaseLower.ConvertName(code.Replace('.', '_').Replace('-', '_'));
        return words.Length == 0 ? "" : char.ToUpperInvariant(words[0]) + words[1..].Replace('_', ' ');
    }

    public string Name(object code) => KeyOf($"{code}") is var key ? _texts.Find(key) ?? key : "";

    /// <summary>The kind of a credential by its type; one of others keeps its type.</summary>
    public string Credential(string type) => CredentialCategory.OfType(type) is { } known ? Name(known.Name) : type;

    /// <summary>The kinds of credentials that criteria name, also where only their shape may be seen.</summary>
    public IEnumerable<string> CredentialsIn(string criteria) =>
        from wanted in JsonNode.Parse(criteria)!["credentials"]!.AsArray()
        select wanted!["categories"]?[0] is { } kind
            ? Name($"{kind}")
            : Credential($"{wanted["types"]?[0] ?? wanted["id"]}");

    public IEnumerable<(string Value, string Text)> Options<T>(params T[] codes) where T : notnull =>
        codes.Select(code => ($"{code}", Name(code)));

    public string Count(int count, string one, string many) =>
        this[count == 1 || (count == 0 && _formats.Say("zeroIs") == "singular") ? one : many, count];

    /// <summary>For a column, whose head has the currency.</summary>
    public string Number(Money? amount) =>
        amount is { IsZero: false } some ? Digits(some, some.Currency.Digits) : "–";

    /// <summary>For a headline: without cents, unless the currency's units are large.</summary>
    public string Round(Money? amount) => amount is { } some
        ? WithCurrency(Digits(some, some.Currency.Digits > 3 ? some.Currency.Digits : 0), some.Currency)
        : "–";

    public string Percent(int? whole) => Of(whole is { } some ? RateE4.FromPercent(some) : null);

    /// <summary>The library of phone numbers knows these names; the program has no other data of cultures.</summary>
    public string Country(string code) => PhoneNumbers.LocaleData.Data.TryGetValue(code, out var names)
        && (names.ContainsKey(Language.Code) || names.ContainsKey("en"))
            ? new PhoneNumbers.Locale("", code)
                .GetDisplayCountry(names.ContainsKey(Language.Code) ? Language.Code : "en")
            : code;

    public string MonthOfYear(DateOnly day) => $"{Month(day)}{Space}{day.Year}";

    public string Month(DateOnly day) => this[day.ToString("MMM", CultureInfo.InvariantCulture)];

    public string Of(object? value) => value switch
    {
        Money amount => WithCurrency(Digits(amount, amount.Currency.Digits), amount.Currency),
        DateOnly day => $"{day.Day}{Space}{Month(day)}{Space}{day.Year}",
        RateE4 rate => $"{(rate.Value / 10_000m).ToString("#,0.##", Numbers)}{Space}%",
        long number => number.ToString("N0", Numbers),
        int number => number.ToString("N0", Numbers),
        decimal number => number.ToString("#,0.##", Numbers),
        null => "–",
        _ => $"{value}",
    };

    /// <summary>The time of a loan, which is counted in instalments.</summary>
    public string Time(int periods, LoanTerms terms) => (periods * terms.PeriodEvery, terms.PeriodUnit) switch
    {
        (var count, PeriodUnit.Month) => Count(count, "{0} month", "{0} months"),
        (var count, PeriodUnit.Week) => Count(count, "{0} week", "{0} weeks"),
        var (count, _) => Count(count, "{0} day", "{0} days"),
    };

    private string Digits(Money amount, int decimals) =>
        ((decimal)amount.MinorUnits / amount.Currency.MinorUnitsPerUnit).ToString($"N{decimals}", Numbers);

    private string WithCurrency(string number, Currency currency) =>
        _formats.Say("amount", ("number", number), ("currency", $"{currency}"));

    // Lines do not break at it.
    private const string Space = "\u00a0";
}
