using System.Globalization;
using Growr.Actors.Common;

namespace Growr.Node.Lists;

/// <summary>Makes texts that sort, byte by byte, as what they stand for. Cursors and indexes contain them.</summary>
public static class Place
{
    /// <summary>Comes after every day and every ID.</summary>
    public const string Last = "~";

    public static string Of(long number) => unchecked((ulong)number ^ Sign).ToString("D20", Culture);

    public static string Of(Money amount) => $"{amount.Currency.Code} {Of(amount.MinorUnits)}";

    public static string Of(DateOnly? day) => day?.ToString("O", Culture) ?? Last;

    public static long NumberAt(ReadOnlySpan<char> place) => unchecked((long)(ulong.Parse(place, Culture) ^ Sign));

    internal static Money AmountAt(string place) => new(NumberAt(place.AsSpan()[^20..]), Currency.Parse(place[..^21]));

    internal static DateOnly? DayAt(string place) => place == Last ? null : DateOnly.ParseExact(place, "O", Culture);

    private static CultureInfo Culture => CultureInfo.InvariantCulture;

    private const ulong Sign = 1UL << 63;
}
