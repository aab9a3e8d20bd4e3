using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Payments;
using Growr.Features.Accounting;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Reports;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Lending;
using Growr.Node.Jobs;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Investing;

[Slow]
public sealed class BorneCostTests
{
    private SeniorProject _project = null!;

    [Fact]
    public async Task Wages_are_costs_and_only_a_shortage_and_what_investors_bear_are_missing()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        _project = await SeniorProject.OpenAsync(node);

        await _project.EnterAsync(CashEntryKind.Expense, "20000");
        await ShowsAsync(costs: "20000", missing: "0", cash: "580000");
        var office = await _project.Scene.BrowserAsync();
        (await office.GetAsync($"office/projects/{_project.Key}/capital")).Omits("Missing cash");

        await _project.EnterAsync(CashEntryKind.Shortage, "5000");
        await ShowsAsync(costs: "20000", missing: "5000", cash: "575000");

        await _project.EnterAsync(CashEntryKind.Surplus, "5000");
        await _project.EnterAsync(CashEntryKind.Expense, "210000");
        await ShowsAsync(costs: "200000", missing: "30000", cash: "370000");

        await _project.Lender.DoAsync(new Fund(_project.Key,
            new() { SourceId = "own", Amount = Kes("30000"), Proof = "IN-2", ValueDate = _project.Scene.Today }));
        await ShowsAsync(costs: "230000", missing: "0", cash: "400000");
    }

    [Fact]
    public async Task Wages_that_an_earlier_release_called_missing_become_costs_with_the_next_day_and_move_no_claim()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        _project = await SeniorProject.OpenAsync(node);
        var lender = _project.Lender;
        var month = _project.Scene.Today;
        await _project.EnterAsync(CashEntryKind.Expense, "230000");
        await node.PassAsync(35);
        var closing = await lender.DoAsync(new ProposeMonthClosing(month));
        await lender.DoAsync(new ConfirmMonthClosing(closing.Id), lender.SecondAdmin);
        await node.Node.IdleAsync();
        var debt = await DebtAsync();
        // Release 1.5.0 stored the same shares, and no costs.
        var stored = await MissingAsync() with { Costs = null };
        (await node.Node.Funding.Send(new MissingCashCommands.NoteMissingCash(
            FundingGateway.IdOf(lender.Tenant, _project.Key), new("as released"), ActorId.System, stored))).OrThrow();
        await ShowsAsync(costs: "0", missing: "230000", cash: "370000");
        Assert.Equal(debt, await DebtAsync());

        await node.PassAsync(1);
        await node.Node.IdleAsync();

        // The investor is owed 4,000 of yield by now, so she has covered that much more.
        await ShowsAsync(costs: "196000", missing: "34000", cash: "370000");
        Assert.Equal(Kes("34000"), await DebtAsync());
        Assert.Null((await MissingAsync() with { Costs = null }).Since(stored));

        async Task<Money> DebtAsync() => (await lender.AskAsync(new GetFunding(_project.Key)))!.CostDebt;

        async Task<MissingCash> MissingAsync() => (await node.Node.Funding.Find(lender.Tenant, _project.Key))!.Missing!;
    }

    private async Task ShowsAsync(string costs, string missing, string cash)
    {
        var health = (await _project.Lender.AskAsync(new GetProjectHealth(_project.Key), _project.Investor))!;
        var capital = (await _project.Lender.AskAsync(new GetFunding(_project.Key)))!;
        Assert.Equal((OrNull(costs), OrNull(missing), Kes(cash)), (health.Costs, health.MissingCash, health.Cash));
        Assert.Equal((Kes(costs), Kes(missing)), (capital.Costs, capital.MissingCash));

        static Money? OrNull(string amount) => amount == "0" ? null : Kes(amount);
    }
}
