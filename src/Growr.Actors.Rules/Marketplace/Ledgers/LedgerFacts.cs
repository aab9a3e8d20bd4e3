using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Remote;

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

    /// <summary>The day of the investor's first signature, or an earlier one; null if it is not known.</summary>
    public DateOnly? SignedOn { get; init; }

    /// <summary>The time since the last statement; zero for a lender of this node.</summary>
    public TimeSpan Silence { get; init; }

    /// <summary>Whether the lender says that the investor's capital is in the project.</summary>
    public bool IsFunded { get; init; }

    /// <summary>The senior terms of each round whose contract has some, oldest first.</summary>
    public IReadOnlyList<(IntentId Round, SeniorPromise Promise)> Promises { get; init; } = [];

    /// <summary>Whether the newest of these contracts lets a bounce excuse only one cure period.</summary>
    public bool LimitsBounces { get; init; }

    /// <summary>The terms that the lender states. They count for an investor who has signed none.</summary>
    public SeniorTerms? Terms { get; init; }

    /// <summary>How the project keeps its terms, in the lender's word.</summary>
    public StatedHealth? Health { get; init; }

    /// <summary>The share at risk in the lender's word; null if it does not state one.</summary>
    public int? AtRiskPercent { get; init; }

    /// <summary>What the investor's copy of the loans shows; null without a copy that tells their risk.</summary>
    public CopiedLoans? Loans { get; init; }

    /// <summary>The days on which the investor's node has found too little senior cover.</summary>
    public LowCover LowCover { get; init; } = LowCover.Never;

    /// <summary>The last day of the investor's newest waiver.</summary>
    public DateOnly? WaivedUntil { get; init; }

    /// <summary>Those of the <see cref="LedgerLimits"/> that lines and entries do not show.</summary>
    public IReadOnlyList<(string Name, Fullness Fullness)> Limits { get; init; } = [];

    /// <summary>Whether the lender has long been silent, and the investor expects nothing more from it.</summary>
    public bool IsAbandoned() =>
        Silence >= AbandonedAfter && Ledger.Of(this) is { IsOut: false } or { OwnValue.IsZero: true };

    private static readonly TimeSpan AbandonedAfter = TimeSpan.FromDays(180);
}

/// <summary>The sums of a project's signed rows.</summary>
/// <param name="Risk">What is at risk.</param>
/// <param name="LastPayoutIn">The first day of the last month with a payout; null without one.</param>
/// <param name="IsAwaited">True while the rows that belong to the stated cash are still to come.</param>
public sealed record CopiedLoans(PortfolioRisk Risk, DateOnly? LastPayoutIn, bool IsAwaited = false);
