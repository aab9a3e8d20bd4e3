using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Features.Core.Wording;
using Growr.Features.Loans;
using Growr.Features.Projects;
using Growr.Features.Reports;
using Growr.Web.Portals.Parts;

namespace Growr.Web.Portals.Office;

/// <summary>The tables of the page Reports.</summary>
internal static class PortfolioTables
{
    /// <summary>From stored sums, so it reads no loan.</summary>
    public static async Task<Report> TodayAsync(Visit visit)
    {
        var (T, today, branch) = (visit.Words, visit.Today, visit.Branch?.Number);
        List<ReportTable> tables =
        [
            .. (await visit.AskAsync(new GetLendingFigures(Branch: branch)))
                .Select(one => Quality(T, today, one.OutstandingPrincipal, one.AtRisk30, one.AtRisk90, one.Risk)),
            .. Vintages(T, await visit.AllAsync(new ListVintages(Branch: branch))),
            await CostsAsync(visit),
        ];
        return new($"{T["Reports"]}, {T.Of(today)}", visit.Organization!.LegalName, today,
            tables.FindAll(table => table.Rows.Count > 0));
    }

    public static Report Of(Visit visit, PeriodReport period) => new(
        visit.Words["Reports from {0} to {1}", period.From, period.Until], period.LegalName, period.Until,
        [
            .. from figures in period.Currencies
               let T = visit.Words
               let statements = new PeriodTables(visit, period, figures)
               from table in statements.All().Concat(Vintages(T, figures.Vintages))
                   .Prepend(Quality(
                       T, period.Until, statements.Principal, figures.AtRisk30, figures.AtRisk90, figures.Risk))
               select table,
        ]);

    /// <summary>What the page draws as bars.</summary>
    public static IEnumerable<ReportTable> Collections(Words T, IEnumerable<MonthlyCollection> all) =>
        from months in all.GroupBy(month => month.Due.Currency)
        select new ReportTable(T["Repayments by month, {0}", months.Key], [T["Month"], T["To pay"], T["Paid"]],
            [.. months.Select(object?[] (one) => [T.MonthOfYear(one.Month), one.Due, one.Paid])]).Summed();

    private static ReportTable Quality(
        Words T, DateOnly on, Money owed, PrincipalAtRisk late, PrincipalAtRisk later, PortfolioRisk? risk) =>
        new(T["Portfolio on {0}, {1}", on, owed.Currency], [T["Principal"], T["Share"], T["Amount"]],
        [
            [T["Principal outstanding"], "", owed],
            [T["Portfolio at risk (PAR 30)"], late.Ratio, late.Amount],
            [T["Portfolio at risk (PAR 90)"], later.Ratio, later.Amount],
            .. risk is null ? [] : (object?[][])
                [[T["Share at risk"], owed.IsZero ? null : RateE4.FromPercent(risk.AtRiskPercent), risk.AtRisk]],
        ]);

    private static IEnumerable<ReportTable> Vintages(Words T, IEnumerable<Vintage> all) =>
        from months in all.GroupBy(month => month.Disbursed.Currency)
        select new ReportTable(
            T["Loans by the month of their payout, {0}", months.Key],
            [T["Month"], T["Loans"], T["Total disbursed"], T["Portfolio at risk (PAR 30)"], T["Written off"],
                T["Principal outstanding"]],
            [
                .. months.Select(object?[] (one) =>
                [
                    T.MonthOfYear(one.Month), one.Loans, one.Disbursed, one.AtRisk30, one.WrittenOff,
                    one.OutstandingPrincipal,
                ]),
            ]).Summed();

    private static async Task<ReportTable> CostsAsync(Visit visit)
    {
        var (T, rows) = (visit.Words, new List<object?[]>());
        var projects = await visit.AllAsync(new ListProjects(ProjectStatus.Activated));
        foreach (var offer in projects.Select(one => one.Offer))
            foreach (var loan in (PreviewTerms[])[new(offer, offer.LoanMinAmount, offer.LoanMinDuration), new(offer)])
            {
                var quote = await visit.AskAsync(loan);
                var cost = quote.Cost;
                rows.Add(
                [
                    offer.Name, T.Round(quote.Amount), quote.Schedule.Length, quote.YearlyRateWithoutCashBack,
                    cost.CashBack.IsPositive ? cost.EffectiveYearlyRate ?? cost.EffectiveYearlyRateByDate : null,
                    T.Round(cost.TotalCost),
                ]);
            }
        return new(T["What the smallest and the largest loans cost"],
            [T["Project"], T["Loan"], T["Payments"], T["Effective rate"], T["After cash-back"], T["Cost"]], rows)
        {
            HasNames = true,
        };
    }
}
