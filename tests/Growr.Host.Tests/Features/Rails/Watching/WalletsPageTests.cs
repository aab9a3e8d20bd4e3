using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Rails;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using static Growr.Host.Tests.Features.Rails.Watching.MemoryRail;

namespace Growr.Host.Tests.Features.Rails.Watching;

[Collection(typeof(InBrowser))]
[Requires(Need.Node, Need.Deep)]
public sealed class WalletsPageTests(Chromium chromium)
{
    [Fact]
    public async Task An_admin_is_told_of_a_wallet_confirms_it_and_books_money_that_found_no_loan()
    {
        await using var mail = new MailInbox();
        await using var house =
            new WalletHouse { Changed = usual => usual.With(new DeliverySettings(mail.Settings, null)) };
        var office = await house.OfficeAsync();
        var loan = (await office.LoanAsync()).Key;
        var inspector = new Inspector("Halima Njeri Juma Omondi Grace Ahero Growers Dairy goats Solar pumps Rootstock");
        await using var admin = await Visitor.ComeAsync(chromium, house.Portal, "sw", inspector, hasScripts: true);
        await office.DoAsync(new AddMember(new()
        {
            Type = UserType.OriginatorAdmin,
            OrganizationId = office.Tenant,
            Name = "Grace",
            Email = "grace@ahero.example",
        }), office.Lender.Operator);
        await admin.GoAsync($"join/{await mail.CodeAsync()}");
        await admin.SendAsync(
            "join", "contact=grace@ahero.example", $"secret={WalletOffice.Password}", $"again={WalletOffice.Password}");

        await office.DoAsync(new ConnectRail("CHAIN", null, [new("xpub", "k")]));
        Assert.Contains("A wallet is proposed", await mail.NextAsync());
        await admin.GoAsync("office/inbox");
        await admin.SeesAsync("A wallet for {0} is proposed", "Rootstock");
        await admin.GoAsync("office/money/wallets");
        await admin.SendAsync("confirm:", $"firstAddress={AddressAt("k", Branch.Capital, 0)}",
            $"firstLoansAddress={AddressAt("k", Branch.Loans, 0)}");
        Assert.Contains("A wallet was changed", await mail.NextAsync());
        house.Rails.Chain.Tell(Payment(AddressAt("k", Branch.Loans, 4), 80_000));
        await office.PollAsync();
        await admin.GoAsync("office");
        await admin.FollowAsync("{0} payment to a wallet needs review", 1);
        await admin.GoAsync("office/money/wallets?search=Halima");
        await admin.SendAsync("assign:", $"purpose=loan/{loan}");

        await admin.GoAsync($"office/loans/{loan}");
        await admin.SendAsync("transfer", "rail=Bank", "amount=79000", "proof=QK7");
        Assert.Equal(office.Of(80_000), await office.RepaidAsync(loan));
        await admin.SendAsync("transfer", "isSeparate=yes");
        Assert.Equal(office.Of(159_000), await office.RepaidAsync(loan));
        inspector.Report("wallets");
    }
}
