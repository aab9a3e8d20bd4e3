using Growr.Actors.Common;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;

namespace Growr.Host.Tests.Features.Network.Remote;

[Collection(typeof(InBrowser))]
public sealed class PortfolioPagesTests(Chromium chromium)
{
    [Fact]
    public async Task The_portfolio_begins_with_value_return_next_payment_and_what_is_overdue()
    {
        await using var nodes = new TwoNodes();
        // Whole days, because the lender's time zone has the clock's date only at this hour.
        var march = new DateOnly(nodes.Clock.Today.Year + 1, 3, 2);
        nodes.Clock.Advance(TimeSpan.FromDays(march.DayNumber - nodes.Clock.Today.DayNumber));
        var disputed = await nodes.OfferAsync() with { ValueDate = nodes.Clock.Today };
        var late = await nodes.WithTermsAsync(
            await nodes.Office.OfferAsync(disputed.Investor, nodes.VisitAsync, "Maize harvest"));
        await disputed.GoAsync(Move.Request, Move.Fund);
        await late.GoAsync(Move.Request, Move.Fund);
        await nodes.PassAsync(43);
        late = late with { ValueDate = nodes.Clock.Today };
        disputed = disputed with { ValueDate = nodes.Clock.Today };
        await late.PayAsync("refund", 1200);
        await late.WarnsAsync("OVERDUE", "BREACH", "UNCONFIRMED");
        await late.ConfirmAsync();
        var refund = (await disputed.PayAsync("refund", 2000)).GetProperty("row").Text("key");
        await disputed.WarnsAsync("UNCONFIRMED");
        await disputed.Investor.DoAsync(
            "disputeRemoteEntry", $"id: \"{disputed.Id}\", fundingKey: \"{refund}\", reason: \"Nothing has come.\"");

        var inspector = new Inspector("");
        var browser = await chromium.Browser.NewContextAsync(
            new() { BaseURL = $"{new Uri(nodes.Fund.Public.Endpoint, "/")}" });
        await using var visitor = new Visitor(await browser.NewPageAsync(), WordsTests.In("en"), inspector);
        await visitor.Page.GotoAsync("/sign-in?by=email");
        await visitor.SendAsync("email", $"email={late.Investor.Email}", $"password={ApiClient.Password}");
        await visitor.GoAsync($"invest/remote/{late.Id}");
        await visitor.GoAsync("invest/portfolio");

        Assert.Matches(@"(?s)^Owed to you.*Yearly return.*Next payment.*Overdue\s+KES\s850\s+3 days late",
            await visitor.ReadAsync(".figures"));
        Assert.Matches(@"Disputed\s+KES\s2,000", await visitor.TextAsync());
        Assert.Contains("been overdue since", await visitor.ReadAsync(".card"), StringComparison.Ordinal);
        await visitor.GoAsync($"invest/statements/{nodes.Clock.Today.Year}");
        Assert.Matches("(?s)Closing value.*2,000.00 are disputed", await visitor.TextAsync());
        inspector.Report("portfolio");
    }
}
