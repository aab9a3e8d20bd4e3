using System.Diagnostics;
using System.Text.RegularExpressions;
using Growr.Benchmarks.Workloads.Clustering;

namespace Growr.Benchmarks.Everything;

/// <summary>What was measured at one lender.</summary>
/// <param name="wanted">The rows that are not skipped.</param>
/// <param name="turn">The lenders take turns row by row, so that both meet the machine in the same state.</param>
internal sealed class Timings(Regex wanted, SemaphoreSlim turn)
{
    private const double SlowMilliseconds = 4_000;

    private readonly Dictionary<string, Timing> _rows = [];
    private readonly Dictionary<string, int> _slowTries = [];

    public IReadOnlyDictionary<string, Timing> Rows => _rows;

    /// <summary>Whether work that changes nothing is tried: not after a refusal, or two slow tries.</summary>
    public bool Wants(string row) => wanted.IsMatch(row)
        && _rows.GetValueOrDefault(row) is null or { Refusal: null } && _slowTries.GetValueOrDefault(row) < 2;

    /// <param name="subject">The field, page, file, screen or command.</param>
    /// <param name="row">The same, with who asks and how.</param>
    /// <param name="work">Does it once.</param>
    public async Task<Outcome> TimeAsync(string subject, string row, Func<Task<Outcome>> work)
    {
        var (outcome, took) = await InTurnAsync(work);
        Note(subject, row, took, outcome.Refusal);
        return outcome;
    }

    public async Task<(T Result, TimeSpan Took)> InTurnAsync<T>(Func<Task<T>> work)
    {
        await turn.WaitAsync();
        var began = Stopwatch.StartNew();
        try { return (await work(), began.Elapsed); }
        finally { turn.Release(); }
    }

    public void Note(string subject, string row, TimeSpan took, string? refusal = null)
    {
        if (took.TotalMilliseconds >= SlowMilliseconds)
        {
            _slowTries[row] = _slowTries.GetValueOrDefault(row) + 1;
            Site.Note($"{row} took {took.TotalSeconds:0} s");
        }
        if (_rows.GetValueOrDefault(row) is not { Refusal: null } best
            || (refusal is null && took.TotalMilliseconds < best.Milliseconds))
            _rows[row] = new(subject, took.TotalMilliseconds, refusal);
    }
}

/// <summary>The best time of a row. It has a refusal only if no try has succeeded.</summary>
internal sealed record Timing(string Subject, double Milliseconds, string? Refusal);

/// <summary>An answer's text, and why it is no success.</summary>
internal sealed record Outcome(string Text, string? Refusal = null);
