using System.Collections.Immutable;
using Growr.Actors.Books;
using Growr.Actors.Marketplace.Witnessing;
using Growr.Hypercore.Crypto;

namespace Growr.Actors.Marketplace.Watching;

/// <summary>
/// A lender's record. These are the lender's own figures. Witnesses show that they were not changed afterwards, not
/// that the loans exist.
/// </summary>
/// <param name="Score">Quality times m / (m + 12) for m witnessed months, rounded down. It is 0 after a conflict, and
/// otherwise null without a quality.</param>
/// <param name="Quality">The mean of `repaymentRatePercent` and `onTimePercent` in each project's newest month that has
/// both, weighted by the last published amount lent; null without such a month. Of several currencies the worst counts,
/// and projects without an amount count like another one. It is rounded down here, but not for the score.</param>
/// <param name="WitnessedMonths">Calendar months in which a trusted witness signed a longer or new loan book.
/// They begin again at 0 when new books are accepted after a conflict, unless the operator keeps them.</param>
/// <param name="Warnings">What the score does not show.</param>
/// <param name="Book">Key of the loan book that the figures are from; null before it was read.</param>
/// <param name="Length">Number of blocks that this book had.</param>
/// <param name="Cosignatures">The signed texts from which the months were counted, oldest first.</param>
/// <param name="OutdatedSince">The oldest month in the score whose project has newer months without the two rates. Null
/// if the score has each project's newest month.</param>
/// <param name="HighestLate">The highest PAR 30 (`par30Percent`) that one project has published for its newest
/// month; null if none is published. The score covers all years, so it falls only slowly when this rises.</param>
public sealed record Reputation(
    int? Score, int? Quality, int WitnessedMonths, ImmutableArray<LenderWarning> Warnings, string? Book, long Length,
    ImmutableArray<string> Cosignatures, DateOnly? OutdatedSince, Band? HighestLate)
{
    /// <summary>The highest share at risk in a project's newest month; null if none is published.</summary>
    public Band? HighestAtRisk { get; init; }

    /// <param name="lender">Whose.</param>
    /// <param name="trusted">Cosignatures of the witnesses that the reader trusts, in any order.</param>
    /// <param name="now">Only warnings depend on it.</param>
    public static Reputation Of(LenderFacts lender, IEnumerable<Cosignature> trusted, DateTimeOffset now)
    {
        var rated = (
            from project in lender.Record.Figures
            let month = project.Months.LastOrDefault(one => one.RepaymentRatePercent + one.OnTimePercent is not null)
            where month is not null
            let lent = project.Months.LastOrDefault(one => one.Disbursed is { IsPositive: true })?.Disbursed
            select (Row: month, Lent: lent, IsNewest: month == project.Months[^1])).ToList();
        var (sum, weight) = rated
            .GroupBy(one => one.Lent?.Currency, one => (one.Row, one.Lent?.MinorUnits ?? one.Row.Loans))
            .Select(PointsOf).Where(points => points.Weight > 0)
            .OrderBy(points => (decimal)points.Sum / (decimal)points.Weight).FirstOrDefault();
        var kept = Kept(lender.Manifest, trusted.Where(one => lender.Hosts?.IsHost(one.Witness) != true));
        var months = MonthsOf(lender, kept);
        return new(
            lender.IsInConflict ? 0 : weight == 0 ? null : (int)(sum * months / weight / (months + MonthsForHalf)),
            weight == 0 ? null : (int)(sum / weight), months, lender.Warnings(now), lender.Book, lender.LengthBlocks,
            [.. kept.Select(one => one.Text)],
            rated.Where(one => !one.IsNewest).Min(one => (DateOnly?)one.Row.Month),
            Band.Highest(lender.Record.Figures.Select(project => project.Months[^1].Late())))
        {
            HighestAtRisk = Band.Highest(lender.Record.Figures.Select(project => project.Months[^1].AtRisk())),
        };
    }

    private static (Int128 Sum, Int128 Weight) PointsOf(IEnumerable<(PublishedMonth Row, long Weight)> projects) =>
        projects.Aggregate((Sum: Int128.Zero, Weight: Int128.Zero), (all, one) => (
            all.Sum + (Int128)one.Weight * (one.Row.RepaymentRatePercent + one.Row.OnTimePercent)!.Value,
            all.Weight + 2 * (Int128)one.Weight));

    /// <summary>
    /// What a witness keeps: its first of each month, and its newest. A reader who has seen others must not count
    /// differently. No node is a witness of its own organizations.
    /// </summary>
    private static List<Cosignature> Kept(OrganizationManifest lender, IEnumerable<Cosignature> trusted) =>
    [
        .. trusted.Where(one => one.Organization == lender.Did && one.Witness != lender.Node)
            .OrderBy(one => (one.Iat, one.Books.Sum(book => (long)book.LengthBlocks))).GroupBy(one => one.Witness)
            .SelectMany(signed => signed.DistinctBy(one => one.Month).Append(signed.Last())).DistinctBy(one => one.Text)
            .OrderBy(one => one.Iat).ThenBy(one => one.Witness, StringComparer.Ordinal),
    ];

    private static int MonthsOf(LenderFacts lender, List<Cosignature> signed)
    {
        Dictionary<CoreKey, ulong> longest =
            lender.Manifest.Books.Where(book => book.Name == "loans").ToDictionary(book => book.Key, _ => 0UL);
        var months = new HashSet<int>();
        foreach (var (by, head) in signed.SelectMany(one => one.Books, (one, head) => (one, head)))
        {
            if (!longest.TryGetValue(head.Key, out var before) || head.LengthBlocks <= before) continue;
            if (lender.Hosts?.Predates(head.Key.ToId(), by.Iat) == false) continue;
            longest[head.Key] = head.LengthBlocks;
            if (lender.MonthsFrom is not { } since || by.Iat >= since.ToUnixTimeSeconds()) months.Add(by.Month);
        }
        return months.Count;
    }

    private const int MonthsForHalf = 12;
}
