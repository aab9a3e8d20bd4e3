using Growr.Features.Accounting;
using Growr.Features.Reports;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Host.Tests.Web.Portals.Lending;
using Growr.Web.Portals.Parts;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Web.Portals;

public sealed class TodayChartTests
{
    [Theory]
    [InlineData("en", "113000", "0|60 k|120 k")]
    [InlineData("en", "200000", "0|100 k|200 k")]
    [InlineData("en", "200001", "0|120 k|240 k")]
    [InlineData("fr", "2900000", "0|1,5 M|3 M")]
    [InlineData("en", "0", "0|1|2")]
    public void An_axis_ends_near_the_largest_amount(string language, string largest, string labels) => Assert.Equal(
        labels.Split('|'), Axis.For([Kes(largest)]).Lines(WordsTests.In(language)).Select(line => line.Label));

    [Fact, Slow]
    public async Task Today_draws_the_closed_months_and_divides_the_principal_by_lateness()
    {
        await using var portal = await PortalNode.StartAsync(clock: new TestClock());
        var lender = await FoundAsync(portal.Api.Gate);
        var scene = await new Scene(new(), portal, lender).OpenAsync();
        var first = scene.Today;
        await scene.LendAsync(await lender.BorrowerAsync());
        await portal.PassAsync(days: 31);
        await scene.LendAsync(await lender.BorrowerAsync());
        await portal.PassAsync(days: 40);
        await scene.LendAsync(await lender.BorrowerAsync());
        await CloseAsync(first);
        var waiting = await lender.DoAsync(new ProposeMonthClosing(first.AddMonths(1)));
        var browser = await scene.BrowserAsync();
        (await browser.GetAsync("office")).Reads("Repayments by month", "Close each month");

        await lender.DoAsync(new ConfirmMonthClosing(waiting.Id), lender.SecondAdmin);

        var agent = await scene.BrowserAsync(lender.Agent.Caller);
        var today = await browser.GetAsync("office");
        today.Reads("Up from KES 12,000 on 28 Feb 2026", "Not late 6,000.00", "1 to 30 days late 6,000.00",
            "or rescheduled 6,000.00", "Over 90 days late –", "Principal outstanding by month, KES",
            "31 Jan 2026 KES 6,000.00", "28 Feb 2026 KES 12,000.00", "Mar 2026 KES 18,000.00");
        today.Omits("Close each month");
        Assert.Equal("FORBIDDEN", await new ApiClient(portal.Api.Endpoint, agent.Cookies["__Host-growr"])
            .CodeAsync("{ monthEnds { on } }"));

        async Task CloseAsync(DateOnly month) => await lender.DoAsync(
            new ConfirmMonthClosing((await lender.DoAsync(new ProposeMonthClosing(month))).Id), lender.SecondAdmin);
    }
}
