using Growr.Actors.Common;
using Growr.Features.Payments;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Payments;

/// <summary>The form of a cash payout also enters the withdrawal from the bank.</summary>
[Slow]
public sealed class RefusedPayoutTests(WalletHouse house) : IClassFixture<WalletHouse>
{
    [Fact]
    public async Task Neither_the_payout_nor_its_withdrawal_is_entered_without_the_other()
    {
        var office = await house.OfficeAsync("KES");
        var admin = await (await new Scene(new(), house.Portal, office.Lender).OpenAsync()).BrowserAsync();
        var (loan, _) = await office.SignedAsync(60_000, new(PaymentRail.Cash, null));
        await office.DoAsync(new WithdrawCash(Kes("1"), "CHQ-1"));
        var place = $"office/loans/{loan}";
        var page = await admin.GetAsync(place);

        Assert.NotEqual(303, await PayOutAsync("CHQ-1"));
        Assert.Empty((await office.AskAsync(new FindByLoan(loan))).Edges);

        await office.DoAsync(new AddDisbursement(loan));
        Assert.NotEqual(303, await PayOutAsync("CHQ-2"));
        Assert.Equal(["CHQ-1"],
            (await office.AskAsync(new ListCashEntries())).Edges.Select(edge => edge.Node.Facts.Reference));

        async Task<int> PayOutAsync(string slip) =>
            (await admin.PostAsync(place, NewOffice.Whole(page, "payout", $"reference={slip}"))).Status;
    }
}
