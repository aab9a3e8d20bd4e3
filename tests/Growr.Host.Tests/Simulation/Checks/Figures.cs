using Growr.Actors.Accounting;
using Growr.Features.Investing;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Reports;

namespace Growr.Host.Tests.Simulation;

/// <summary>Named figures of an office. One that is missing counts as zero.</summary>
internal sealed class Figures : Dictionary<string, decimal>
{
    /// <summary>What borrowers and agents owe, what is owed to borrowers and investors, and what is at risk.</summary>
    public static async Task<Figures> OfClaimsAsync(Play play, Office office, PeriodFigures report)
    {
        var figures = new Figures
        {
            ["the provision"] = -report.Balance(LedgerAccount.Allowance),
            ["the money at risk"] = report.Risk!.AtRisk.Units(),
            ["PAR 30"] = report.AtRisk30.Amount?.Units() ?? 0,
            ["the agent's cash"] = await OfAgentAsync(office),
            ["what is unpaid of senior dues"] =
                (await office.AskAsync(new GetProjectHealth(office.Project)))!.Dues.Sum(due => due.Unpaid.Units()),
        };
        foreach (var borrower in play.Borrowers)
        {
            var loan = await office.LoanAsync(borrower);
            figures[$"{borrower.Name}'s debt"] = loan.OutstandingAmount.Units();
            figures[$"{borrower.Name}'s late charges"] = loan.Penalties.Units();
            figures[$"{borrower.Name}'s days late"] = loan.DaysPastDue;
            figures[$"{borrower.Name}'s credit"] = loan.CreditBalance.Units();
            figures[$"{borrower.Name}'s debt to guarantors"] = loan.GuarantorClaims?.Units() ?? 0;
            figures[$"{borrower.Name}'s cash-back"] = loan.CashBackDue.Units();
            if (loan.RiskDeposit.IsPositive)
                figures[$"{borrower.Name}'s deposit"] = await borrower.DepositAsync(office);
            if (loan.IsRunning())
                figures[$"{borrower.Name}'s payoff in 90 days"] =
                    (await office.AskAsync(new GetPayoff(loan.Key, play.Today.AddDays(90))))!.Amount.Units();
        }
        foreach (var investor in play.Investors)
            figures[$"{investor.Name}'s claim"] = (await investor.ClaimAsync(office))?.Expected.Units() ?? 0;
        return figures;
    }

    public static Figures OfAccounts(PeriodFigures report)
    {
        var figures = new Figures();
        foreach (var account in report.Accounts)
            figures[$"{account.Account} {account.Name}"] = account.Closing.Units();
        return figures;
    }

    public static async Task<decimal> OfAgentAsync(Office office) =>
        (await office.AskAsync(new ListCashFloats())).Edges.Sum(edge => edge.Node.Held.Units());

    public IEnumerable<(string Name, decimal Here, decimal There)> Differences(Figures other) =>
        Keys.Union(other.Keys).Select(name => (name, this.GetValueOrDefault(name), other.GetValueOrDefault(name)))
            .Where(one => one.Item2 != one.Item3);
}
