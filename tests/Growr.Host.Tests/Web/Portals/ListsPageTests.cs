using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Features.Accounts.Approving;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.Imports;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals.Forms;

namespace Growr.Host.Tests.Web.Portals;

public sealed class ListsPageTests
{
    private const string Page = "office/settings/lists";

    [Fact, Slow]
    public async Task An_office_names_its_accounts_branches_and_purposes_and_its_forms_then_ask_for_them()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        await PlayAsync(new(), node);
    }

    internal static async Task PlayAsync(FormWalk walk, PortalNode node)
    {
        var scene = await new Scene(walk, node, await Lender.FoundAsync(node.Api.Gate)).OpenAsync();
        var (lender, payroll) = (scene.Lender, await Payroll.OpenAsync(scene.Lender, scene.Today));
        var browser = await scene.BrowserAsync();
        foreach (var (form, name) in ((string, string)[])
            [("bank", "Equity"), ("bank", "Co-op"), ("branch", "Ahero"), ("branch", "Awasi"), ("purpose", "Farm")])
            await browser.DoAsync(Page, form, $"name={name}");
        var proposal = Assert.Single((await lender.AskAsync(new ListProposals())).Edges).Node;
        await lender.DoAsync(new ConfirmProposal(proposal.Id), lender.SecondAdmin);
        await scene.SeeAsync(Page);
        await browser.DoAsync(Page, "branch:1", "name=Awasi market");
        await scene.SendAsync(scene.Admin, $"office/people/{payroll.Group.MemberIds[0]}", "branch", "branch=1");
        await lender.DoAsync(new AssignBranch([.. payroll.Group.MemberIds], Branch: 0));
        await scene.SendAsync(scene.Admin, "office/money/withdrawal", "withdraw",
            "amount=500", "reference=CH1", "bankAccount=1021");

        (await browser.GetAsync(Page)).Says("1021 Co-op");
        (await browser.GetAsync("office/money")).Says("Awasi market");
        Assert.Equal(Lender.Kes("-500"), await lender.BalanceAsync(LedgerAccount.Of(PaymentRail.Bank, 1021)));
    }
}
