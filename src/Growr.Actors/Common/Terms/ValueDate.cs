using System.Globalization;

namespace Growr.Actors.Common;

/// <summary>Refusals of value dates: the days from which money counts.</summary>
public static class ValueDate
{
    /// <summary>The day is before the first one possible.</summary>
    /// <param name="given">What was asked for.</param>
    /// <param name="earliest">The first day that would be taken.</param>
    /// <param name="since">What happened on that day, such as "the loan was paid out".</param>
    public static Refusal TooEarly(DateOnly given, DateOnly earliest, string since) =>
        Refused($"{Text(given)} is before {since}. Give {Text(earliest)} or a later day.");

    /// <summary>The day is after the business date.</summary>
    public static Refusal ToCome(DateOnly given, DateOnly today) =>
        Refused($"{Text(given)} is still to come. Give the day the money moved: {Text(today)} or earlier.");

    public static Refusal Refused(Phrase message) =>
        new(Codes.Validation, message) { Field = "valueDate", Reasons = [$"valueDate: {message}"] };

    /// <summary>What is wrong with a day on which <see cref="Calendar.IsBusinessDate"/> says no.</summary>
    public static string OutOfRange(DateOnly day) =>
        $"{Text(day)} is not a possible date. Give a day from 2000-01-01 to 2199-12-31.";

    public static string Text(DateOnly day) => day.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
}
