using Growr.Actors.Lending;

namespace Growr.Features.Registers;

/// <summary>Sums of the loans on a list that have the same currency.</summary>
/// <param name="Count">Number of loans.</param>
/// <param name="ContractAmount">Sum of the contract amounts.</param>
/// <param name="RepaidAmount">Principal, interest and charges that were repaid, also by top-ups.</param>
/// <param name="OutstandingAmount">Everything that is owed.</param>
/// <param name="OutstandingPrincipal">Principal that is still owed.</param>
/// <param name="RunningAmount">Everything that is owed on the loans that are DISBURSED or DEFAULTED.</param>
/// <param name="RunningPrincipal">Principal that is still owed on those.</param>
/// <param name="Due">With `dueUntil`, what is unpaid of the instalments up to that day; otherwise `amountDue` of the
/// late loans. It can be null if `dueUntil` comes with a filter by status or lateness, or if `lateByMoreThan` is not
/// 0, 30, 60, 90 or 180.</param>
public sealed record LoanTotals(
    int Count,
    Money ContractAmount,
    Money RepaidAmount,
    Money OutstandingAmount,
    Money OutstandingPrincipal,
    Money RunningAmount,
    Money RunningPrincipal,
    Money? Due
)
{
    /// <param name="loans">The sums of a list.</param>
    /// <param name="readDues">Gets what is due of them, once the totals are enumerated.</param>
    internal static IEnumerable<LoanTotals> Of(IEnumerable<LoanSum> loans, Func<IEnumerable<RowSum>?> readDues)
    {
        var dues = readDues()?.ToLookup(sum => sum.Currency, sum => sum[0]);
        foreach (var some in loans.GroupBy(loan => loan.Currency).OrderBy(one => one.Key.Code, StringComparer.Ordinal))
        {
            var running = some.Where(one => one.Status is LoanStatus.Disbursed or LoanStatus.Defaulted).ToList();
            yield return new(
                some.Sum(one => one.Count),
                Sum(some.Select(one => one.ContractAmount)),
                Sum(some.Select(one => one.Repaid)),
                Sum(some.Select(one => one.Outstanding)),
                Sum(some.Select(one => one.OutstandingPrincipal)),
                Sum(running.Select(one => one.Outstanding)),
                Sum(running.Select(one => one.OutstandingPrincipal)),
                dues is null ? null : Sum(dues[some.Key]));

            Money Sum(IEnumerable<Money> amounts) => amounts.Aggregate(Money.Zero(some.Key), (sum, one) => sum + one);
        }
    }
}
