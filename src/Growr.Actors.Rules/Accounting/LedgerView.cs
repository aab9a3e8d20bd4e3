namespace Growr.Actors.Accounting;

/// <summary>How postings are shown to a reader. The default shows them as they are.</summary>
/// <param name="IsCashBasis">Leaves out accruals and provisions, so that interest and costs count when paid.</param>
public readonly record struct LedgerView(bool IsCashBasis)
{
    /// <summary>Null for the postings of all branches.</summary>
    public int? Branch { get; init; }

    public bool Shows(int branch) => (Branch ?? branch) == branch;

    public static IReadOnlyList<LedgerView> All { get; } = [default, new(IsCashBasis: true)];

    /// <returns>A posting without lines if all of them fall on one account.</returns>
    public Posting Of(Posting posting)
    {
        if (!IsCashBasis)
            return posting;
        // The accruals that a loan brings from earlier books or another branch were never income or expense here.
        var origin = posting.Lines.Select(line => line.Account)
            .FirstOrDefault(account => account == LedgerAccount.Opening || account == LedgerAccount.BetweenBranches);
        return posting.Moved(account => account.AccrualOf is { } result ? origin ?? result : account);
    }
}
