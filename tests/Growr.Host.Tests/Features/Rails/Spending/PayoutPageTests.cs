using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Web.Portals;

namespace Growr.Host.Tests.Features.Rails.Spending;

[Collection(typeof(InBrowser)), Requires(Need.Deep)]
public sealed class PayoutPageTests(Chromium chromium)
{
    [Fact]
    public async Task An_admin_sends_a_payout_and_finds_it_again_from_Today()
    {
        await using var house = new PayingHouse();
        var office = await house.OfficeAsync(PayoutManner.Signature, "KES");
        await office.RateAsync("10000000");
        var waiting = await office.Office.WaitingAsync(office.Rail.Rail, PayingOffice.Target);
        await office.SeeAsync(SpendingTests.Made(90_000) with { Place = "elsewhere" });
        var inspector = new Inspector("Halima Njeri Juma Omondi Grace Ahero Growers Dairy goats Solar pumps Rootstock");
        await using var admin =
            await Visitor.ComeAsync(chromium, house.House.Portal, "fr", inspector, hasScripts: true);
        var invited = await office.Office.DoAsync(new AddMember(new()
        {
            Type = UserType.OriginatorAdmin,
            OrganizationId = office.Office.Tenant,
            Name = "Grace",
            Email = "grace@ahero.example",
        }), office.Office.Lender.Operator);
        await admin.GoAsync($"join/{invited.Otp}");
        await admin.SendAsync(
            "join", "contact=grace@ahero.example", $"secret={WalletOffice.Password}", $"again={WalletOffice.Password}");

        await admin.GoAsync($"office/loans/{waiting.Facts.LoanKey}");
        await admin.SendAsync("send:", "feeRate=3");
        await admin.GoAsync("office");
        await admin.FollowAsync("{0} payments from wallets need review", 2);
        await admin.FollowAsync("Open the payout");
        await admin.SendAsync("unpaid:");
        Assert.Empty(await office.ListedAsync());
        inspector.Report("payouts from wallets");
    }
}
