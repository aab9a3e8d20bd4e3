using Growr.Actors.Common;
using Growr.Features.Accounts.Approving;
using Growr.Features.Payments;
using Growr.Features.Registers;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Jobs;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Loans;

[Slow]
public sealed class ClockAheadTests
{
    [Fact]
    public async Task Late_fees_for_days_that_had_not_come_are_listed_once_and_taken_back_by_two_admins()
    {
        var machine = new MachineClock();
        await using var portal = await PortalNode.StartAsync(machine.Host, clock: new TestClock());
        var lender = await FoundAsync(portal.Api.Gate);
        var daily = await lender.ProjectAsync("Market", terms =>
            terms with { PeriodUnit = PeriodUnit.Day, Penalty = new() { LateFee = Kes("250") } });
        var charged = await lender.LendAsync(await lender.BorrowerAsync(), daily);
        var monthly = await lender.LendAsync(await lender.BorrowerAsync("Wanjiru Kamau"));
        await RestartAsync(daysAhead: 3);
        Assert.Equal(Kes("500"), (await lender.LoanAsync(charged)).Penalties);
        Assert.Empty(await ProposalsAsync());

        await RestartAsync(daysAhead: 0);
        var found = Assert.Single(await ProposalsAsync());
        Assert.Contains($"{ShortNumber.Of(charged.Value)} (KES 500.00)", found.Description.Replace('\u00a0', ' '));
        Assert.DoesNotContain(ShortNumber.Of(monthly.Value), found.Description);
        await lender.DoAsync(new AddRepayment(charged, Kes("2000"), PaymentRail.Bank, "ONTIME1"));

        await lender.DoAsync(new ConfirmProposal(found.Id));
        Assert.Equal(Kes("500"), (await lender.LoanAsync(charged)).Penalties);
        await lender.DoAsync(new ConfirmProposal(Assert.Single(await ProposalsAsync()).Id), lender.SecondAdmin);

        var loan = await lender.LoanAsync(charged);
        Assert.Equal((Kes("0"), 0), (loan.Penalties, loan.DaysPastDue));
        await RestartAsync(daysAhead: 0);
        Assert.Empty(await ProposalsAsync());

        async Task<List<WaitingProposal>> ProposalsAsync() =>
            [.. (await lender.AskAsync(new ListProposals())).Edges.Select(edge => edge.Node)];

        async Task RestartAsync(int daysAhead)
        {
            await portal.RestartAsync(() => machine.DaysAhead = daysAhead);
            lender = new(portal.Api.Gate, lender.Tenant);
            await using var days = DayJob.StartAll(portal.Node);
            await portal.Node.IdleAsync();
            portal.Clock.Advance(TimeSpan.FromMinutes(1));
            await portal.Node.IdleAsync();
        }
    }
}
