namespace Growr.Actors.Accounting;

/// <summary>How postings are shown to a reader. The default shows them as they are.</summary>
/// <param name="IsCashBasis">Leaves out accruals and provisions, so that interest and costs count when paid.</param>
public readonly record struct LedgerView(bool IsCashBasis)
{
    public static IReadOnlyList<LedgerView> All { get; } = [default, new(IsCashBasis: true)];

    /// <returns>A posting without lines if all of them fall on one account.</returns>
    public Posting Of(Posting posting)
    {
        if (!IsCashBasis)
            return posting;
        // The accruals that an imported loan brings along were never income or expense here.
        var isOpening = posting.Lines.Any(line => line.Account == LedgerAccount.Opening);
        return posting.Moved(account =>
            account.AccrualOf is not { } result ? account : isOpening ? LedgerAccount.Opening : result);
    }
}
