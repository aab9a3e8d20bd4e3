using Growr.Actors.Marketplace.Ledgers;
using Growr.Features.Funding;
using Growr.Features.Ledgers;

namespace Growr.Web.Portals.Investing;

/// <summary>
/// The yearly statement as a table. Only the lender's entries have an Amount, so that column adds up to the cash flows.
/// The column Value adds up from an investment's opening value to the closing value beside it.
/// </summary>
internal static class YearRows
{
    public static string[] Head =>
    [
        "Date", "Organization", "Project", "Kind", "Amount", "Currency", "Entry", "Project name", "Bank reference",
        "Status", "Confirmed", "Stated", "Withheld tax", "Charges", "Value", "Closing value",
    ];

    public static List<object?[]> Of(int year, List<CapitalFlow> flows, List<InvestmentYear> investments)
    {
        var moves = investments.SelectMany(one => one.Figures.Moves, (one, move) => (one.Investment, Move: move))
            .ToList();
        var rows = new List<object?[]>();
        foreach (var flow in flows.Where(flow => !flow.IsSandbox))
        {
            var of = investments.Select(one => one.Investment).FirstOrDefault(IsIts);
            var at = moves.FindIndex(one => IsIts(one.Investment) && one.Move.Item.FundingKey == flow.Key);
            var item = of?.Ledger.Items.FirstOrDefault(item => item.FundingKey == flow.Key);
            rows.Add(
            [
                flow.On, flow.Organization, flow.ProjectKey.Value, $"{flow.Kind}", flow.Amount,
                flow.Amount.Currency.Code, flow.Key.Value, of?.Project, .. Cells(item, at < 0 ? null : moves[at].Move),
            ]);
            if (at >= 0) moves.RemoveAt(at);

            bool IsIts(InvestorLedger one) =>
                (one.OrganizationDid, one.ProjectKey) == (flow.OrganizationDid, flow.ProjectKey);
        }
        rows.AddRange(moves.Select(one => Row(
            one.Investment, one.Move.On, one.Move.Change.IsPositive ? "Sent" : "Arrived", one.Move.Item.FundingKey,
            Cells(one.Move.Item, one.Move))));
        foreach (var (investment, figures) in investments)
        {
            var last = new DateOnly(year, 12, 31);
            rows.Add(Sum(new(year, 1, 1), "Opening value", figures.Opening));
            rows.Add(Sum(last, "Accrued yield", figures.Yield));
            rows.Add(Sum(last, "Losses", -figures.Losses));
            rows.Add(Sum(last, "Own valuation", figures.Valuation));
            rows.Add(Sum(last, "Closing value", null, figures.Closing));

            object?[] Sum(DateOnly on, string kind, Money? value, Money? closing = null) =>
                Row(investment, on, kind, null, [null, null, null, null, null, null, value, closing]);
        }
        return rows;
    }

    private static object?[] Row(InvestorLedger of, DateOnly on, string kind, FundingKey? entry, object?[] rest) =>
    [
        on, of.Organization, of.ProjectKey.Value, kind, null, of.Ledger.Currency.Code, entry?.Value, of.Project,
        .. rest,
    ];

    private static object?[] Cells(LedgerItem? item, LedgerMove? move)
    {
        var back = move is { Change.IsNegative: true } ? item : null;
        return
        [
            item?.Reference, $"{item?.State}", back?.Arrival?.Amount,
            back?.Stated() is { IsPositive: true } stated ? stated : null, back?.Arrival?.Tax, back?.Arrival?.Charges,
            move?.Change, null,
        ];
    }
}
