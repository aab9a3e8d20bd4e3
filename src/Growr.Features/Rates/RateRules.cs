namespace Growr.Features.Rates;

/// <summary>Which prices the node believes.</summary>
internal static class RateRules
{
    public static readonly TimeSpan AgeMax = TimeSpan.FromMinutes(10);

    /// <summary>The median of at least two sources that are recent and agree; otherwise null.</summary>
    public static ExchangeRate? Median(IEnumerable<ExchangeRate> ofSources, DateTimeOffset now)
    {
        var recent = ofSources.Where(one => now - one.At < AgeMax).DistinctBy(one => one.Sources)
            .OrderBy(one => one.Price()).ToList();
        var agreed = recent.FindAll(one => AreWithin(Agreement, one.Price(), recent[recent.Count / 2].Price()));
        return agreed.Count < 2 ? null : ExchangeRate.Of(agreed[0].Token, agreed[0].Currency,
            (agreed[(agreed.Count - 1) / 2].Price() + agreed[agreed.Count / 2].Price()) / 2,
            string.Join(", ", agreed.Select(one => one.Sources).Order(StringComparer.Ordinal)),
            agreed.Min(one => one.At));
    }

    /// <summary>Whether a typed price is so far from all known ones that it may have a digit too many or few.</summary>
    public static bool IsUnusual(Rational typed, IReadOnlyList<ExchangeRate> known) =>
        known.Count > 0 && !known.Any(one => AreWithin(UsualFactorMax, typed, one.Price()));

    /// <summary>
    /// Whether the sources value a token clearly higher than its receiver does: their median, or else each recent one.
    /// Null without a recent one.
    /// </summary>
    public static bool? IsPoor(Rational offered, IReadOnlyList<ExchangeRate> ofSources, DateTimeOffset now) =>
        (Median(ofSources, now) ?? ofSources.Where(one => now - one.At < AgeMax).MinBy(one => one.Price())) is { } own
            ? own.Price() > offered * FairFactorMax
            : null;

    /// <summary>
    /// Whether at least half of the recent sources that price a dollar token value it clearly below a dollar; null if
    /// there are none. One source is enough, because the money then only waits for the admins.
    /// </summary>
    public static bool? HasLostPeg(string token, IEnumerable<PriceList> lists, DateTimeOffset now)
    {
        var prices = lists.Where(list => now - list.At < AgeMax).Select(list => list.DollarsFor(token))
            .OfType<Rational>().ToList();
        return prices is [] ? null : 2 * prices.Count(price => price < PegMin) >= prices.Count;
    }

    private static bool AreWithin(Rational factor, Rational one, Rational other) =>
        one <= other * factor && other <= one * factor;

    private static readonly Rational Agreement = new(103, 100);

    private static readonly Rational PegMin = new(97, 100);

    // Sources differ, and the price moves while a quote holds.
    private static readonly Rational FairFactorMax = new(105, 100);

    // A street rate can be twice the official one.
    private const int UsualFactorMax = 3;
}
