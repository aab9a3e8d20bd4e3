using System.Text;
using System.Text.Json.Nodes;
using System.Text.Unicode;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Hypercore.Bee;

namespace Growr.Actors.Marketplace.Watching;

/// <summary>Reads the rows of another node's books. A signature shows who wrote them, not that they are sound.
/// </summary>
public static class ForeignRows
{
    public const int RowBytesMax = 64 * 1024;

    /// <summary>Of one organization: thirty years of 270 projects at a time. One that is over adds no month.</summary>
    public const int RowsMax = 100_000;

    /// <summary>Of one organization: room for 100,000 ordinary months. As many of the largest are 6 GB.</summary>
    public const long BytesMax = 64L * 1024 * 1024;

    /// <summary>Of one organization's sums in one currency, so that those of 10,000 and our own fit in 63 bits.
    /// </summary>
    public const long MinorUnitsMax = 800_000_000_000_000;

    /// <summary>The rows below a prefix, as texts; null if they are too many, too large or not in a sound tree.
    /// </summary>
    /// <exception cref="BeeBlockMissingException">They were not copied.</exception>
    public static Dictionary<string, string>? Below(string prefix, IBeeBlocks book, ulong lengthBlocks)
    {
        var (rows, bytes, last) = (new Dictionary<string, string>(), 0L, "");
        try
        {
            foreach (var entry in BeeTree.At(book, lengthBlocks).Range(BookReader.Below(prefix)))
            {
                var key = Encoding.UTF8.GetString(entry.Key.Span);
                bytes += entry.Key.Length + entry.Value.Length;
                if (rows.Count == RowsMax || bytes > BytesMax || !Utf8.IsValid(entry.Value.Span)
                    || !key.StartsWith(prefix, StringComparison.Ordinal) || string.CompareOrdinal(key, last) <= 0)
                    return null;
                rows[last = key] = Encoding.UTF8.GetString(entry.Value.Span);
            }
            return rows;
        }
        catch (BeeCorruptException)
        {
            return null;
        }
    }

    public static long SizeOf(IReadOnlyDictionary<string, string> rows) =>
        rows.Sum(row => (long)row.Key.Length + Encoding.UTF8.GetByteCount(row.Value));

    /// <summary>How near the rows of one organization are to the nearer of their two limits.</summary>
    public static Fullness FullnessOf(IReadOnlyDictionary<string, string> rows) =>
        Fullness.Highest(new(rows.Count, RowsMax), new(SizeOf(rows), BytesMax));

    /// <summary>Reads all rows of one organization; null if one is malformed, or a limit is passed.</summary>
    /// <param name="rows">By their keys.</param>
    /// <param name="now">Null for our own rows and for stored ones, whose months need no check.</param>
    public static PublicRecord? Read(IReadOnlyDictionary<string, string> rows, DateTimeOffset? now)
    {
        if (rows.Count > RowsMax || SizeOf(rows) > BytesMax) return null;
        try
        {
            return Checked(rows, DateOnly.FromDateTime(now?.UtcDateTime.AddMonths(1) ?? DateTime.MaxValue));
        }
        catch (Exception wrong) when (wrong is FormatException or InvalidOperationException)
        {
            return null;
        }
    }

    /// <summary>Whether a month that was stored has changed or vanished.</summary>
    public static bool Restates(IReadOnlyDictionary<string, string> stored, IReadOnlyDictionary<string, string> read) =>
        stored.Any(row => IsMonth(row.Key) && read.GetValueOrDefault(row.Key) != row.Value);

    private static PublicRecord Checked(IReadOnlyDictionary<string, string> rows, DateOnly latest)
    {
        var projects = new Dictionary<ProjectKey, ListedProject>();
        var months = new List<(ProjectKey Key, Currency Currency, PublishedMonth Month)>();
        foreach (var (key, text) in rows)
        {
            Require(StrictJson.TryParse(text, RowBytesMax, out var json));
            var row = JsonObject.Create(json) ?? throw new FormatException();
            var project = ProjectKey.From((string?)row[IsMonth(key) ? "projectKey" : "key"] ?? "");
            // In a link, a key of dots would lead to another page.
            Require(project.Value is not ("." or ".."));
            if (IsMonth(key))
            {
                var currency = Currency.Parse((string?)row["currency"] ?? "");
                var month = PublishedMonth.Of(row, currency);
                Require(key == BookKeys.Aggregate(project, Coarse.Month(month.Month)) && IsPossible(month, latest));
                months.Add((project, currency, month));
                continue;
            }
            Require(key == BookKeys.Project(project));
            if ((string?)row["status"] != PublicRecord.Withdrawn)
                projects[project] = ListedProject.Read(row) ?? throw new FormatException();
        }
        var figures = months.OrderBy(one => one.Month.Month).GroupBy(one => (one.Key, one.Currency), one => one.Month)
            .Select(some => new ProjectFigures(some.Key.Key, some.Key.Currency, [.. some])).ToList();
        Require(figures.DistinctBy(one => one.Key).Count() == figures.Count);
        Require(figures.GroupBy(one => one.Currency).All(some =>
            some.Sum(one => (decimal)one.Months.SelectMany(Amounts).Max()) <= MinorUnitsMax));
        return new(projects, [.. figures]);
    }

    // A month far ahead would stay the newest, and keep the warning SILENT away for ever.
    private static bool IsPossible(PublishedMonth month, DateOnly latest) =>
        month is { Month.Year: >= 2000, Loans: >= 0, Borrowers: >= 0 } && month.Month <= latest
        && Amounts(month).Min() >= 0
        && Array.TrueForAll(
            [
                month.RepaymentRatePercent, month.OnTimePercent, month.Par30Percent, month.AtRiskPercent,
                month.GuaranteedPercent, month.PledgedPercent,
            ],
            share => share is not (< 0 or > 100))
        && Array.TrueForAll(
            [month.Par30Band, month.OutstandingBand, month.WrittenOffBand, month.AtRiskBand],
            band => band is null || (band.From >= 0 && band.From <= band.To && band.To <= 100));

    private static long[] Amounts(PublishedMonth month) => Array.ConvertAll(
        [month.Disbursed, month.Repaid, month.OutstandingPrincipal, month.WrittenOff], sum => sum?.MinorUnits ?? 0);

    private static bool IsMonth(string key) => key.StartsWith(BookKeys.AllAggregates, StringComparison.Ordinal);

    private static void Require(bool isSound)
    {
        if (!isSound) throw new FormatException();
    }
}
