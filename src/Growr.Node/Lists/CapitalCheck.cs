namespace Growr.Node.Lists;

/// <summary>
/// Finds a damaged amount before it moves money, without reading all rows. Each row keeps a check number from when it
/// was made. The numbers of several rows add up to the number of their sums.
/// </summary>
public static class CapitalCheck
{
    private const long Prime = (1L << 61) - 1;
    private const long Weight = 1_000_000_007;

    public static long Of(LoanEntry loan) => Of([.. loan.CapitalShares().Select(RowSum.Of)]);

    /// <param name="sums">Of one project: <see cref="SumKind.Capital"/>, then <see cref="SumKind.Check"/>.</param>
    public static bool Holds(List<RowSum> sums) => sums is [_, var check] && check.Amounts[2] % Prime == Of(sums);

    private static long Of(List<RowSum> sums) => (long)sums[0].Amounts[..4].Concat(sums[1].Amounts[..2])
        .Aggregate(Int128.Zero, (number, amount) => (number * Weight + amount % Prime + Prime) % Prime);
}
