using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Rails;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Features.Rails;
using Growr.Host.Tests.Support;
using Growr.Web.Portals;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>Mobile money in the office's and the borrower's pages, looked at in Swahili.</summary>
[Collection(typeof(InBrowser))]
[Requires(Need.Node)]
public sealed class MobileMoneyPageTests(Chromium chromium)
{
    private const string Mobile = "office/money/mobile";

    [Fact]
    public async Task An_office_connects_a_provider_sends_a_payout_and_settles_what_is_left()
    {
        await using var house = await PhoneHouse.StartAsync();
        var lender = house.Lender;
        var inspector = new Inspector("Halima Njeri Juma Omondi Grace Ahero Growers Dairy goats Pesa MoMo everybody");
        var (member, waiting) = (await lender.BorrowerAsync(), await lender.BorrowerAsync());
        var (loan, payout) = (await lender.LendAsync(member), await lender.WaitingPayoutAsync(waiting));
        var silent = await lender.WaitingPayoutAsync(await lender.BorrowerAsync());
        await house.Sim.ModeAsync(new { mute = true });
        await lender.DoAsync(new SendPayout(silent.Key), lender.SecondAdmin);
        await house.PayoutAsync(silent.Key, one => one.Status == PayoutStatus.Accepted);
        await house.Portal.PassAsync(days: 2);
        await house.PayoutAsync(silent.Key, one => one.Doubt is not null);
        await using var admin = await Visitor.ComeAsync(chromium, house.Portal, "sw", inspector, hasScripts: true);
        var invited = await lender.DoAsync(
            new AddMember(new() { Type = UserType.OriginatorAdmin, Name = "Grace", Email = "grace@ahero.example" }));
        const string password = "nine goats under the tree";
        await admin.GoAsync($"join/{invited.Otp}");
        await admin.SendAsync("join", "contact=grace@ahero.example", $"secret={password}", $"again={password}");
        await lender.DoAsync(new ConfirmAdmin(invited.User.Id), lender.SecondAdmin);

        await admin.GoAsync("office/money/providers");
        string[] settings = [$"url={house.Sim.Url}", .. MomoSim.MomoSettings.Select(one => $"{one.Key}={one.Value}")];
        await admin.SendAsync("connect:MTN_MOMO", [.. settings, "callers=everybody"]);
        await admin.IsRefusedAsync("callers");
        Assert.DoesNotContain("collection-secret", await admin.Page.ContentAsync());
        await admin.SendAsync("connect:MTN_MOMO", [.. settings, "callers="]);
        var proposed = (await lender.AskAsync(new ListRails())).Single(rail => rail.Proposal is not null);
        await lender.DoAsync(new ConfirmRail("MTN_MOMO", proposed.Proposal!.Id), lender.SecondAdmin);
        Assert.Equal(2, (await lender.AskAsync(new ListPaymentWays())).Count);

        await admin.GoAsync($"office/loans/{payout.Facts.LoanKey}");
        await admin.SendAsync("send:");
        await house.PayoutAsync(payout.Key, one => one.Status == PayoutStatus.Accepted);
        // Neither of the two may get into a file for the bank.
        await admin.GoAsync("office/money");
        await admin.SeesAsync("No payment is under way.");
        await admin.GoAsync(Mobile);
        await admin.SendAsync("paid:", "proof=FROM STATEMENT", "reason=It is in the statement");
        await lender.DoAsync(await lender.ConfirmationAsync(), lender.SecondAdmin);
        Assert.Equal(PayoutStatus.Paid, (await lender.AskAsync(new FindPayout(silent.Key)))!.Status);

        await house.Sim.ModeAsync(new { mute = false });
        var proof = await house.PayAsync(new { @ref = "<b>mbuzi</b>", amount = 700, msisdn = "254799000001" });
        await house.UntilAsync(
            async () => await lender.AskAsync(new ListUnmatchedRepayments()), one => one.Edges is [_]);
        await admin.GoAsync("office");
        await admin.FollowAsync("{0} payment by mobile money needs review", 1);
        Assert.Contains("<b>mbuzi</b>", await admin.TextAsync());
        await admin.Page.Locator("[name=search]").FillAsync(member.Phone);
        await admin.LeaveByAsync(admin.Page.Locator("form[method=get] button"), "found");
        // The loan cannot take money of that day, so no second admin is asked.
        await admin.SendAsync("assign:", "valueDate=2020-01-01");
        await admin.IsRefusedAsync();
        await admin.SendAsync("assign:", $"valueDate={house.Portal.Clock.Today:O}");
        await lender.DoAsync(await lender.ConfirmationAsync(), lender.SecondAdmin);
        await admin.GoAsync(Mobile);
        await admin.SeesAsync("All money that has arrived has found its loan.");
        Assert.Equal(loan, (await house.ArrivalAsync(proof, ArrivalStatus.Booked)).LoanKey);

        foreach (var result in (int[])[2040, 1])
        {
            await house.Sim.ModeAsync(new { result });
            await house.PayOutAsync(await lender.SignedAsync());
        }
        await house.Gate.Get<MobileMoney>().RunNowAsync(lender.Tenant);
        await admin.GoAsync("office");
        Assert.Contains("M-Pesa: Akaunti inayolipa haina pesa", await admin.TextAsync());
        Assert.Contains("Namba hii haiwezi kupokea", await admin.TextAsync());
        await admin.GoAsync(Mobile);
        foreach (var failed in (await lender.AskAsync(new ListPayouts())).Items().Where(one => one.Why is not null))
            await admin.SendAsync($"seen:{failed.Key}");
        await admin.GoAsync("office/money/providers");
        await admin.SendAsync("retry:MPESA");
        await admin.GoAsync("office");
        Assert.DoesNotMatch("Akaunti inayolipa|Namba hii haiwezi", await admin.TextAsync());

        await using var borrower = await Visitor.ComeAsync(chromium, house.Portal, "sw", inspector, hasScripts: true);
        await borrower.SendAsync("phone", $"phone={member.Phone}", $"pin={Pin}");
        await borrower.SendAsync(
            "phone", $"pin={Pin}", $"otp={TextInbox.CodeIn(await house.TextAsync(member, "sign in"))}");
        await borrower.GoAsync($"my/pay/{loan}");
        await borrower.SendAsync("mobile", "amount=300", "prompt=");
        await house.ArrivalAsync(
            await house.PayAsync(new { @ref = await borrower.ReadAsync(".card b"), amount = 300, msisdn = "2547" }),
            ArrivalStatus.Booked);
        Assert.Equal($"growr: MPESA refuses for {lender.Tenant}: Payout, Funds 1", house.Portal.Log.Faults.Trim());
        inspector.Report("rails");
    }
}
