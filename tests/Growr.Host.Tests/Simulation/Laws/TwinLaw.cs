using System.Globalization;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Marketplace.Ledgers;
using Growr.Features.Exports;
using Growr.Features.Funding;
using Growr.Features.Guarantees;
using Growr.Features.Investing;
using Growr.Features.Ledgers;
using Growr.Features.Reports;

namespace Growr.Host.Tests.Simulation;

// LIMIT: a refund to an investor turns the deposits that cover losses into cash, and its reversal leaves them so. They
// are therefore compared by month, and left out of the capital that is free.
/// <summary>A corrected mistake leaves no difference. Only the history of the two offices differs.</summary>
internal static class TwinLaw
{
    private static readonly string[] HistoryFields = [".Payments[", ".Returns[", ".Waivers[", ".Moves[", ".OutOfOrder"];

    private static readonly string[] OtherColumns =
    [
        // Each office has its own keys, and its own order of pledges.
        "Loan", "Payment", "Entry", "Phone", "Investor", "Guarantor", "Document", "Loan number", "Member number",
        // These tell the history.
        "Recorded at", "Made by", "Confirmed by", "Text", "Reference",
        // Payments of one day share its interest in the order of their entry. The purses compare them one by one.
        "Rail", "Guarantee",
        // Each line of tax repeats it.
        "Contract amount",
    ];

    public static async Task ClaimsAsync(Play play, Dictionary<Office, PeriodFigures> reports)
    {
        await CompareAsync(play, office => Figures.OfClaimsAsync(play, office, reports[office]));
        Accounts(play, reports);
    }

    public static void Accounts(Play play, Dictionary<Office, PeriodFigures> reports) =>
        Compare(Figures.OfAccounts(reports[play.Careful]), Figures.OfAccounts(reports[play.Careless]));

    /// <summary>Every amount of loans, guarantees and investments. Some follow a correction when its day ends.
    /// </summary>
    public static Task AmountsAsync(Play play) => CompareAsync(play, async office =>
    {
        var figures = new Figures();
        foreach (var open in (await office.AskAsync(new ListOpenCorrections())).Edges.Select(edge => edge.Node))
            if (open.Proof?.StartsWith(LoneMoves.Invented, StringComparison.Ordinal) != true)
                figures[$"the task {open.Step} of {open.On:O}"] = open.Amount.Units();
        await foreach (var (name, answer) in AnswersAsync(play, office))
            foreach (var (path, value) in Leaves.Of(name, answer))
                if (value is Money amount && !HistoryFields.Any(path.Contains))
                    figures[path] = amount.Units();
        foreach (var (place, project) in office.Projects.Index())
            if ((await office.Host.Gate.Node.Funding.Find(office.Tenant, project))!.DepositsUsed is { } used)
                figures[$"the capital of project {place}.Available"] -= used.Units();
        return figures;
    });

    public static Task ExportsAsync(Play play, DateOnly from, DateOnly until) => CompareAsync(play, async office =>
    {
        var figures = new Figures();
        foreach (var name in ExportTables.Names)
            Add(figures, name, await office.RowsAsync(name, from, until), from, play.HasCorrectedClosedMonth);
        return figures;
    });

    /// <summary>The kinds of commands that the careless office has carried out with an amount of its own.</summary>
    public static IEnumerable<Type> Mistyped(Play play) =>
        AmountsOf(play.Careless).Except(AmountsOf(play.Careful)).Select(entered => entered.Command);

    private static IEnumerable<(Type Command, object Amount)> AmountsOf(Office office) =>
        from order in office.Done
        from leaf in Leaves.Of("", order.Command)
        where leaf.Value is Money
        select (order.Command.GetType(), leaf.Value);

    private static async IAsyncEnumerable<(string Name, object? Answer)> AnswersAsync(Play play, Office office)
    {
        foreach (var borrower in play.Borrowers)
        {
            var loan = await office.LoanAsync(borrower);
            // Which instalment a payoff has paid depends on the order in which that day's payments were entered.
            yield return ($"{borrower.Name}'s loan",
                loan.Status == LoanStatus.Repaid ? loan with { Schedule = [] } : loan);
            var cover = new GetLoanSecurity(borrower.Loan[office]);
            yield return ($"{borrower.Name}'s cover", await office.AskAsync(cover));
        }
        foreach (var (place, project) in office.Projects.Index())
        {
            yield return ($"the capital of project {place}", await office.AskAsync(new GetFunding(project)));
            yield return ($"the health of project {place}", await office.AskAsync(new GetProjectHealth(project)));
            yield return ($"the waterfall of project {place}", await office.AskAsync(new GetWaterfall(project)));
        }
        foreach (var investor in play.Investors)
            yield return ($"{investor.Name}'s claim", await investor.ClaimAsync(office));
        foreach (var investor in play.Investors.Where(one => one != play.Fund?.Investor))
            yield return ($"{investor.Name}'s year", await YearAsync(office, investor, play.Today));
    }

    // What the lender has changed stays in her own ledger as it was, until she confirms what has really moved.
    private static async Task<object> YearAsync(Office office, Investor investor, DateOnly today)
    {
        var (contract, caller) = investor.Contract[office];
        foreach (var edge in (await office.AskAsync(new ListLedgers(), caller)).Edges)
            foreach (var item in edge.Node.Ledger.Items.Where(one => one.State == ItemState.Changed))
            {
                var arrived = item is { Counts: true, PaymentType: FundingDirection.Outgoing } ? item.Amount : 0m.Kes();
                await office.EnterAsync(
                    new(new ConfirmRefundReceived(contract, arrived, item.On, item.FundingKey), caller));
            }
        return (await office.AskAsync(new ListLedgerYears(today.Year), caller)).Edges.Select(edge => edge.Node.Figures);
    }

    // An entry and its reversal may both stand in the journal, so the lines of one day and account are added up.
    private static void Add(Figures figures, string export, List<ExportRow> rows, DateOnly from, bool isByMonth)
    {
        // What corrects a closed month stands in an open one, with its own day.
        foreach (var row in export is "payments" or "funding" ? rows.Where(row => row.Counts && row.On >= from) : rows)
        {
            var days = (isByMonth && export == "journal") || IsUseOfDeposits(row) ? "yyyy-MM" : "O";
            var columns = row.Keys.Where(column => row[column] is not null
                && !OtherColumns.Contains(column.Split(" (")[0])).ToLookup(column => row[column] is Money);
            var cells = columns[false].Select(column => row[column] switch
            {
                DateOnly day => day.ToString(days, CultureInfo.InvariantCulture),
                // A guarantor who borrows can be another of the group in each office.
                string text when text.StartsWith(GuaranteeMoves.Name, StringComparison.Ordinal) => GuaranteeMoves.Name,
                var other => other,
            });
            var name = string.Join(' ', cells.Prepend($"{export} from {from:O}"));
            foreach (var column in columns[true])
            {
                var isCredit = column == "Credit" && row.ContainsKey("Debit");
                var figure = $"{name}: {(isCredit ? "Debit" : column)}";
                figures[figure] = figures.GetValueOrDefault(figure) + (isCredit ? -1 : 1) * row.Amount(column);
            }
        }
    }

    private static bool IsUseOfDeposits(ExportRow row) => $"{row.GetValueOrDefault("Account")}" is "2110" or "4030";

    private static async Task CompareAsync(Play play, Func<Office, Task<Figures>> read) =>
        Compare(await read(play.Careful), await read(play.Careless));

    private static void Compare(Figures careful, Figures careless) => FailedCheckException.ThrowIfAny("a twin",
        careful.Differences(careless).Select(one => $"{one.Name} is {one.There:N2} instead of {one.Here:N2}"));
}
