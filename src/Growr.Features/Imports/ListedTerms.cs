using System.Globalization;
using System.Text.RegularExpressions;
using Growr.Actors.Statements;
using static Growr.Features.Imports.LoanWord;

namespace Growr.Features.Imports;

/// <summary>
/// Reads the rate and the instalments of a listed loan in the unit that the cell names, or else its heading, or else a
/// column of units.
/// </summary>
/// <param name="project">Terms of the project.</param>
/// <param name="currency">Of the project.</param>
internal sealed partial class ListedTerms(LoanTerms project, Currency currency)
{
    /// <summary>In percent a year.</summary>
    public RateE4 RateOf(ListRow row, List<ImportFault> faults)
    {
        var text = WithUnit(row, "rate");
        var (number, cell) = Split(text);
        if (number.Length == 0 || !cell.HasOnly(Units | Each | Flat | Declining | Percent | Interest | Rate))
            number = text;
        if (!TypedRate.TryRead(number, out RateE4 rate, out var problem))
            return Refused(problem);
        var heading = WordsIn(row.HeadingOf("rate"));
        if ((cell | heading).HasAny(project.Type == LoanType.Flat ? Declining : Flat))
            return Refused($"The rate {TypedText.Quoted(text)} is for another type of loan than this project has: flat "
                + "or on the balance. Import the loan into a project of its type.");
        // How many weeks or days a year has differs from lender to lender.
        var unit = UnitOf(cell, heading, WordsIn(row["rateUnit"]));
        var times = unit switch { None or Year => 1, Quarter => 4, Month => 12, _ => 0 };
        if (times == 0)
            return Refused($"The rate {TypedText.Quoted(text)} is not for a month or a year. Write percent a year, "
                + "such as 18, under the heading \"Interest rate\".");
        rate = new RateE4(Math.Min(rate.Value, long.MaxValue / times) * times);
        return rate > RateE4.Zero && rate < RateE4.FromPercent(1)
            ? Refused($"{TypedText.Quoted(text)} would be less than one percent a year. Write percent a year, "
                + "such as 18.")
            : rate;

        RateE4 Refused(string message)
        {
            faults.Add(ImportFault.Invalid("rate", text, message));
            return RateE4.Zero;
        }
    }

    /// <summary>In instalments of the project; null for a fault.</summary>
    public int? CountOf(ListRow row, string column, List<ImportFault> faults)
    {
        var text = WithUnit(row, column);
        var (number, cell) = Split(text);
        var heading = WordsIn(row.HeadingOf(column));
        if (NumberOf(number) is not { } count || !cell.HasOnly(Units | Each | Instalments | Payment | Term))
            return NoCount();
        if (UnitOf(cell, heading, row.HasColumn("term") ? None : TermUnitOf(row)) is var unit and not None)
        {
            if (PeriodsIn(unit, count) is not { } periods || !decimal.IsInteger(periods)
                || ((cell | heading).HasAny(Each) && periods != count))
                return Refused(OtherPeriod(row, column));
            count = periods;
        }
        return decimal.IsInteger(count) && count is > 0 and <= LoanTerms.DurationMax ? (int)count : NoCount();

        int? NoCount() => Refused(ImportFault.Invalid(column, text,
            $"{TypedText.Quoted(text)} is not a number of instalments. Write 1 to {LoanTerms.DurationMax}, "
            + "such as 12."));

        int? Refused(ImportFault fault)
        {
            faults.Add(fault);
            return null;
        }
    }

    /// <summary>Why the row's frequency is not the project's, or is not understood; null if it fits.</summary>
    public ImportFault? FrequencyFault(ListRow row) => ((string[])["termUnit", "frequency"])
        .Where(column => LoanList.IsGiven(row[column]) && (column == "frequency" || TermUnitOf(row) == None))
        .Where(column => !IsOwnFrequency(WithUnit(row, column)))
        .Select(column => OtherPeriod(row, column)).FirstOrDefault();

    /// <summary>Whether a text such as "Weekly loan" names another frequency than the project's.</summary>
    public bool IsOtherFrequency(string text) => text.Any(char.IsLetter) && WordsIn(text) is var words
        && words.HasAny(Each) && words.HasAny(Units) && words.HasOnly(OfFrequency) && !IsOwnFrequency(text);

    /// <summary>Whether a term beside the number of instalments is a clearly different length of time.</summary>
    public bool IsOtherTerm(ListRow row, int instalments)
    {
        var (number, cell) = Split(WithUnit(row, "term"));
        var days = NumberOf(number) * UnitOf(cell, WordsIn(row.HeadingOf("term")), TermUnitOf(row)) switch
        {
            Day => 1,
            Week => 7,
            Month => 30,
            Year => 360,
            _ => (int?)null,
        };
        var period =
            project.PeriodEvery * project.PeriodUnit switch { PeriodUnit.Month => 30, PeriodUnit.Week => 7, _ => 1 };
        return days is { } stated && Math.Abs(stated - period * instalments) > Math.Max(period, stated / 5);
    }

    /// <summary>A whole number of days; null for anything else.</summary>
    public int? DaysIn(string text) => Split(text) is var (number, words) && words.HasOnly(Day)
        && NumberOf(number.TrimStart('-')) is { } days && decimal.IsInteger(days)
            ? (number[0] == '-' ? 0 : (int)days)
            : null;

    private bool IsOwnFrequency(string text) => Split(text) is var (every, words)
        && words.HasOnly(OfFrequency) && PeriodsIn(words & Units, NumberOf(every) ?? 1) == 1;

    /// <summary>"Weekly" and "2 weeks" tell how often is paid; "weeks" tells what the term is counted in.</summary>
    private LoanWord TermUnitOf(ListRow row) =>
        WordsIn(WithUnit(row, "termUnit")) is var words && words.HasOnly(Units) ? words : None;

    /// <summary>Mifos puts the unit of a number in the next column, which has no heading.</summary>
    private string WithUnit(ListRow row, string column) =>
        WordsIn(row.Beside(column)) is var words && words.HasAny(Units) && words.HasOnly(Units | Each)
            ? $"{row[column]} {row.Beside(column)}"
            : row[column];

    private ImportFault OtherPeriod(ListRow row, string wrong) => ImportFault.Invalid(wrong, row[wrong],
        $"The value {TypedText.Quoted(row[wrong])} under {TypedText.Quoted(row.HeadingOf(wrong))} does not fit the "
        + $"instalments of this project. {Period} Import the loan into a project with its own period, "
        + "or correct it.");

    private string Period => project.PeriodUnit switch
    {
        PeriodUnit.Month => $"Months between instalments: {project.PeriodEvery}.",
        PeriodUnit.Week => $"Weeks between instalments: {project.PeriodEvery}.",
        _ => $"Days between instalments: {project.PeriodEvery}.",
    };

    /// <summary>How many periods of the project a time has; null from months to days, and back.</summary>
    private decimal? PeriodsIn(LoanWord unit, decimal count) => project.PeriodUnit == PeriodUnit.Month
        ? count * (unit switch { Month => 1, Quarter => 3, Year => 12, _ => (int?)null }) / project.PeriodEvery
        : count * (unit switch { Day => 1, Week => 7, Fortnight => 14, _ => (int?)null })
            / (project.PeriodEvery * (project.PeriodUnit == PeriodUnit.Week ? 7 : 1));

    private static LoanWord UnitOf(LoanWord cell, LoanWord heading, LoanWord beside) =>
        (cell.HasAny(Units) ? cell : heading.HasAny(Units) ? heading : beside) & Units;

    private static decimal? NumberOf(string text) => Plain().IsMatch(text)
        ? decimal.Parse(text.Replace(',', '.'), CultureInfo.InvariantCulture)
        : null;

    /// <summary>The number of a cell, and the words around it: Swahili writes "miezi 12".</summary>
    private (string Number, LoanWord Words) Split(string cell)
    {
        var plain = TypedText.WithPlainDigits(TypedText.Visible(cell));
        var number = Digits().Match(plain);
        return (number.Value.Trim(), WordsIn($"{plain[..number.Index]} {plain[(number.Index + number.Length)..]}"));
    }

    private LoanWord WordsIn(string text) => LoanWords.In(text, currency);

    private const LoanWord OfFrequency = Units | Each | Loan | Payment | Instalments;

    [GeneratedRegex(@"[-\u2212]?[.,]?[0-9][0-9.,\u066B]*(?:\s*[%\u066A])?")]
    private static partial Regex Digits();

    [GeneratedRegex(@"^[0-9]{1,4}(?:[.,](?:[0-9]{1,2}|0{1,10}))?$")]
    private static partial Regex Plain();
}
