using System.Globalization;
using System.Text.RegularExpressions;
using Growr.Actors.Funding;
using Growr.Features.Funding;
using Growr.Features.Guarantees;
using Growr.Features.Payments;
using Growr.Features.Reports;
using Growr.Host.Tests.Features.Documents;

namespace Growr.Host.Tests.Simulation;

/// <summary>
/// Everybody has a purse. Her statement, the exports and her claim agree line by line with the money that she has
/// really moved. A move that does not tell the person's <see cref="Pocket"/> fails here.
/// </summary>
internal static partial class PocketLaw
{
    private const string Name = "a purse";

    public static async Task RunAsync(Play play, Office office)
    {
        var payments = (await office.RowsAsync("payments", default, play.Today)).FindAll(row => row.Counts);
        foreach (var borrower in play.Borrowers)
        {
            await StatementAsync(office, borrower);
            var rows = payments.Where(row => Equals(row["Loan"], borrower.Loan[office].Value))
                .ToLookup(row => row.GetValueOrDefault("Guarantor") as string);
            Same($"{borrower.Name} in the export", Exported(borrower.Pocket), rows[null].Select(LineOf));
            foreach (var guarantor in borrower.Guarantors)
            {
                var name = await ClaimAsync(office, borrower, guarantor);
                Same($"{name} in the export", Exported(guarantor.Pocket), rows[name].Select(LineOf));
            }
        }
        foreach (var agent in Agent.Both)
            await AgentAsync(play, office, agent, payments);
        var capital = (await office.RowsAsync("funding", default, play.Today)).FindAll(row => row.Counts);
        foreach (var investor in play.Investors)
            await InvestorAsync(office, investor, capital);
    }

    /// <summary>The paper as the borrower reads it.</summary>
    private static async Task StatementAsync(Office office, Borrower borrower)
    {
        var paper = await office.AskAsync(new GetAccountStatement(borrower.Loan[office]));
        var text = DocumentSamples.TextOf(new(paper.Title, Convert.FromBase64String(paper.Content)));
        var shown = StatementLine().Matches(text).Select(line => Line(
            DateOnly.Parse(line.Groups["day"].Value, CultureInfo.InvariantCulture),
            decimal.Parse(line.Groups["amount"].Value, CultureInfo.InvariantCulture)
                * (line.Groups["paid"].Success ? 1 : -1),
            line.Groups["guarantor"].Success));
        var moved = borrower.Guarantors.Select(one => one.Pocket).Append(borrower.Pocket).SelectMany(pocket =>
            pocket.Lines.Select(line => Line(line.On, line.Amount, pocket != borrower.Pocket)).Concat(
                from line in pocket.Lines
                where line.BouncedOn is not null
                select Line(line.BouncedOn!.Value, -line.Amount)));
        Same($"{borrower.Name}'s statement", moved, shown);
    }

    /// <returns>Her name.</returns>
    private static async Task<string> ClaimAsync(Office office, Borrower borrower, Guarantor guarantor)
    {
        var given = (await office.AskAsync(new ListGuarantees(), guarantor.Person[office].Caller))
            .Single(one => one.LoanKey == borrower.Loan[office]);
        var (figures, pocket) = (given.Figures, guarantor.Pocket);
        Same($"guarantee {given.Number} of {borrower.Name}",
            [$"{pocket.Paid:N2} paid", $"{pocket.Got:N2} back",
                $"{Math.Max(0, pocket.Paid - pocket.Got - guarantor.Forgiven):N2} to come"],
            [$"{figures.Paid.Units():N2} paid", $"{figures.Refunded.Units():N2} back",
                $"{figures.Claim.Units():N2} to come"]);
        return given.Guarantor!.Name;
    }

    /// <summary>Her bag is her purse. Each day's takings stand under her name, and so does each deposit.</summary>
    private static async Task AgentAsync(Play play, Office office, Agent agent, List<ExportRow> payments)
    {
        var bag = play.World.SlipsOf(agent.Bag).Where(slip => slip.Amount != 0).ToList();
        var taken = payments.Where(row => row["Rail"] is "CASH" && row["Direction"] is "REPAYMENT"
            && Equals(row["Made by"], agent.Name));
        Same($"{agent.Name}'s takings",
            ByDay(bag.Where(slip => slip.Amount > 0).Select(slip => (slip.On, slip.Amount))),
            ByDay(taken.Select(row => (row.On, row.Amount()))));
        var shown = new List<string>();
        foreach (var holder in office.Posts.Where(post => post.Value == agent))
            shown.AddRange((await office.AskAsync(new ListCashDeposits(holder.Key) { First = 100 })).Edges
                .Select(edge => Line(edge.Node.On, -edge.Node.Amount.Units())));
        Same($"{agent.Name}'s deposits",
            bag.Where(slip => play.World.HasLine(slip.Reference, slip.On)).Select(slip => Line(slip.On, slip.Amount)),
            shown);

        static IEnumerable<string> ByDay(IEnumerable<(DateOnly On, decimal Amount)> lines) =>
            lines.GroupBy(line => line.On, (day, some) => Line(day, some.Sum(line => line.Amount)));
    }

    private static async Task InvestorAsync(Office office, Investor investor, List<ExportRow> capital)
    {
        var moved = Exported(investor.Pocket).ToList();
        Same($"{investor.Name} in the export", moved, capital.Where(row => Equals(row["Source"], investor.Source))
            .Select(row => Line(row.On, row["Direction"] is "INCOMING" ? row.Amount() : -row.Amount())));
        var own = await office.AskAsync(new ListFundingEntries(office.Project) { First = 100 },
            investor.Contract[office].Caller);
        Same($"{investor.Name}'s own entries", moved,
            from edge in own.Edges
            where edge.Node is { Status: FundingRowStatus.Confirmed, Row.Reverts: null }
            let row = edge.Node.Row
            select Line(row.ValueDate, row.Amount.Units() * (row.PaymentType == FundingDirection.Incoming ? 1 : -1)));
    }

    private static IEnumerable<string> Exported(Pocket pocket) =>
        pocket.Lines.Where(line => line.BouncedOn is null).Select(line => Line(line.On, line.Amount - line.KeptBack));

    private static string LineOf(ExportRow payment) =>
        Line(payment.On, payment["Direction"] is "REPAYMENT" ? payment.Amount() : -payment.Amount());

    private static string Line(DateOnly on, decimal amount, bool isGuarantors = false) =>
        $"{Math.Abs(amount):N2} {(amount > 0 ? "from" : "to")} {(isGuarantors ? "a guarantor" : "her")} on {on:O}";

    private static void Same(string what, IEnumerable<string> moved, IEnumerable<string> shown)
    {
        var extra = shown.ToList();
        var missing = moved.Where(line => !extra.Remove(line)).ToList();
        FailedCheckException.ThrowIfAny(Name,
            [.. missing.Select(line => $"{what} lacks {line}"), .. extra.Select(line => $"{what} has {line}")]);
    }

    [GeneratedRegex(@"(?<day>\d+ \w+ \d{4}) · \S+ (?:(?<paid>Repayment|(?<guarantor>Paid by a guarantor)"
        + @"|Kept back from a top-up|Moved from another loan|Paid from \D+)|Payout|Cash-back|Refund"
        + @"|Return of the deposit|Taken from your deposit|Moved to another loan|Payment that bounced"
        + @"|(?<guarantor>Paid back to a guarantor)) (?<amount>[\d,.]+)")]
    private static partial Regex StatementLine();
}
