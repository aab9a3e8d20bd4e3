using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Features.Payments;
using Growr.Host.Tests.Web.Portals;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Network.Remote;

[Slow]
public sealed class RemoteCostDebtTests
{
    [Fact]
    public async Task A_fund_sees_what_the_lender_has_spent_beyond_its_own_2000_as_a_debt()
    {
        await using var nodes = new TwoNodes();
        var fund = await nodes.FundAsync();
        var deal = await nodes.WithTermsAsync(await nodes.Office.OfferAsync(fund.Admin, nodes.VisitAsync));
        await deal.GoAsync(Move.Request, Move.Accept);
        await (await fund.ColleagueAsync()).DoAsync("signRemoteContract", deal.Signing());
        await deal.GoAsync(Move.Sign, Move.Fund);
        var lender = nodes.Desk();

        var costs = await lender.DoAsync(
            new ProposeManualEntry(CashEntryKind.Expense, PaymentRail.Bank, Kes("3000"), "Pay", nodes.Clock.Today));
        await lender.DoAsync(new ConfirmCashEntry(costs.Key), lender.SecondAdmin);

        await deal.UntilAsync(async () => await ReturnsAsync()
            == """{"costDebt":{"amount":"1000.00"},"lost":{"amount":"0.00"},"paidToOthers":[]}""");
        var page = await PageClient.Of(await deal.Investor.ClientAsync()).GetAsync($"invest/remote/{deal.Id}");
        page.Says("KES 1,000.00 of your money has covered the lender's costs");

        async Task<string> ReturnsAsync() => Assert.Single(await deal.Investor.ListAsync(
            "returns(network: true)", "costDebt { amount } lost { amount } paidToOthers { reason }")).GetRawText();
    }
}
