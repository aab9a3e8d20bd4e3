using Growr.Features.Core.Wording;
using Growr.Features.Documents;
using Growr.Features.Loans;
using Growr.Features.Projects;
using Growr.Features.Reports;
using Growr.Web.Portals.Parts;

namespace Growr.Web.Portals.Office;

/// <summary>One table of the reports, as the page and the PDF both show it.</summary>
internal sealed record Report(string Title, string[] Head, IReadOnlyList<TableRow> Rows, string[]? Total = null)
{
    /// <param name="visit">Whose.</param>
    /// <param name="income">Its period; null to leave it out, because it takes every payment that was ever
    /// made.</param>
    public static async Task<List<Report>> AllAsync(Visit visit, ListIncome? income)
    {
        var (T, all) = (visit.Words, new List<Report>());
        foreach (var figures in await visit.AskAsync(new GetLendingFigures()))
            all.Add(Quality(T, figures));
        foreach (var lines in (income is null ? [] : await visit.AllAsync(income)).GroupBy(one => one.Amount.Currency))
            all.Add(new(
                T["Income from {0} to {1}", income!.From, income.Until], [T["Kind"], $"{lines.Key}"],
                [.. lines.Select(line => new TableRow(T[line.Name], T.Number(line.Amount)))],
                [T.Number(lines.Total(line => line.Amount))]));
        foreach (var months in (await visit.AllAsync(new ListVintages())).GroupBy(one => one.Disbursed.Currency))
            all.Add(Vintages(T, months));
        var costs = new List<TableRow>();
        foreach (var offer in (await visit.AllAsync(new ListProjects(Actors.Projects.ProjectStatus.Activated)))
            .Select(one => one.Offer))
        {
            costs.Add(Cost(T, offer.Name,
                await visit.AskAsync(new PreviewTerms(offer, offer.LoanMinAmount, offer.LoanMinDuration))));
            costs.Add(Cost(T, offer.Name, await visit.AskAsync(new PreviewTerms(offer))));
        }
        all.Add(new(T["What the smallest and the largest loans cost"],
            [T["Project"], T["Loan"], T["Payments"], T["Cost"], T["Effective rate"]], costs));
        return all.FindAll(report => report.Rows.Count > 0);
    }

    public static Download Pdf(Visit visit, IEnumerable<Report> reports)
    {
        var pdf = new PdfDocument(new PdfLetters()) { IsSandbox = visit.Organization!.IsSandbox };
        var title = visit.Words["Reports"];
        pdf.Title($"{title}, {visit.Words.Of(visit.Today)}");
        pdf.Paragraph(visit.Organization.LegalName);
        foreach (var report in reports)
        {
            var rows = report.Total is null
                ? report.Rows
                : [.. report.Rows, new TableRow(visit.Words["Total"], report.Total)];
            pdf.Heading(report.Title);
            pdf.Table(report.Head, [.. rows.Select(row => (string[])[row.Head, .. row.Cells])]);
        }
        return new("reports.pdf", "application/pdf",
            pdf.Write(title, new DateTimeOffset(visit.Today, default, TimeSpan.Zero)));
    }

    private static Report Quality(Words T, LendingFigures figures) => new(
        T["Portfolio today, {0}", figures.Currency], [T["Principal"], T["Share"], T["Amount"]],
        [
            new(T["Owed to us"], "", T.Number(figures.OutstandingPrincipal)),
            new(T["Over 30 days late"], T.Of(figures.AtRisk30.Ratio), T.Number(figures.AtRisk30.Amount)),
            new(T["Over 90 days late"], T.Of(figures.AtRisk90.Ratio), T.Number(figures.AtRisk90.Amount)),
        ]);

    private static Report Vintages(Words T, IGrouping<Currency, Vintage> months)
    {
        return new(
            T["Loans by the month of their payout, {0}", months.Key],
            [T["Month"], T["Loans"], T["Lent"], T["Over 30 days late"], T["Written off"], T["Still owed"]],
            [.. months.Select(one => new TableRow(T.MonthOfYear(one.Month), Cells([one])))], Cells([.. months]));

        string[] Cells(List<Vintage> some) =>
        [
            T.Of(some.Sum(one => one.Loans)), T.Number(some.Total(one => one.Disbursed)),
            T.Number(some.Total(one => one.AtRisk30)), T.Number(some.Total(one => one.WrittenOff)),
            T.Number(some.Total(one => one.OutstandingPrincipal)),
        ];
    }

    private static TableRow Cost(Words T, string project, LoanQuote quote) => new(
        project, T.Round(quote.Amount), T.Of(quote.Schedule.Length), T.Round(quote.Cost.TotalCost),
        T.Of(quote.Cost.EffectiveYearlyRate))
    {
        IsName = true,
    };
}
