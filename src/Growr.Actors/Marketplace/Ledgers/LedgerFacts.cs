using Growr.Actors.Common;
using Growr.Actors.Marketplace.Investing;

namespace Growr.Actors.Marketplace.Ledgers;

/// <summary>All that a <see cref="Ledger"/> is made from.</summary>
/// <param name="Currency">That of the project.</param>
/// <param name="Lines">The investor's, oldest first, with those that were replaced.</param>
/// <param name="Entries">Those of the lender's newest statement, or of its account on this node.</param>
/// <param name="Today">The reader's day.</param>
public sealed record LedgerFacts(
    Currency Currency, IReadOnlyList<LedgerLine> Lines, IReadOnlyList<StatedEntry> Entries, DateOnly Today)
{
    /// <summary>Each version of each entry in earlier statements, oldest first.</summary>
    public IReadOnlyList<StatedEntry> Earlier { get; init; } = [];

    /// <summary>The time since the last statement; zero for a lender of this node.</summary>
    public TimeSpan Silence { get; init; }

    /// <summary>Whether the lender says that the investor's capital is in the project.</summary>
    public bool IsFunded { get; init; }
}
