using Growr.Host.Tests.Web.Portals;
using Growr.Web.Portals;

namespace Growr.Host.Tests.Demo;

public sealed class UnattendedDemoTests
{
    [Fact, Requires(Need.Deep)]
    public async Task After_all_capital_was_repaid_a_visitor_still_finds_a_running_and_an_overdue_investment()
    {
        await using var node = await PortalNode.StartAsync();
        await node.PlayDemoAsync();
        while (node.Clock.Today < new DateOnly(2027, 11, 8))
            Assert.True(await node.GoOnWithDemoAsync());

        var investor = node.Api.Gate.Get<PortalFront>().Demo!.People.Single(person => person.Name == "Lakeside Fund");
        var pages = new PageClient(node.Pages);
        await pages.PostAsync("sign-in", $"as:{investor.Id}");

        Assert.All(["Overdue for 5 days", "No due date missed"], (await pages.GetAsync("invest/portfolio")).Says);
        Assert.Equal("", node.Log.Faults);
    }
}
