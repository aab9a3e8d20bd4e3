using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Features.Payments;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Lending;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Network.Remote;

[Slow]
public sealed class StatedCostTests
{
    [Fact]
    public async Task A_fund_on_its_own_node_sees_wages_as_costs()
    {
        await using var nodes = new TwoNodes();
        var fund = await nodes.FundAsync();
        var deal = await nodes.WithTermsAsync(await nodes.Office.OfferAsync(fund.Admin, nodes.VisitAsync));
        await deal.GoAsync(Move.Request, Move.Accept);
        await (await fund.ColleagueAsync()).DoAsync("signRemoteContract", deal.Signing());
        await deal.GoAsync(Move.Sign, Move.Fund);
        var (lender, pages) = (nodes.Desk(), PageClient.Of(await deal.Investor.ClientAsync()));

        var wages = await lender.DoAsync(
            new ProposeManualEntry(CashEntryKind.Expense, PaymentRail.Bank, Kes("1000"), "Wages", nodes.Clock.Today));
        await lender.DoAsync(new ConfirmCashEntry(wages.Key), lender.SecondAdmin);

        await deal.UntilAsync(async () => (await PageAsync()).Text.Contains("Borne by", StringComparison.Ordinal));
        (await PageAsync()).Omits("Missing cash");

        Task<PageClient.Shown> PageAsync() => pages.GetAsync($"invest/remote/{deal.Id}");
    }
}
