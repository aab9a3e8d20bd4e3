using System.Text.RegularExpressions;
using Growr.Benchmarks.Floors;
using Growr.Benchmarks.Workloads.Clustering;

namespace Growr.Benchmarks.Everything;

/// <summary>The rows, worst first, and then what the run could not bring about.</summary>
internal static class Report
{
    /// <param name="large">Of the large lender.</param>
    /// <param name="small">Of the one with a tenth of its loans.</param>
    /// <param name="subjects">All that the program offers.</param>
    /// <param name="whole">The rows whose work concerns all loans.</param>
    public static void Print(Timings large, Timings small, string[] subjects, Regex whole)
    {
        var rows = (from one in large.Rows
                    join other in small.Rows on one.Key equals other.Key
                    select new Row(one.Key, one.Value, other.Value, whole.IsMatch(one.Key) ? 12 : 2)).ToList();
        var done = rows.FindAll(row => row.Refusal is null);
        foreach (var row in done.OrderByDescending(row => row.Excess)) row.Print(row.Name);
        var rest = subjects.Except(done.Select(row => row.Large.Subject)).ToList();
        var refused = rows.Where(row => rest.Contains(row.Large.Subject)).DistinctBy(row => row.Large.Subject).ToList();
        foreach (var row in refused.OrderByDescending(row => row.Excess)) row.Print($"{row.Name}: {row.Refusal}");
        var unmet = rest.Except(refused.Select(row => row.Large.Subject)).ToList();
        Site.Note($"not reached: {string.Join(", ", unmet)}");
        Site.Note($"{done.Count(row => row.Excess > 1)} of {done.Count} rows miss their floors. Of {subjects.Length} "
            + $"subjects, {refused.Count} were only refused, and {unmet.Count} not reached.");
    }

    private sealed record Row(string Name, Timing Large, Timing Small, double RatioMax)
    {
        public string? Refusal => Large.Refusal ?? Small.Refusal;

        public double Excess => Large.Milliseconds / Small.Milliseconds / RatioMax;

        public void Print(string name) =>
            new Floor(RatioMax, RatioMax / 2).Print(name, Large.Milliseconds, Small.Milliseconds, "ms");
    }
}
