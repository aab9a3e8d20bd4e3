using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Reports;

/// <summary>
/// How loans have fared, by the month in which they were paid out and by currency, newest first: for admins of their
/// whole organization, for agents of the borrowers they visit.
/// </summary>
/// <param name="ProjectKey">Only this project.</param>
/// <param name="Branch">Only the present loans of this branch. For admins.</param>
[Named("vintages"), Needs(Act.ReadLoans), ForKeys(ApiRight.ReadAccounts), Costly]
internal sealed record ListVintages(ProjectKey? ProjectKey = null, int? Branch = null) : ListQuery<Page<Vintage>>
{
    protected override async Task<Page<Vintage>> RunAsync(Call call)
    {
        var reported = await ReportedLoans.ReadAsync(call, ProjectKey, Branch);
        var waived = reported.Sums(SumKind.Waived, null, null, isBySlot: true)
            .ToDictionary(sum => (sum.Currency, DateOnly.FromDayNumber(sum.Key.Slot)), sum => sum[0]);
        return this.PageOf(
            from sum in reported.Sums(SumKind.All, null, null, isBySlot: true)
            let loans = new LoanSum(sum)
            where loans.Month != default
            group loans by (loans.Currency, loans.Month) into month
            select Vintage.Of(
                month.Key.Month, [.. month], waived.GetValueOrDefault(month.Key, Money.Zero(month.Key.Currency))),
            "vintage/", one => $"{DateOnly.MaxValue.DayNumber - one.Month.DayNumber:D7}/{one.Disbursed.Currency}");
    }
}

/// <summary>The loans that were paid out in one month, in one currency, as they stand today.</summary>
/// <param name="Month">First day of the month.</param>
/// <param name="Loans">Number of the loans.</param>
/// <param name="Disbursed">Sum of the loans.</param>
/// <param name="OutstandingPrincipal">Principal that is still owed on running and defaulted loans.</param>
/// <param name="AtRisk30">The part of it that is more than 30 days late, or on a new plan that has not been kept
/// yet.</param>
/// <param name="WrittenOff">Principal that was waived, or written off and has not come back.</param>
internal sealed record Vintage(
    DateOnly Month, int Loans, Money Disbursed, Money OutstandingPrincipal, Money AtRisk30, Money WrittenOff)
{
    public static Vintage Of(DateOnly month, IReadOnlyList<LoanSum> loans, Money waived)
    {
        var none = Money.Zero(loans[0].ContractAmount.Currency);
        var quality = new PortfolioQuality(none.Currency, loans.Select(loan => loan.AsOne));
        return new(
            month, loans.Sum(loan => loan.Count), loans.Aggregate(none, (sum, loan) => sum + loan.ContractAmount),
            quality.GrossLoanPortfolio, quality.LateByMoreThan(30).Amount,
            loans.Where(loan => loan.Status == LoanStatus.WrittenOff)
                .Aggregate(waived, (sum, loan) => sum + loan.OutstandingPrincipal));
    }
}
