using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounting;
using Growr.Features.Payments;
using Growr.Host.Demo;
using Growr.Host.Tests.Features.Accounts.Approving;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Web.Portals.Forms;

/// <summary>A lender who chooses to work alone, and then corrects a typing error.</summary>
internal static class ApprovalScenes
{
    private const string Settings = "office/settings/approvals";

    public static async Task PlayAsync(FormWalk walk)
    {
        await using var house = new WalletHouse();
        var office = await house.OfficeAsync("KES");
        var (_, investor) = await office.IntentAsync(await office.SourceAsync(FundingNetwork.Bank, "KES"), 900, "7788");
        var scene = await new Scene(walk, house.Portal, office.Lender).OpenAsync();
        var (@operator, place) = (await scene.OperatorAsync(), $"node/organizations/{office.Tenant}");
        var browser = await scene.BrowserAsync();

        await office.Lender.WishAsync(ApprovalPolicy.Sole);
        (await browser.GetAsync("office/inbox")).Says("A change to approvals is requested");
        await scene.SendAsync(scene.Admin, Settings, "keep");
        await browser.DoAsync(Settings, "policy", "approvalPolicy=Sole");
        await scene.SendAsync(@operator, place, "relax");
        await scene.SendAsync(scene.Admin, Settings, "operates", $"userId={scene.Admin.User}", "sure=yes");

        var seen = await (await scene.BrowserAsync(investor)).GetAsync($"invest/projects/{office.Project}/intent");
        Assert.All(["One admin alone", "relaxed its approval policy"], seen.Says);
        await office.DoAsync(new SetProvisionTable(ProvisionTable.Kenya with { SuspendFromDays = 91 }));
        await scene.SendAsync(scene.Admin, "office/month", "keepProvisions");
        await office.DoAsync(new GiveGift(office.Of(900)));
        await scene.SendAsync(scene.Admin, "office/inbox", "reject");
        await CorrectAloneAsync(office, browser);
        await ReverseCapitalAsync(scene, office, browser);
        await ChooseAfterUpgradeAsync(walk, house);
    }

    private static async Task ChooseAfterUpgradeAsync(FormWalk walk, WalletHouse house)
    {
        var gate = (await house.StartAsync()).Api.Gate;
        var cooperative = DemoCommand.Cooperative(new(Ids.NewOrdered()), Lender.NextNumber());
        var upgraded = cooperative with { MayChooseSole = true };
        await gate.Node.AddOrganizationAsync(upgraded);
        var lender = await Lender.OpenAsync(gate, upgraded, Lender.NextNumber(), hasProject: false);
        var scene = new Scene(walk, house.Portal, lender);
        var browser = await scene.BrowserAsync(await lender.AdminAsync(by: lender.Operator));
        (await browser.GetAsync("office/inbox")).Says("Choose your approval policy");

        await walk.AtAsync(browser, Settings);
        await browser.DoAsync(Settings, "sole", "approval.reason=I work alone", $"password={WalletOffice.Password}");

        Assert.Equal(ApprovalPolicy.Sole, lender.Stored().ApprovalPolicy);
        Assert.DoesNotContain("Choose your approval policy", (await browser.GetAsync("office/inbox")).Text);
    }

    private static async Task ReverseCapitalAsync(Scene scene, WalletOffice office, PageClient browser)
    {
        var (page, entry) = ($"office/projects/{office.Project}/capital", (await office.AccountAsync()).Rows[0].Row);
        await scene.SeeAsync($"{page}/{entry.Key}");
        await browser.DoAsync($"{page}/{entry.Key}", "revert", "reason=Bounced", "enteredWrongly=no");
        (await browser.GetAsync("office/inbox")).Says("An entry of capital waits for approval");
        await scene.SendAsync(scene.Admin, page, "drop");
        (await browser.DoAsync($"{page}/{entry.Key}", "revert", "reason=Bounced", "enteredWrongly=no")).Says(
            "is to be reversed");
        await browser.DoAsync(page, "approve:", "approval.reason=Checked", $"password={ApiClient.Password}");
        Assert.Equal(entry.Key, (await office.AccountAsync()).Rows[^1].Row.Reverts);
    }

    private static async Task CorrectAloneAsync(WalletOffice office, PageClient browser)
    {
        var (loan, _) = await office.SignedAsync(6_000);
        var (page, password) = ($"office/loans/{loan}", $"password={ApiClient.Password}");
        (await browser.DoAsync(page, "payout")).Says("Why you approve it");
        await browser.DoAsync(page, "confirm:", "proof=QK1234", "approval.reason=Sent by me", password);
        var wrong = await office.DoAsync(new AddRepayment(loan, office.Of(900), PaymentRail.Bank, "QK1235"));

        (await browser.DoAsync($"office/money/payments/{wrong.Key}", "reverse", "reason=Mistyped", "enteredWrongly=no"))
            .Says("with your password");
        Assert.Equal(422, (await browser.PostAsync(page, "reverse:", "approval.reason=No", "password=wrong")).Status);
        await browser.DoAsync(page, "reverse:", "approval.reason=It was 90", password);

        Assert.True((await office.RepaidAsync(loan)).IsZero);
        (await browser.GetAsync(Settings)).Says("Reversing a payment It was 90");
        Assert.DoesNotContain("you need another admin", (await browser.GetAsync(Settings)).Text);
        Assert.DoesNotContain("second approval", (await browser.GetAsync("office/inbox")).Text);

        var (inCash, _) = await office.SignedAsync(6_000, new(PaymentRail.Cash, null));
        (await browser.DoAsync($"office/loans/{inCash}", "payout")).Says("or tells you the code");
    }
}
