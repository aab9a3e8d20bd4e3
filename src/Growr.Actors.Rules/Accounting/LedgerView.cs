namespace Growr.Actors.Accounting;

/// <summary>How postings are shown to a reader. The default shows them as they are.</summary>
/// <param name="IsBasicChart">Uses only the accounts of release 1.2.0, which other ledgers have mapped.</param>
/// <param name="IsCashBasis">Leaves out accruals and provisions, so that interest and costs count when paid.</param>
public readonly record struct LedgerView(bool IsBasicChart, bool IsCashBasis)
{
    public static IReadOnlyList<LedgerView> All { get; } =
        [new(false, false), new(false, true), new(true, false), new(true, true)];

    /// <returns>A posting without lines if all of them fall on one account.</returns>
    public Posting Of(Posting posting)
    {
        if (IsCashBasis)
        {
            // The accruals that an imported loan brings along were never income or expense here.
            var isOpening = posting.Lines.Any(line => line.Account == LedgerAccount.Opening);
            posting = posting.Moved(account =>
                account.AccrualOf is not { } result ? account : isOpening ? LedgerAccount.Opening : result);
        }
        return IsBasicChart ? posting.Moved(account => account.Basic) : posting;
    }
}
