using Growr.Actors.Common;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Running;

namespace Growr.Host.Tests.Demo;

public sealed class NetworkDemoTests
{
    [Fact, Requires(Need.Deep)]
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
        var pages = new PageClient(fund);
        await pages.PostAsync("sign-in", "as:");
        (await pages.GetAsync("invest/portfolio")).Says("Dairy goats in Nyando");
        (await pages.GetAsync("fund/people")).Says("Tom de Vries");

        await demo.SignalAsync("INT");
        Assert.Equal(0, (await demo.EndAsync()).ExitCode);
        Assert.Empty(Directory.GetDirectories(temp.Path));
    }

    [Fact, Requires(Need.Deep)]
    public async Task It_prints_the_lines_that_the_README_quotes()
    {
        var readme = await File.ReadAllLinesAsync(Path.Combine(Sources.Root, "README.md"));
        var quoted = readme.SkipWhile(line => line != "```text").Skip(1).TakeWhile(line => line != "```").ToList();

        var told = await GrowrProcess.RunAsync("demo", "--network");

        Assert.Equal(0, told.ExitCode);
        Assert.Contains(quoted, line => line.Contains("credit record", StringComparison.Ordinal));
        Assert.Contains(quoted, line => line.Contains("The stop is lifted", StringComparison.Ordinal));
        Assert.Equal(quoted, told.Errors.Intersect(quoted));
    }

    [Fact]
    public async Task An_option_of_the_single_node_is_refused() =>
        (await InProcess.RunAsync("demo", "--network", "--data", "d")).Fails("--data does not work", UserError.Usage);
}
