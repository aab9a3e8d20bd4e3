namespace Growr.Features.Registers;

/// <summary>Sums of the loans on a list that have the same currency.</summary>
/// <param name="Count">Number of loans.</param>
/// <param name="ContractAmount">Sum of the contract amounts.</param>
/// <param name="RepaidAmount">Everything that was repaid: principal, interest and charges.</param>
/// <param name="OutstandingAmount">Everything that is owed.</param>
/// <param name="OutstandingPrincipal">Principal that is still owed.</param>
internal sealed record LoanTotals(
    int Count,
    Money ContractAmount,
    Money RepaidAmount,
    Money OutstandingAmount,
    Money OutstandingPrincipal
)
{
    public static IEnumerable<LoanTotals> Of(IEnumerable<LoanSum> loans) =>
        loans
            .GroupBy(loan => loan.Currency)
            .OrderBy(some => some.Key.Code, StringComparer.Ordinal)
            .Select(some => new LoanTotals(
                some.Sum(one => one.Count),
                Sum(some, one => one.ContractAmount),
                Sum(some, one => one.Repaid),
                Sum(some, one => one.Outstanding),
                Sum(some, one => one.OutstandingPrincipal)
            ));

    private static Money Sum(IGrouping<Currency, LoanSum> loans, Func<LoanSum, Money> part) =>
        loans.Aggregate(Money.Zero(loans.Key), (sum, loan) => sum + part(loan));
}
