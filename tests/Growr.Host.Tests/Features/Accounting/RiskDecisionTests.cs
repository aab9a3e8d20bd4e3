using Growr.Actors.Accounting;
using Growr.Actors.Tenancy;
using Growr.Features.Accounting;
using Growr.Features.Accounts.Approving;
using Growr.Features.Loans;
using Growr.Host.Tests.Features.Accounts.Approving;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Web.Portals.Forms;

namespace Growr.Host.Tests.Features.Accounting;

/// <summary>Who can pause a loan and change the provisions. <see cref="EveryDecisionTests"/> has the rest.</summary>
[Slow]
public sealed class RiskDecisionTests(WalletHouse house) : IClassFixture<WalletHouse>
{
    private static readonly ProvisionTable Lenient = ProvisionTable.Kenya with { SuspendFromDays = 900 };

    [Fact]
    public async Task Under_SOLE_one_admin_decides_and_the_decisions_are_listed()
    {
        var office = await house.OfficeAsync("KES");
        var (lender, (loan, _), today) = (office.Lender, await office.LoanAsync(), await office.TodayAsync());
        var admin = await lender.AdminAsync(by: lender.Operator);
        await lender.ChooseAsync(ApprovalPolicy.Sole);
        var approval = new SoleApproval(WalletOffice.Password, "The board has agreed.");
        var pause = await lender.DoAsync(new PauseDelinquency(loan, today, today.AddYears(1), "Flood"), admin);
        await lender.DoAsync(new ConfirmLoanChange(loan, pause.Proposal!.Number) { Approval = approval }, admin);
        await lender.DoAsync(new SetProvisionTable(Lenient), admin);
        var table = await lender.DoAsync(new SetProvisionTable(Lenient) { Approval = approval }, admin);
        Assert.Equal(900, table.SuspendFromDays);
        Assert.Equal([ApprovalRule.PausingLoan.Name, ApprovalRule.SettingProvisions.Name],
            (await lender.AskAsync(new ListSoleDecisions())).Edges.Select(edge => edge.Node.Decision).Order());
    }

    [Fact]
    public async Task Under_STRICT_another_table_confirms_nothing_and_a_proposal_can_be_rejected()
    {
        var lender = (await house.OfficeAsync("KES")).Lender;
        await lender.ChooseAsync(ApprovalPolicy.Strict);
        await lender.DoAsync(new SetProvisionTable(Lenient with { SuspendFromDays = 60 }));
        Assert.Equal(31, (await lender.DoAsync(new SetProvisionTable(Lenient), lender.SecondAdmin)).SuspendFromDays);

        var browser = await (await new Scene(new(), house.Portal, lender).OpenAsync()).BrowserAsync();
        (await browser.GetAsync("office/inbox")).Says("Other provisions are proposed");
        await browser.DoAsync("office/month", "keepProvisions");
        Assert.Null(await lender.AskAsync(new GetProvisionProposal()));
        Assert.Equal(31, (await lender.DoAsync(new SetProvisionTable(Lenient))).SuspendFromDays);
    }
}
