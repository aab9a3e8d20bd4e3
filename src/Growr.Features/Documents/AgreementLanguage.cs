using System.Globalization;
using Growr.Features.Core.Wording;

namespace Growr.Features.Documents;

/// <summary>
/// The sentences, dates and numbers of a borrower's papers in one language. They are signed, so they depend on neither
/// the wording of the pages nor the machine's cultures. The files in Texts serve versions 4 to 9 of the agreement and
/// version 1 of a new plan. A released sentence never changes: a correction is a new sentence of a new version.
/// </summary>
internal sealed class AgreementLanguage
{
    public static readonly Catalog Catalog = new(typeof(AgreementLanguage).Assembly, "agreement/", "fr", "sw", "es");

    public static readonly AgreementLanguage English = new(null);

    private readonly Catalog.Language? _texts;
    private readonly NumberFormatInfo _numbers = new();
    private readonly DateTimeFormatInfo _days = new();

    /// <param name="code">One of <see cref="Translations"/>; null for English.</param>
    public AgreementLanguage(string? code)
    {
        if (code is null)
            return;
        _texts = Catalog.Find(code) ?? throw new InvalidOperationException($"There are no agreements in {code}.");
        (_numbers.NumberGroupSeparator, _numbers.NumberDecimalSeparator) = (Say(","), Say("."));
        _days.MonthGenitiveNames = _days.MonthNames = [.. Say("monthNames").Split(' '), ""];
        _days.DayNames = Say("dayNames").Split(' ');
    }

    public static IEnumerable<string> Translations => Catalog.Languages.Skip(1).Select(language => language.Code);

    /// <summary>What follows the version in the name of a text.</summary>
    public string Suffix => _texts is null ? "" : $"/{_texts.Code}";

    /// <summary>A missing text is a fault, because nobody should sign a paper in two languages.</summary>
    public string Say(Phrase english) => _texts is null ? english.ToString() : Catalog.Hole().Replace(
        _texts.Texts[english.Template ?? english.ToString()],
        hole => $"{english.Values[int.Parse(hole.Groups[1].ValueSpan, CultureInfo.InvariantCulture)]}");

    public string Day(DateOnly day, string format = "d MMMM yyyy") => day.ToString(Say(format), _days);

    public string Name(Weekday day) => _days.GetDayName(Enum.Parse<DayOfWeek>($"{day}"));

    public string Text(Money amount) => $"{Number(amount)} {amount.Currency.Code}";

    public string Number(Money amount) => ((decimal)amount.MinorUnits / amount.Currency.MinorUnitsPerUnit)
        .ToString($"N{amount.Currency.Digits}", _numbers);

    public string Rate(RateE4 rate) =>
        $"{rate}".Replace(".", _numbers.NumberDecimalSeparator, StringComparison.Ordinal);

    public string Rounded(RateE4 rate) =>
        decimal.Parse(rate.ToString(), CultureInfo.InvariantCulture).ToString("0.##", _numbers);
}
