using System.Net;
using Growr.Actors.Common;
using Growr.Features.Core;
using Growr.Features.Imports;
using Growr.Features.Loans;
using Growr.Features.Tenancy;
using Growr.Host.Demo;
using Growr.Host.Tests.Features.Tenancy;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Web.Portals;

namespace Growr.Host.Tests.Node.Running;

public sealed class MissedMidnightsTests
{
    private static readonly DateOnly Start = new(2026, 1, 20), End = new(2026, 3, 10);

    [Fact, Slow]
    public async Task Missed_days_give_the_loans_and_accounts_of_a_node_that_has_run_all_along()
    {
        var (ran, missed) = (await PlayAsync(runDays: 1), await PlayAsync(runDays: 31));

        Assert.Equal(ran.Figures, missed.Figures);
        Assert.Contains(missed.Figures, line => line.Contains("Defaulted", StringComparison.Ordinal));
        Assert.InRange(missed.Events, 1, ran.Events / 2);
    }

    private static async Task<(List<string> Figures, long Events)> PlayAsync(int runDays)
    {
        using var folder = new TestFolder();
        var clock = new DemoClock(new(Start, new(9, 0), TimeSpan.Zero));
        var settings = new NodeSettings { DataFolder = folder.Path, Http = new(IPAddress.Loopback, 0), Clock = clock };
        await using var node = await OwnNode.StartAsync(settings);
        await node.ServeAsync();
        var lender = await OpenAsync(node.Get<Gate>());
        var before = node.Journal.NewestOffset();
        foreach (var days in Enumerable.Range(0, End.DayNumber - Start.DayNumber).Select(Start.AddDays).Chunk(runDays))
        {
            clock.GoTo(days[^1].AddDays(1));
            await new EndOfDay(node, lender.Tenant).CloseAsync(days[0], days[^1], default);
        }
        var loans = (await lender.AskAsync(new ListLoans { First = 100 })).Items().OrderBy(loan => loan.ContractAmount);
        List<string> figures =
        [
            .. loans.Select(loan => $"{loan.Status} {loan.DefaultedOn} {loan.DaysPastDue} {loan.OutstandingAmount} "
                + $"{loan.Penalties} {loan.NextDue}"),
        ];
        foreach (var until in (DateOnly[])[new(2026, 1, 31), new(2026, 2, 28), End])
            figures.Add(await lender.CsvAsync("balances", until));
        return (figures, node.Journal.NewestOffset() - before);
    }

    private static async Task<Lender> OpenAsync(Gate gate)
    {
        var lender = await Lender.FoundAsync(gate);
        var days = new WorkingDays { DueOnDayOff = DueOnDayOff.Next, Holidays = [new("Vote", new(2026, 2, 3))] };
        var version = (int)gate.Node.FindOrganization(lender.Tenant)!.Version;
        var project = await lender.ProjectAsync("Imported", terms => terms with
        {
            DefaultAfterDays = 20,
            Penalty = new() { LateFee = Lender.Kes("100"), AfterDays = 3 },
        });
        var members = Enumerable.Range(1, 28).ToList();
        await lender.ImportMembersAsync(
            "Member number,Name,Phone" + string.Concat(members.Select(one => $"\n{one},Member,0722{one:D6}")));
        await lender.ImportLoansAsync(
            "Member number,Loan amount,Paid out on,Instalments,Principal owed,Interest owed,Next due date"
            + string.Concat(members.Select(one =>
                $"\n{one},{6000 + one},{Start.AddDays(one).AddMonths(-1):O},6,{6000 + one},0,{Start.AddDays(one):O}")),
            ImportForm.Of(_ => null) with { IsDryRun = false, ProjectKey = project, On = Start });
        await lender.DoAsync(new UpdateOrganization(new() { WorkingDays = days }, version));
        return lender;
    }
}
