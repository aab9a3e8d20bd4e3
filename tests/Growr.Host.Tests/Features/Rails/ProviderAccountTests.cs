using Growr.Actors.Common;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Rails;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Features.Accounts.Approving;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals.Forms;
using static Growr.Host.Tests.Features.Rails.ArrivalTests;

namespace Growr.Host.Tests.Features.Rails;

/// <summary>An organization changes, disconnects and watches its account with a provider.</summary>
[Requires(Need.Node)]
public sealed class ProviderAccountTests
{
    [Fact]
    public async Task A_new_account_waits_for_approval_under_each_policy()
    {
        await using var house = await PhoneHouse.StartAsync();
        var lender = house.Lender;
        await house.ConnectAsync();

        var first = await lender.AdminAsync(by: lender.Operator);
        await lender.ChooseAsync(ApprovalPolicy.Strict);
        var newKeys = Connect(house, "securityCredential", "renewed");
        var withOldSetting = newKeys with { Settings = [.. newKeys.Settings, new("readBalance", "on")] };
        Assert.Null((await lender.DoAsync(withOldSetting, first)).Proposal);
        var move = newKeys with { Url = $"{house.Sim.Url}other" };
        var moved = await house.Gate.DoAsync(first, "move", move);
        var paybill = await lender.DoAsync(Connect(house, "shortCode", "600555"), first);
        Assert.Equal(($"{house.Sim.Url}", "600999"), (moved.Url, paybill.Settings[0].Value));
        Assert.Equal(["600555", null], paybill.Proposal!.Settings.Take(2).Select(one => one.Value));
        await RefusesAsync(Codes.Conflict, lender.DoAsync(new ConfirmRail("MPESA", moved.Proposal!.Id)));
        Assert.Equal(paybill.Proposal.Id, (await house.Gate.DoAsync(first, "move", move)).Proposal!.Id);
        var reject = new RejectRail("MPESA", paybill.Proposal.Id);
        await house.Gate.DoAsync(first, "reject", reject);
        Assert.Null((await house.Gate.DoAsync(first, "move", move)).Proposal);
        await RefusesAsync(Codes.Conflict, house.Gate.DoAsync(first, "move", newKeys));
        await RefusesAsync(Codes.Conflict, lender.DoAsync(new ConfirmRail("MPESA", paybill.Proposal.Id)));

        var confirm = new ConfirmRail(
            "MPESA", (await lender.DoAsync(Connect(house, "payoutShortCode", "600777"), first)).Proposal!.Id);
        Assert.Equal(confirm.ProposalId, (await house.Gate.DoAsync(first, "reject", reject)).Proposal!.Id);
        await RefusesAsync(Codes.Forbidden, lender.DoAsync(confirm, first));
        await RefusesAsync(Codes.Forbidden, lender.DoAsync(confirm, await lender.AdminAsync(by: first)));
        Assert.Contains((await lender.DoAsync(confirm)).Settings, one => one.Value == "600777");
        Assert.Null((await lender.DoAsync(confirm)).Proposal);

        const string page = "office/money/providers";
        var browser = await (await new Scene(new(), house.Portal, lender).OpenAsync()).BrowserAsync();
        await lender.ChooseAsync(ApprovalPolicy.Sole);
        (await browser.DoAsync(page, "connect:MTN_MOMO",
            [$"url={house.Sim.Url}", .. MomoSim.MomoSettings.Select(one => $"{one.Key}={one.Value}")]))
            .Says("Now confirm it with your password.");
        (await browser.GetAsync("office/inbox")).Says("A new account for MTN MoMo is proposed");
        (await browser.DoAsync(page, "confirm:", "approval.reason=Ours", $"password={ApiClient.Password}"))
            .Says("MTN MoMo is connected.");
    }

    [Fact]
    public async Task A_disconnected_paybill_lists_what_still_comes_and_can_be_connected_again()
    {
        await using var house = await PhoneHouse.StartAsync();
        var (lender, member) = (house.Lender, await house.Lender.BorrowerAsync());
        var loan = await lender.LendAsync(member);
        await house.Sim.ModeAsync(new { register = "once" });
        await lender.DoAsync(new DisconnectRail("MPESA"));
        await lender.DoAsync(new DisconnectRail("MPESA"));
        var proof = await house.PayAsync(new { amount = 500, msisdn = member.Phone });
        var waiting = await house.ArrivalAsync(proof, ArrivalStatus.Unmatched);
        Assert.Single((await lender.AskAsync(new ListUnmatchedRepayments())).Edges);
        var former = Assert.Single(await house.Gate.Get<RailAccounts>().FormerAsync(lender.Tenant));
        Assert.Equal(["initiatorName", "pullNumber", "shortCode"], former.Setup.Settings.Keys.Order());

        var renewal = Connect(house, "shortCode", "600999") with { RenewAddress = true };
        await RefusesAsync(Codes.RailUnavailable, lender.ConnectAsync(renewal));
        await house.ConnectAsync();
        await lender.DoAsync(new CheckArrival(waiting.Key));
        Assert.Equal(loan, (await house.ArrivalAsync(proof, ArrivalStatus.Booked)).LoanKey);
    }

    private static ConnectRail Connect(PhoneHouse house, string name, string value) => new("MPESA", $"{house.Sim.Url}",
    [
        .. MomoSim.MpesaSettings.Where(one => one.Key != name).Select(one => new RailSetting(one.Key, one.Value)),
        new(name, value),
    ]);
}
