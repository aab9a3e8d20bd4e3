using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounting;
using Growr.Features.Core;
using Growr.Features.Exports;
using Growr.Features.Funding;
using Growr.Features.Reports;
using Growr.Node.Lists;

namespace Growr.Host.Tests.Features.Accounting;

/// <summary>
/// Compares what kept counts and checkpoints give for a month with a replay of all loans. One reading serves all of
/// them: that is cheaper, and no job can store something between them.
/// </summary>
internal sealed class CountComparison(Gate gate, Organization organization, LedgerReading reading, int monthsAgo)
{
    public DateOnly Today => reading.Loans.Calendar.Today;

    private DateOnly From => Today.AddDays(1 - Today.Day).AddMonths(-monthsAgo);

    private DateOnly Until => monthsAgo == 0 ? Today : BookingCalendar.EndOfMonth(From);

    public static async Task<CountComparison> OpenAsync(Gate gate, TenantId tenant, int monthsAgo = 0)
    {
        var organization = gate.Node.FindOrganization(tenant)!;
        return new(gate, organization, await gate.Get<Ledger>().OpenAsync(organization), monthsAgo);
    }

    /// <summary>Of the report in memory, and of the one after a restart. It also renews the checkpoint.</summary>
    /// <returns>Null if there is no difference.</returns>
    public string? DifferenceOfReports()
    {
        var full = new RunningCount(From) { IsFull = true }.Next(reading, organization, Until, default);
        var resumed = RunningCount.Resume(gate.Get<MonthCheckpoints>(), organization.Id, From)
            ?.Next(reading, organization, Until, default);
        var kept = gate.Get<PeriodCounts>().CountChanges(reading, organization, From, Until, default);
        return Difference("the kept report", ReportsOf(full), ReportsOf(kept))
            ?? Difference("the stored report", ReportsOf(full), ReportsOf(resumed ?? kept));
    }

    /// <returns>Null if there is no difference, or no checkpoint yet.</returns>
    public string? DifferenceOfExports(params IReadOnlyList<LedgerView> views) =>
        gate.Get<MonthCheckpoints>().Find(organization.Id, From) is { Ended: var ended }
            ? Difference("the export", Exports(reading, views), Exports(reading.Without(ended, default), views))
            : null;

    /// <summary>Of a project's sums on its past days of junior capital, as they are after a restart.</summary>
    public async Task<string?> DifferenceOfSharesAsync(ProjectKey project)
    {
        var history = new SharingHistory(gate.Node, gate.Get<Months>(), gate.Get<MonthCheckpoints>());
        var loans = await ProjectCapital.OfAsync(gate.Node, organization.Id, project);
        if (await gate.Node.Funding.Find(organization.Id, project) is not { } account
            || await history.OfAsync(organization.Id, account, loans, Today) is not { } resumed)
            return null;
        var replayed = (await history.AtEndOfAsync(organization.Id, account, Today)).Loans.Past ?? [];
        return Difference("the sharing", string.Join('\n', replayed.Where(sums => sums.On < Today)),
            string.Join('\n', resumed.Where(sums => sums.On < Today)));
    }

    private string ReportsOf(PeriodCount count) => Months.Write<PeriodReport[]>(
        [count.Report, .. organization.BranchList().Items.Select(branch => count.ReportOfBranch(branch.Number))]);

    private string Exports(LedgerReading ledger, IReadOnlyList<LedgerView> views)
    {
        var rows = new PastRows(ledger.Loans, From, Until, views[0], default);
        object[] lines =
        [
            .. ledger.Postings(From, Until, default).Where(placed => placed.Posting.On >= From)
                .OrderBy(placed => $"{placed.Posting.On:O} {placed.Place}", StringComparer.Ordinal)
                .SelectMany(placed => placed.Posting.Lines, (placed, line) => (placed.Posting.On, placed.Place, line)),
            .. views.SelectMany(view => (ledger with { View = view }).Balances(From, Until, default)),
            .. rows.Loans().Select(loan => loan.Entry.Key),
            .. rows.Payments().Select(payment => (payment.Entry.Key, payment.Status)),
            .. rows.Risks(),
        ];
        return string.Join('\n', lines);
    }

    private string? Difference(string what, string full, string found) =>
        found == full ? null : $"{what} from {From:O} is\n{found}\ninstead of\n{full}";
}
