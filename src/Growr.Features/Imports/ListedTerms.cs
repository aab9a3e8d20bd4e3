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
        var text = row["rate"];
        var (number, cell) = Split(text);
        if (!cell.HasOnly(Units | Each | Flat | Declining | Percent | Interest | Rate))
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
        var text = row[column];
        var (number, cell) = Split(text);
        var (heading, (every, beside)) = (WordsIn(row.HeadingOf(column)), Split(row["termUnit"]));
        if (NumberOf(number) is not { } count || !cell.HasOnly(Units | Each | Instalments | Payment | Term))
            return NoCount();
        // "Weekly" and "2 weeks" tell how often is paid; "weeks" tells what the term is counted in.
        var isFrequency = beside.HasAny(Units) && (every.Length > 0 || !beside.HasOnly(Units));
        if (isFrequency && (!beside.HasOnly(Units | Each) || PeriodsIn(beside & Units, NumberOf(every) ?? 1) != 1))
            return OtherPeriod("termUnit");
        if (UnitOf(cell, heading, isFrequency ? None : beside) is var unit and not None)
        {
            if (PeriodsIn(unit, count) is not { } periods || !decimal.IsInteger(periods)
                || ((cell | heading).HasAny(Each) && periods != count))
                return OtherPeriod(column);
            count = periods;
        }
        return decimal.IsInteger(count) && count is > 0 and <= LoanTerms.DurationMax ? (int)count : NoCount();

        int? NoCount() => Refused(column,
            $"{TypedText.Quoted(text)} is not a number of instalments. Write 1 to {LoanTerms.DurationMax}, "
            + "such as 12.");

        int? OtherPeriod(string wrong) => Refused(wrong,
            $"The value {TypedText.Quoted(row[wrong])} under {TypedText.Quoted(row.HeadingOf(wrong))} does not fit the "
            + $"instalments of this project. {Period} Import the loan into a project with its own period, "
            + "or correct it.");

        int? Refused(string wrong, string message)
        {
            faults.Add(ImportFault.Invalid(wrong, row[wrong], message));
            return null;
        }
    }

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

    [GeneratedRegex(@"[-\u2212]?[.,]?[0-9][0-9.,\u066B]*(?:\s*[%\u066A])?")]
    private static partial Regex Digits();

    [GeneratedRegex(@"^[0-9]{1,4}(?:[.,](?:[0-9]{1,2}|0{1,10}))?$")]
    private static partial Regex Plain();
}
