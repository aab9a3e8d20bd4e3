using Growr.Features.Core;
using Growr.Features.Newcomers;
using Growr.Host.Tests.Features.Network;
using Growr.Host.Tests.Features.Network.Watching;
using Growr.Host.Tests.Web.Portals;

namespace Growr.Host.Tests.Features.Newcomers;

[Slow]
public sealed class ManyOffersTests
{
    [Fact]
    public async Task The_API_and_the_page_say_that_offers_were_left_out()
    {
        await using var peer = await ScriptedNode.StartAsync(TimeProvider.System);
        peer.Show([.. Enumerable.Range(0, 10).Select(LenderOf)]);
        await using var node = await new TestNode(TimeProvider.System)
            .StartAsync(TestNetwork.Usual with { Join = [peer.Address], Trusted = [peer.Did] });
        await Wait.UntilAsync(async () =>
            (await node.Gate.AskAsync(Caller.Public, new GetMarketSummary())).ForBorrowers == 510);

        var search = await node.Public.FieldAsync(
            """loanOfferSearch(amount: { amount: "20000", currency: "KES" }, months: 3) { unlisted unpriced }""");
        Assert.Equal("""{"unlisted":450,"unpriced":10}""", search.GetRawText());
        var page = await PageClient.Of(node.Public).GetAsync("borrow?amount=20000&months=3");
        Assert.All(["a cheaper one may be missing", "the 50 cheapest of 500 offers"], page.Says);
    }

    private static ScriptedLender LenderOf(int number)
    {
        var lender = new ScriptedLender($"Lender {number}");
        foreach (var project in Enumerable.Range(10, 51))
            lender.Offers($"p{project}", "Hens", row => row["loanTerms"]!["interestRate"] = $"{project}.{number}");
        return lender;
    }
}
