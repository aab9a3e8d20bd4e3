using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Rails;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Accounts.Approving;

[Requires(Need.Node)]
public sealed class SolePayoutTests(PhoneHouse house) : IClassFixture<PhoneHouse>
{
    [Fact]
    public async Task An_admin_who_works_alone_sends_her_own_order_by_mobile_money()
    {
        var lender = house.Lender;
        var admin = await lender.AdminAsync(by: lender.Operator);
        var payment = await lender.WaitingPayoutAsync(await lender.BorrowerAsync(), by: admin);
        await lender.ChooseAsync(ApprovalPolicy.Sole);

        var sent = await lender.DoAsync(
            new SendPayout(payment.Key) { Approval = new(WalletOffice.Password, "I work alone.") }, admin);

        Assert.NotEqual(PayoutStatus.Failed, sent.Status);
        await house.PayoutAsync(payment.Key, one => one.Status == PayoutStatus.Paid);
    }
}
