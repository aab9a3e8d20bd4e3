using Growr.Actors.Common;
using Growr.Host.Tests.Features.Network.Remote;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Web.Portals.Forms;

internal static class FundScenes
{
    /// <summary>A fund takes over a blocked account's investment, and changes where repayments go.</summary>
    public static async Task PlayAsync(FormWalk walk, TwoNodes nodes)
    {
        var (fund, deal) = (await nodes.FundAsync(), await nodes.UpToAsync(Move.Fund));
        var (first, second) = (await PagesOfAsync(fund.Admin), await PagesOfAsync(await fund.ColleagueAsync()));
        var (@operator, office) = (await PagesOfAsync(nodes.Operator), await PagesOfAsync(nodes.Office.Admin));
        var (person, place) = ($"node/people/{deal.Investor.Id}", $"invest/remote/{deal.Id}");
        await walk.AtAsync(await PagesOfAsync(deal.Investor), "invest/remote");
        await @operator.DoAsync(person, "block", "reason=Has left.");
        await @operator.DoAsync(person, "handover", $"organizationId={fund.Id}", Password);
        await walk.AtAsync(await WalkerAsync(), "fund/people");
        await first.DoAsync("fund/people", $"take:{deal.Investor.Id}", Password);

        await first.DoAsync(place, "details", $"investorAddress={NewAccount}", Password);
        await walk.AtAsync(await WalkerAsync(), place);
        await second.DoAsync(place, "details:confirm", Password);
        await Wait.UntilAsync(async () => (await office.GetAsync("office/inbox")).Text.Contains("another account"));
        await walk.AtAsync(office, $"office/projects/{deal.Project}/investors");
        (await office.DoAsync($"office/projects/{deal.Project}/investors", $"account:{deal.Seen.Text("intentId")}",
                "approval.reason=Checked by phone.", Password))
            .Says($"Repayments go to {NewAccount}.");

        foreach (var page in (string[])["invest", "invest/live", "invest/portfolio", "office/settings",
            "office/settings/audit", "office/settings/keys", $"fund/people/{fund.Admin.Id}",
            $"fund/people/{fund.Admin.Id}/correct"])
            Assert.Equal((page, 200), (page, (await walk.AtAsync(second, page)).Status));
        var read = await PageClient.Of(await fund.AgentAsync("+31612345600")).GetAsync(place);
        read.Says("Repayments go to");
        Assert.Equal(["out"], ShownForm.In(read.Html).Select(form => form.Kind).Distinct());

        // The wrong passwords of a walk lock its account.
        async Task<PageClient> WalkerAsync() => await PagesOfAsync(await fund.ColleagueAsync());
    }

    private static async Task<PageClient> PagesOfAsync(Account person) => PageClient.Of(await person.ClientAsync());

    private const string NewAccount = "Heron 9900 1122", Password = $"password={ApiClient.Password}";
}
