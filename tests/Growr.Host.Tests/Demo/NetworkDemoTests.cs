using System.Text.RegularExpressions;
using Growr.Actors.Common;
using Growr.Features.Network;
using Growr.Features.Network.Watching;
using Growr.Host.Cli;
using Growr.Host.Demo;
using Growr.Host.Demo.Network;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Lending;
using Growr.Node.Running;

namespace Growr.Host.Tests.Demo;

public sealed class NetworkDemoTests
{
    [Fact, Slow]
    public async Task The_fund_is_repaid_and_the_second_lender_is_caught_and_nothing_is_left_behind()
    {
        using var temp = new TestFolder();
        await using var demo = GrowrProcess.StartIn(temp.Path, "demo", "--network", "--serve", "--json");
        var told = await demo.JsonAsync();

        var nodes = told.GetProperty("nodes").EnumerateArray().ToList();
        Assert.Equal(["lender", "lender", "fund", "mirror"], nodes.Select(node => node.Text("role")));
        Assert.Equal(("SETTLED", 1), (told.GetProperty("investment").Text("status"), told.Whole("conflicts")));
        var fund = new Uri(nodes[2].Text("http")!);
        var seen = await new ApiClient(fund).DataAsync("{ networkOrganizations { edges { node { name warnings } } } }");
        Assert.Contains("""{"name":"Ahero Growers","warnings":[]}""", $"{seen}", StringComparison.Ordinal);
        Assert.Contains("""{"name":"Bondo Traders","warnings":["CONFLICT"]}""", $"{seen}", StringComparison.Ordinal);
        var host = new Uri(nodes[0].Text("http")!);
        var pages = new PageClient(fund);
        var entrance = Regex.Match((await new PageClient(host).GetAsync("")).Html, $"{fund.Port}/([^\"]+)\">Ines");
        Assert.Equal("/", (await pages.GetAsync(entrance.Groups[1].Value)).Location);
        await JudgeConductAsync(pages);
        await CompareOnMirrorAsync(new(new(nodes[3].Text("http")!)));
        Assert.All(["Halima", "Grace Atieno", "Wanjiru Kamau", "Miriam Wairimu", "Heron Fund", "Lakeside Mirror"],
            (await new PageClient(host).GetAsync("")).Says);
        await LookAtOfficeAsync(host);
        var faults = new List<string>();
        foreach (var node in nodes)
            faults.AddRange(await DemoVisit.FaultsAsync(new(node.Text("http")!), "overdue", "two histories"));
        Assert.True(faults is [], string.Join('\n', faults));
        (await pages.GetAsync("fund/people")).Says("Tom de Vries");

        await demo.SignalAsync("INT");
        Assert.Equal(0, (await demo.EndAsync()).ExitCode);
        Assert.Empty(Directory.GetDirectories(temp.Path));
    }

    [Fact, Slow]
    public async Task It_prints_the_lines_that_the_README_quotes()
    {
        var readme = await File.ReadAllLinesAsync(Path.Combine(Sources.Root, "README.md"));
        var quoted = readme.SkipWhile(line => line != "```text").Skip(1).TakeWhile(line => line != "```").ToList();

        var told = await GrowrProcess.RunAsync("demo", "--network");

        Assert.Equal(0, told.ExitCode);
        Assert.Contains(quoted, line => line.Contains("credit record", StringComparison.Ordinal));
        Assert.Contains(quoted, line => line.Contains("two histories", StringComparison.Ordinal));
        Assert.Equal(quoted, told.Errors.Intersect(quoted));
    }

    [Fact, Slow]
    public async Task Rounds_in_real_time_begin_only_after_the_story_and_then_carry_a_visitors_change()
    {
        using var folder = new TestFolder();
        await using var mirror = Node("mirror");
        await using var honest = Node("honest");
        await using var cheating = Node("cheating");
        await using var fund = Node("fund");
        var silent = new Output(TextWriter.Null, TextWriter.Null, json: false);
        var story = new NetworkStory(honest, cheating, fund, mirror, silent, CancellationToken.None);

        await story.TellAsync();
        Assert.All([mirror, honest, cheating, fund], node => Assert.Equal(1, node.Gate.Get<RoundJob>().Count));

        await story.BeginRoundsAsync();
        await Wait.UntilAsync(() => fund.Gate.Get<RoundJob>().Count > 1);
        var office = story.Lenders[0].Stage;
        await Story.OpenProjectAsync(office, Story.Offer(office.Today) with { Name = "A fifth project" });
        var visitor = await fund.OperatorAsync();
        await Wait.UntilAsync(
            async () => (await fund.Gate.AskAsync(visitor, new ListNetworkProjects())).Edges.Length == 5);

        DemoNode Node(string name) => new("node", name, Path.Combine(folder.Path, name), hasPages: false);
    }

    [Fact]
    public async Task An_option_of_the_single_node_is_refused() =>
        (await InProcess.RunAsync("demo", "--network", "--data", "d")).Fails("--data does not work", UserError.Usage);

    private static async Task LookAtOfficeAsync(Uri host)
    {
        var admin = new PageClient(host);
        var market = (await admin.GetAsync("projects")).Text;
        Assert.Matches(@"(?s)Best score.*Kibuye Tailors.*Score 5\d of 100.*Ahero.*New, [45] months.*Mbita", market);
        await admin.PostAsync("sign-in", "as:");
        Assert.Matches(@"[34]\d loans", (await admin.GetAsync("office")).Text);
        (await admin.GetAsync("office/groups")).Says("Tumaini");
        await DemoVisit.CastLastVoteAsync(admin);
    }

    private static async Task JudgeConductAsync(PageClient fund)
    {
        var portfolio = await fund.GetAsync("invest/portfolio");
        var investment = await fund.GetAsync(ShownTable.LinkOf(portfolio, "Dairy goats in Nyando")!);
        var lender = await fund.GetAsync(investment.LinkTo("invest/lenders/"));
        foreach (var page in new[] { portfolio, investment, lender, await fund.GetAsync("invest") })
            Assert.All(["Paid 11 days late", "Had to stop lending"], page.Says);
        Assert.All(["Overdue for 9 days", "No due date missed", "Investments"], portfolio.Says);
        Assert.Matches("(?s)Dairy goats in Nyando((?!Nets|Sewing).)*Repaid", portfolio.Text);
        Assert.All([portfolio, await fund.GetAsync("invest/statements/2026")], page => page.Says("60,780.00"));
        Assert.DoesNotMatch("no checked domain|Books", portfolio.Text);
        Assert.Matches("(?s)Paid investors on time.*2 of 3.*by your own ledger", lender.Text);
        Assert.Matches(@"(?s)Kibuye Tailors((?!See the).)*checked: localhost:\d+((?!See the).)*100\s*1\d months",
            (await fund.GetAsync("invest")).Text);
        Assert.Matches("(?s)Bondo Traders.*Identity unchecked", (await fund.GetAsync("invest")).Text);
        foreach (var list in (string[])["invest", "invest/lenders"])
            Assert.Matches("(?s)Ahero Growers.*Bondo Traders(?!.*Kibuye)", (await fund.GetAsync(list)).Text);
    }

    private static async Task CompareOnMirrorAsync(PageClient guest)
    {
        Assert.Matches("(?s)Kibuye Tailors.*Kisumu, Kenya.*Cheapest.*555-0130.*is unchecked.*Mbita Fishers",
            (await guest.GetAsync("borrow")).Text);
        foreach (var place in (string[])["impact?network=1", "impact/how?network=1"])
            Assert.Matches(@"Kibuye Tailors[^…]*localhost:\d+", (await guest.GetAsync(place)).Text);
        Assert.Matches("(?s)Dairy goats.*due by 12 Jun 2026.*3 Jan 2027.*3 Mar 2027.*No date stated",
            (await guest.GetAsync("projects?sort=Term")).Text);
    }
}
