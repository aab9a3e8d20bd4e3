using Growr.Actors.Accounting;
using Growr.Features.Accounting;

namespace Growr.Features.Reports;

/// <summary>The figures of a period, and what it takes to close it as it was counted.</summary>
/// <param name="Report">The figures.</param>
/// <param name="Period">How far the journal and the books had come.</param>
/// <param name="ClosedBefore">How many months were closed or proposed then.</param>
/// <param name="Postings">Those of open days up to its end that belong to no loan.</param>
/// <param name="LoansRead">How many loans were replayed for it.</param>
internal sealed record PeriodCount(
    PeriodReport Report, ClosedPeriod Period, int ClosedBefore, IReadOnlyList<PlacedPosting> Postings, int LoansRead)
{
    /// <summary>The trial balance of all currencies, by account and currency.</summary>
    public required List<AccountBalance> Accounts { get; init; }

    /// <summary>The figures of a branch's postings, and of the loans that it had on the last day.</summary>
    public required Func<int, PeriodReport> ReportOfBranch { get; init; }
}
