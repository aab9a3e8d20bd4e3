using Growr.Actors.Common;
using Growr.Actors.Investing;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Remote;

namespace Growr.Actors.Marketplace.Ledgers;

/// <summary>The limits of one investment. Their names are what the warning NEAR_LIMIT is about.</summary>
public static class LedgerLimits
{
    public const string Lines = "LINES", Changes = "CHANGES", Rounds = "ROUNDS", StatementSize = "STATEMENT",
        AllStatements = "ALL_STATEMENTS", Books = "BOOKS", Loans = "LOANS";

    /// <summary>Of entries that have changed or gone. A lender could otherwise fill the memory with them.</summary>
    public const int ChangesMax = 10_000;

    /// <summary>Counts the earlier versions of entries that the newest statement no longer has.</summary>
    public static Fullness ChangesOf(IEnumerable<StatedEntry> earlier, IEnumerable<StatedEntry> newest) =>
        new(EntryHistory.VersionsIn(earlier).Except(EntryHistory.VersionsIn(newest)).Count(), ChangesMax);

    internal static IEnumerable<string> NearIn(LedgerFacts facts) => facts.Limits
        .Prepend((Name: Changes, Fullness: ChangesOf(facts.Earlier, facts.Entries)))
        .Prepend((Name: Lines, Fullness: LinesOf(facts.Lines)))
        .Where(limit => limit.Fullness.IsNearLimit).Select(limit => limit.Name);

    // A corrected line is kept, too. The lender gets no valuations, so a fund's node has room for more.
    private static Fullness LinesOf(IReadOnlyList<LedgerLine> lines) => Fullness.Highest(
        new(lines.Count(line => line.Kind != LineKind.Valued), ProjectInvestor.LinesMax),
        new(lines.Count, RemoteIntent.LinesMax));
}
