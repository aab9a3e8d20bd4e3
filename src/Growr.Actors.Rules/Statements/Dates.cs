using System.Globalization;

namespace Growr.Actors.Statements;

/// <summary>
/// How one file writes its dates. <c>03/04/2026</c> is a day in April or in March; other dates of the file say which,
/// the days it covers, or that none of them can be in the future. Where nothing does, whoever sends it is asked.
/// </summary>
/// <param name="told">By the sender or a layout; null when the file is to say it.</param>
/// <param name="today">Banks report nothing of the future.</param>
/// <param name="bornBy">For dates of birth, the latest year.</param>
internal sealed class Dates(DateOrder? told, DateOnly today, int? bornBy = null)
{
    private DateOrder? _seen;
    private bool _isMixed;

    // A spreadsheet that expects months first turns 03/01/2026 into the 1st of March, and leaves 16/01/2026 as text.
    private bool _hasSure;
    private bool _hasSureLate;
    private bool _hasUnsure;
    private string? _left;

    // Whether all dates are possible, read in one order and in the other.
    private bool _canBeDayFirst = true;
    private bool _canBeMonthFirst = true;

    /// <summary>The days that the statement says it covers.</summary>
    public StatementPeriod? Period { get; private set; }

    /// <summary>The order that the file shows; null while none is known.</summary>
    public DateOrder? Order => Known ?? Possible();

    private DateOrder? Known => told ?? (_isMixed ? null : _seen);

    /// <summary>Learns from a date anywhere in the file.</summary>
    public void Learn(string cell)
    {
        if (!WrittenDate.TryParse(cell, out var date, bornBy))
            return;
        LearnOrder(date);
        _canBeDayFirst &= date.DayFirst is { } first && IsPossible(first);
        _canBeMonthFirst &= date.MonthFirst is { } second && IsPossible(second);
        if (date.MonthFirst is null || date.DayFirst is null)
            _left ??= cell;
        else if (date.DayFirst != date.MonthFirst)
            _hasUnsure = true;
        else if (date.DayFirst.Value.Day > MonthsOfYear)
            _hasSureLate = true;
        else if (CanBeTurned(date))
            _hasSure = true;
    }

    /// <summary>Learns from the lines above the table, which often name the days it covers.</summary>
    public void LearnTitles(IEnumerable<string> titles)
    {
        var lines = titles
            .Select(title => (Words: Headings.Words(title), Dates: WrittenDate.AllIn(title).ToList()))
            .Where(line => line.Dates.Count > 0)
            .ToList();
        foreach (var date in lines.SelectMany(line => line.Dates))
            LearnOrder(date);
        _period = lines
            .Find(line => line.Dates.Count == 2 && line.Words.Any(word => Covers.Contains(word) || From.Contains(word)))
            .Dates
            ?? [.. Ends(From).Take(1), .. Ends(Until).Take(1)];
        Settle();

        IEnumerable<WrittenDate> Ends(HashSet<string> words) =>
            lines.Where(line => line.Dates.Count == 1 && line.Words.Any(words.Contains)).Select(line => line.Dates[0]);
    }

    /// <summary>Reads the days it covers, as soon as the order of dates is known.</summary>
    public void Settle()
    {
        if (Period is not null || _period is not [var from, var until])
            return;
        var isSure = from.DayFirst == from.MonthFirst && until.DayFirst == until.MonthFirst;
        if (
            (isSure ? DateOrder.DayFirst : Known) is { } order
            && from.In(order) is { } first
            && until.In(order) is { } last
            && first <= last
        )
            Period = new StatementPeriod(first, last);
    }

    /// <returns>False for anything else than a date.</returns>
    /// <exception cref="StatementException">The date can mean two days, and nothing in the file says which.</exception>
    public bool TryRead(string cell, int line, out DateOnly day)
    {
        day = default;
        if (!WrittenDate.TryParse(cell, out var date, bornBy))
            return false;
        var isTurned = told is null && _left is not null && _hasSure && !_hasSureLate && !_hasUnsure;
        if (isTurned && CanBeTurned(date))
            throw new StatementException(
                $"Line {line}: a spreadsheet seems to have changed \"{cell}\", since other dates are still "
                    + $"written like \"{_left}\". Send the file as you downloaded it, without saving it in a "
                    + "spreadsheet first. If the dates are right, send dateOrder.",
                "dateOrder"
            );
        if ((told ?? Only(date) ?? Known ?? Possible()) is not { } order)
            throw new StatementException(
                $"Line {line}: \"{cell}\" can be {Long(date.DayFirst!.Value)} or "
                    + $"{Long(date.MonthFirst!.Value)}. Send dateOrder: DAY_FIRST or MONTH_FIRST.",
                "dateOrder"
            )
            {
                Question = new(line, cell, [.. Enum.GetValues<DateOrder>().Select(Answer)]),
            };
        day = date.In(order) ?? default;
        return date.In(order) is not null;

        FileAnswer Answer(DateOrder one) => new("dateOrder", $"{one}", date.In(one)!);
    }

    /// <summary>The 1st of January is the same in either order.</summary>
    private static bool CanBeTurned(WrittenDate date) =>
        date.DayFirst is { } day && day == date.MonthFirst && day.Day != day.Month;

    private void LearnOrder(WrittenDate date)
    {
        if (date.DayFirst == date.MonthFirst || Only(date) is not { } order)
            return;
        _isMixed |= _seen is not null && _seen != order;
        _seen ??= order;
    }

    /// <summary>The order in which a date exists at all; null when both will do.</summary>
    private static DateOrder? Only(WrittenDate date) =>
        date.MonthFirst is null || date.DayFirst == date.MonthFirst ? DateOrder.DayFirst
        : date.DayFirst is null ? DateOrder.MonthFirst
        : null;

    private DateOrder? Possible() =>
        _isMixed || _canBeDayFirst == _canBeMonthFirst ? null
        : _canBeDayFirst ? DateOrder.DayFirst
        : DateOrder.MonthFirst;

    private bool IsPossible(DateOnly day) =>
        day <= today.AddDays(AheadDaysMax)
        && (
            Period is not { } period
            || (day >= period.From.AddDays(-AheadDaysMax) && day <= period.Until.AddDays(AheadDaysMax))
        );

    private static string Long(DateOnly day) => day.ToString("d MMMM yyyy", CultureInfo.InvariantCulture);

    private List<WrittenDate>? _period;

    private const int MonthsOfYear = 12;

    // Value dates can be some days after the booking.
    private const int AheadDaysMax = 10;

    private static readonly HashSet<string> Covers = Set(
        "period periode periodo zeitraum kipindi range between statement"
    );
    private static readonly HashSet<string> From = Set("from start du von desde de kuanzia");
    private static readonly HashSet<string> Until = Set("to end au bis hasta ate hadi mpaka");

    private static HashSet<string> Set(string words) => [.. words.Split(' ').SelectMany(Headings.Words)];
}
