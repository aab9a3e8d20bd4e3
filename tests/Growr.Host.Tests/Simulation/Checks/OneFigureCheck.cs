using Growr.Actors.Accounting;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Impact;
using Growr.Features.Reports;

namespace Growr.Host.Tests.Simulation;

/// <summary>The office, its exports, its investors and the public agree on principal, risk and loss.</summary>
internal static class OneFigureCheck
{
    private const string Name = "one figure";

    public static async Task TodayAsync(Play play, PeriodFigures report)
    {
        var (office, principal) = (play.Careless, report.Balance(LedgerAccount.Loans));
        var provision = -report.Balance(LedgerAccount.Allowance);
        var figures = (await office.AskAsync(new GetLendingFigures()))[0];
        var loans = await Task.WhenAll(play.Borrowers.Select(office.LoanAsync));
        Same("the office's principal", figures.OutstandingPrincipal.Units(), principal);
        Same("the loans' principal", loans.Where(one => one.IsRunning()).Sum(one => one.OutstandingPrincipal.Units()),
            principal);
        Same("the office's risk", figures.Risk, report.Risk);
        Same("the office's PAR 30", figures.AtRisk30, report.AtRisk30);
        Same("the office's PAR 90", figures.AtRisk90, report.AtRisk90);
        Same("the principal of the classes", report.Classes.Sum(one => one.Principal.Units()), principal);
        Same("the provision of the classes", report.Classes.Sum(one => one.Provision.Units()), provision);
        Same("the borrowers' credit", loans.Sum(one => one.CreditBalance.Units() - OwedAgain(office, one)),
            -report.Balance(LedgerAccount.Credit));
        var deposits = (await Task.WhenAll(play.Borrowers.Select(one => one.DepositAsync(office)))).Sum();
        Same("what is left of the deposits", deposits, -report.Balance(LedgerAccount.Deposits));
        // Each year opens its income at zero.
        var recoveries = report.Balance(LedgerAccount.Recoveries);
        for (var year = Story.Start.Year; year < play.Today.Year; year++)
            recoveries += (await office.ReportAsync(new(year, 12, 31))).Balance(LedgerAccount.Recoveries);
        Same("what loans and deposits have recovered",
            loans.Sum(one => (one.RecoveredAfterWriteOff + one.RiskDeposit).Units()) - deposits, -recoveries);
        foreach (var investor in play.Investors.Take(1))
            if (await office.AskAsync(new GetFundedLoanSums(office.Project), investor.Contract[office].Caller)
                is { } sums)
            {
                var ofGroup = loans.Where(loan => loan.ProjectKey != office.Project && loan.IsRunning())
                    .Sum(loan => loan.OutstandingPrincipal.Units());
                Same("the investor's principal", sums.OutstandingPrincipal.Units(), principal - ofGroup);
                // The report has no risk and no provision for a single project.
                if (ofGroup > 0
                    || loans.Any(loan => loan.ProjectKey != office.Project && loan.WrittenOffPrincipal is not null))
                    continue;
                Same("the investor's share at risk", sums.AtRiskPercent, report.Risk!.AtRiskPercent);
                // The accounts round the provision of each loan.
                if (Math.Abs(sums.Provision!.Value.Units() - provision) > 0.01m * loans.Length)
                    Same("the investor's provision", sums.Provision.Value.Units(), provision);
            }
    }

    public static async Task ExportedAsync(Office office, DateOnly month, PeriodFigures report)
    {
        var loans = await office.ExportAsync("loans", month, month.LastDay());
        var (status, principal) = (loans.Head.IndexOf("Status"), loans.Head.IndexOf("Outstanding principal"));
        var running = await loans.Rows.Where(row => row[status] is "DISBURSED" or "DEFAULTED").ToListAsync();
        Same("the exported principal", running.Sum(row => ((Money)row[principal]!).Units()),
            report.Balance(LedgerAccount.Loans));
        // The row without a project is the sum of all.
        var risks = (await office.ExportAsync("risk", month, month.LastDay())).Rows;
        await foreach (var row in risks.Where(row => row[0] is null || office.Projects is [_]))
            Same("the exported risk", (new((Money)row[1]!, (Money)row[2]!, (Money)row[3]!), (int)row[4]!),
                (report.Risk!, report.Risk!.AtRiskPercent));
    }

    /// <summary>Runs as the month ends: later entries change its accounts, but not what is published.</summary>
    public static async Task PublishedAsync(Play play, DateOnly month)
    {
        var office = play.Careless;
        var query = new ListPublicFigures(OrganizationId: office.Tenant, From: month, Until: month);
        // A report is of the whole office, so it can be compared only with the figures of an only project.
        if (play.Borrowers.Count < Coarse.PersonsMin || office.Projects is not [_]
            || (await office.AskAsync(query, Caller.Public)).Edges is not [{ Node.Months: [var published] }])
            return;
        var report = await office.ReportAsync(month.LastDay());
        var principal = report.Balance(LedgerAccount.Loans);
        var lent = report.Vintages.Sum(one => one.Disbursed.Units());
        Same("the public principal", published.OutstandingPrincipal?.Units() ?? principal, principal);
        Within("the public principal", published.OutstandingBand, principal, lent);
        Within("the public PAR 30", published.Late(), report.AtRisk30.Amount?.Units() ?? 0, principal);
        Within("the public risk", published.AtRisk(), report.Risk!.AtRisk.Units(),
            principal + report.Risk.WrittenOff.Units());
        Within("the public loss", published.Lost(), report.Vintages.Sum(one => one.WrittenOff.Units()), lent);
    }

    // Cash-back or credit that was paid out of a payment which has bounced since. No view shows it by itself.
    private static decimal OwedAgain(Office office, LoanView view)
    {
        var id = LendingGateway.IdOf(office.Tenant, view.Key);
        return !view.Returns.Any() ? 0 : office.Host.Gate.Node.Journal.ReadOf([id], long.MaxValue)
            .Aggregate(Loan.Empty(id), (loan, stored) => loan.Apply((ILoanEvent)stored.Event))
            .Account!.Overdrawn.Units();
    }

    private static void Same<T>(string what, T shown, T booked)
    {
        if (!Equals(shown, booked))
            throw new FailedCheckException(Name, $"{what} is {shown:N2}, but the accounts have {booked:N2}");
    }

    private static void Within(string what, Band? band, decimal part, decimal whole)
    {
        var percent = whole == 0 ? 0 : Math.Min(100, 100 * part / whole);
        if (Math.Ceiling(percent) < band?.From || Math.Floor(percent) > band?.To)
            throw new FailedCheckException(Name, $"{what} is {band}, but the accounts have {percent:N2} %");
    }
}
