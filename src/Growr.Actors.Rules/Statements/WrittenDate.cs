using System.Globalization;
using System.Text.RegularExpressions;
using Growr.Actors.Common;

namespace Growr.Actors.Statements;

/// <summary>A date as a statement prints it. Where two numbers can both be the month, it has two readings.</summary>
/// <param name="DayFirst">Read with the day before the month; null when there is no such date.</param>
/// <param name="MonthFirst">Read the other way round; the same where only one reading exists.</param>
internal readonly partial record struct WrittenDate(DateOnly? DayFirst, DateOnly? MonthFirst)
{
    public DateOnly? In(DateOrder order) => order == DateOrder.DayFirst ? DayFirst : MonthFirst;

    /// <summary>The date at the beginning of a text; a time may follow.</summary>
    /// <param name="text">As the file has it.</param>
    /// <param name="date">Its readings.</param>
    /// <param name="bornBy">For a date of birth, the latest year. It can lie in the last century.</param>
    public static bool TryParse(string text, out WrittenDate date, int? bornBy = null)
    {
        date = default;
        text = TypedText.WithPlainDigits(TypedText.Visible(text)).Trim();
        if (text.Length is < ShortestLength or > LongestLength)
            return false;
        if (YearFirst().Match(text) is { Success: true } iso)
            date = Sure(Number(iso, "y"), Number(iso, "m"), Number(iso, "d"));
        else if (Numeric().Match(text) is { Success: true } numeric)
        {
            var (first, second, year) = (Number(numeric, "a"), Number(numeric, "b"), Year(Number(numeric, "y")));
            date = new WrittenDate(Day(year, second, first), Day(year, first, second));
        }
        else if (
            (Named().Match(text) is { Success: true } named ? named : NamedMonthFirst().Match(text)) is
            { Success: true } words
        )
            date = Sure(Year(Number(words, "y")), MonthOf(words.Groups["m"].Value), Number(words, "d"));
        else if (
            Serial().IsMatch(text)
            && double.Parse(text, CultureInfo.InvariantCulture) is <= SerialMax and var serial
            && (serial >= SerialMin || bornBy is not null)
        )
            date = OneDay(DateOnly.FromDateTime(DateTime.FromOADate(serial)));
        return date != default;

        WrittenDate Sure(int year, int month, int day) => Day(year, month, day) is { } one ? OneDay(one) : default;

        DateOnly? Day(int year, int month, int day) =>
            year >= (bornBy is null ? 1990 : 1900) && year <= 2100 && month is >= 1 and <= 12 && day >= 1
            && day <= DateTime.DaysInMonth(year, month)
                ? new DateOnly(year, month, day)
                : null;

        int Year(int year) => year >= 100 ? year : 2000 + year > bornBy ? 1900 + year : 2000 + year;
    }

    /// <summary>All dates in a text, such as the period in a title.</summary>
    public static IEnumerable<WrittenDate> AllIn(string text)
    {
        foreach (Match match in Anywhere().Matches(TypedText.WithPlainDigits(TypedText.Visible(text))))
            if (TryParse(match.Value, out var date))
                yield return date;
    }

    private static WrittenDate OneDay(DateOnly day) => new(day, day);

    private static int Number(Match match, string name) =>
        int.Parse(match.Groups[name].ValueSpan, CultureInfo.InvariantCulture);

    /// <summary>By the first letters, which tell them apart in all languages of statements; 0 for no month.</summary>
    private static int MonthOf(string name)
    {
        var word = TypedText.WithoutAccents(name).ToLowerInvariant();
        if (word.StartsWith("jui", StringComparison.Ordinal))
            return word.StartsWith("juil", StringComparison.Ordinal) ? 7 : 6;
        return word.Length < 3 ? 0 : 1 + Array.FindIndex(Months, month => month.Split(' ').Contains(word[..3]));
    }

    private static readonly string[] Months =
    [
        "jan ene",
        "feb fev",
        "mar mac mrz mae",
        "apr avr abr",
        "may mai mei",
        "jun",
        "jul",
        "aug ago aou",
        "sep set",
        "oct okt out",
        "nov",
        "dec dic dez des",
    ];

    private const int ShortestLength = 5;
    private const int LongestLength = 60;

    // 2000-01-01 and 2099-12-31 as spreadsheets count days.
    private const double SerialMin = 36_526;
    private const double SerialMax = 73_050;

    [GeneratedRegex(
        @"^(?:\p{L}+,?\s+)?(?<y>\d{4})"
            + @"(?:(?<s>[-/.])(?<m>\d{1,2})\k<s>(?<d>\d{1,2})(?!\d)|(?<m>\d{2})(?<d>\d{2})(?:(?:\d{2}){0,3}$|[T ]))"
    )]
    private static partial Regex YearFirst();

    [GeneratedRegex(
        @"^(?:\p{L}+\.?,?\s+)?(?<a>\d{1,2})\s*(?<s>[-/. ])\s*(?<b>\d{1,2})\s*\k<s>\s*(?<y>\d{4}|\d{2})(?![\d-/.])"
    )]
    private static partial Regex Numeric();

    [GeneratedRegex(
        @"^(?:\p{L}+\.?,?\s+)?(?<d>\d{1,2})(?:st|nd|rd|th|er|º|°|\.)?[-/. ]*(?:de\s+)?"
            + @"(?<m>\p{L}{3,})\.?[-/., ]*(?:de\s+)?(?<y>\d{4}|\d{2})(?!\d)",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex Named();

    [GeneratedRegex(
        @"^(?:\p{L}+\.?,\s+)?(?<m>\p{L}{3,})\.?[- ]+(?<d>\d{1,2})(?:st|nd|rd|th)?,?[- ]+(?<y>\d{4})(?!\d)",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex NamedMonthFirst();

    [GeneratedRegex(@"^\d{5}(?:\.\d+)?$")]
    private static partial Regex Serial();

    [GeneratedRegex(
        @"\d{4}[-/.]\d{1,2}[-/.]\d{1,2}|\d{1,2}[-/.]\d{1,2}[-/.](?:\d{4}|\d{2})\b"
            + @"|\d{1,2}(?:st|nd|rd|th|er)?[-/. ]*(?:de\s+)?\p{L}{3,}\.?[-/., ]*(?:de\s+)?\d{4}"
            + @"|\p{L}{3,}\.? \d{1,2},? \d{4}"
    )]
    private static partial Regex Anywhere();
}
