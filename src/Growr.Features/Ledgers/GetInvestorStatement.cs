using System.Text.Json;
using Growr.Actors.Funding;
using Growr.Actors.Tenancy;
using Growr.Features.Documents;
using Growr.Features.Funding;
using Growr.Features.Loans;
using Growr.Node.Documents;

namespace Growr.Features.Ledgers;

/// <summary>
/// What you paid in and received in a calendar year, and `ledgerYears`, as a PDF in English. Sandboxes are left out.
/// </summary>
/// <param name="Year">The year, such as 2026.</param>
/// <param name="Network">True to include your investments on other nodes, as they were last heard.</param>
[Named("investorStatement"), Needs(Act.HandleFunding), ForKeys(ApiRight.ReadInvestments), Costly]
internal sealed record GetInvestorStatement(int Year, bool Network = false) : Query<DocumentView>
{
    protected override async Task<DocumentView> RunAsync(Call call)
    {
        var (pdf, title) = (new PdfDocument(new PdfLetters()), $"Statement for {Year}");
        var currencies = (await CapitalFlow.OfAsync(call, Network))
            .Where(flow => !flow.IsSandbox && flow.On.Year <= Year).GroupBy(flow => flow.Amount.Currency).ToList();
        pdf.Title(title);
        pdf.Row("For", await Holdings.HolderNameAsync(call));
        pdf.Row("Date of this statement", LoanAgreement.Day(DateOnly.FromDateTime(call.Now.UtcDateTime)));
        var investments = await ListLedgerYears.OfAsync(call, Year, Network);
        if (currencies.Count + investments.Count == 0)
            pdf.Row("Investments", "none");
        foreach (var investment in investments)
            Describe(pdf, investment, Year);
        foreach (var all in currencies)
        {
            var flows = all.Where(flow => flow.On.Year == Year).ToList();
            pdf.Heading($"{all.Key.Code}, as the lenders state it");
            pdf.Row("Paid in", $"{-Sum(flows, FundingKind.Principal, flow => flow.IsNegative)}");
            pdf.Row("Donated", $"{-Sum(flows, FundingKind.Donation, _ => true)}");
            pdf.Row("Capital received back", $"{Sum(flows, FundingKind.Principal, flow => flow.IsPositive)}");
            pdf.Row("Yield received", $"{Sum(flows, FundingKind.Yield, _ => true)}");
            pdf.Row("Capital not paid back at the end", $"{-Sum(all, FundingKind.Principal, _ => true)}");
            List(pdf, flows);

            Money Sum(IEnumerable<CapitalFlow> some, FundingKind kind, Func<Money, bool> counts) => some
                .Where(flow => flow.Kind == kind && counts(flow.Amount))
                .Aggregate(Money.Zero(all.Key), (sum, flow) => sum + flow.Amount);
        }
        if ((await CapitalFlow.OfAsync(call, Network, reversed: true))
            .FindAll(flow => !flow.IsSandbox && flow.On.Year <= Year) is [_, ..] reversed)
        {
            pdf.Heading("Payments that the lender has reversed");
            List(pdf, reversed);
        }
        var elsewhere = currencies.SelectMany(all => all).Where(flow => flow.HeardAt is not null)
            .OrderBy(flow => flow.HeardAt).DistinctBy(flow => flow.OrganizationDid).ToList();
        if (elsewhere.Count > 0)
            pdf.Heading("Lenders on other nodes");
        foreach (var flow in elsewhere)
            pdf.Row($"Last heard on {LoanAgreement.Day(DateOnly.FromDateTime(flow.HeardAt!.Value.UtcDateTime))}",
                $"{flow.Organization}, {flow.OrganizationDid}");
        return DocumentView.Of(new SignableDocument(title, pdf.Write(title, call.Now)));
    }

    private static void Describe(PdfDocument pdf, InvestmentYear one, int calendarYear)
    {
        var year = one.Figures;
        pdf.Heading($"{one.Investment.Project}, {one.Investment.Organization}");
        if (one.Investment.Move is { } left && left.At.UtcDateTime.Year <= calendarYear)
            pdf.Row($"Known here until {LoanAgreement.Day(DateOnly.FromDateTime(left.At.UtcDateTime))}",
                $"The lender has moved to {left.To}");
        (string Name, Money Amount)[] rows =
        [
            ("Opening value", year.Opening), ("Paid in", year.PaidIn), ("Received and confirmed", -year.Received),
            ("Withheld tax", -year.Tax), ("Bank charges", -year.Charges), ("Stated by the lender", -year.Stated),
            ("Accrued yield", year.Yield), ("Losses", -year.Losses), ("Own valuation", year.Valuation),
            ("Closing value", year.Closing),
        ];
        pdf.Figures(["Value", $"{year.Closing.Currency}"],
            [.. rows.Select(row => (string[])[row.Name, row.Amount.ToDecimalString()])], hasTotal: true);
        if (!year.Moves.IsEmpty)
            pdf.Figures(["Bank reference", "Day", "Kind", "Status", "Change of value"],
            [
                .. year.Moves.Select(move => (string[])
                [
                    move.Item.Reference ?? "none", $"{move.On:O}", $"{move.Item.Kind}",
                    JsonNamingPolicy.KebabCaseLower.ConvertName($"{move.Item.State}").Replace('-', ' '),
                    move.Change.ToDecimalString(),
                ]),
            ], hasTotal: false);
    }

    private static void List(PdfDocument pdf, List<CapitalFlow> flows) => pdf.Table(
        ["Day", "Organization", "Kind", "Amount"],
        [.. flows.Select(flow => (string[])[$"{flow.On:O}", flow.Organization, $"{flow.Kind}", $"{flow.Amount}"])]);
}
