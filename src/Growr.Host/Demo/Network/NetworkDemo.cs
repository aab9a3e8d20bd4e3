using Growr.Actors.Marketplace.Watching;
using Growr.Features.Core;
using Growr.Features.Network.Watching;
using Growr.Host.Cli;

namespace Growr.Host.Demo.Network;

/// <summary><c>growr demo --network</c>: four nodes in one process, on loopback.</summary>
internal static class NetworkDemo
{
    public static async Task TellAsync(string folder, bool isServed, Output print, CancellationToken stop)
    {
        print.Progress("This demo starts four nodes on this machine: two invented lenders, a fund and a mirror. It "
            + $"takes about {(isServed ? "two minutes" : "a minute")}.");
        await using var mirror = Node("mirror", "Lakeside Mirror");
        await using var honest = Node("lender", "Ahero Growers");
        await using var cheating = Node("lender", "Bondo Traders");
        await using var fund = Node("fund", "Heron Fund");
        DemoNode[] nodes = [honest, cheating, fund, mirror];
        var story = new NetworkStory(honest, cheating, fund, mirror, print, stop) { HasVisitors = isServed };
        await story.TellAsync();
        if (isServed)
        {
            honest.Add(await story.Office!.WelcomeAsync(story.Borrower, honest.Password));
            var traders = new Staff(story.Lenders[1].Stage, cheating.Password);
            cheating.Add([(await traders.HireAdminsAsync("Felix Ogutu", "Jane Were")).Admin]);
            await story.BeginRoundsAsync();
            foreach (var node in nodes) await node.OperatorAsync();
            foreach (var node in nodes) await node.WelcomeAsync(nodes, story.Lenders[0].Stage.Pin);
        }

        await ReportAsync(story, nodes, fund, print);
        if (!isServed) print.Say("Add --serve to look at the four nodes in a browser.");
        else await ServeAsync(nodes, print, stop);

        DemoNode Node(string role, string name) => new(role, name, Path.Combine(folder, name), isServed);
    }

    private static async Task ReportAsync(NetworkStory story, DemoNode[] nodes, DemoNode fund, Output print)
    {
        var records = await Task.WhenAll(story.Lenders.Select(async lender =>
            (lender.Node.Name, Of: (await fund.Gate.AskAsync(Caller.Public, new GetReputation(lender.Did)))!)));
        if (print.IsJson)
            print.Json(new
            {
                nodes = nodes.Select(node => new
                {
                    role = node.Role,
                    nodeDid = node.Did,
                    tcp = node.Gate.Node.PeerAddress,
                    http = node.Api,
                }),
                investment = new { status = story.Investment.Status },
                conflicts = records.Count(record => record.Of.Warnings.Contains(LenderWarning.Conflict)),
            });
        print.Table("The lenders, as the fund's node sees them",
            ["lender", ">quality", ">witnessed months", ">score", "warnings"],
            records.Select(record => (string[])
            [
                record.Name, $"{record.Of.Quality}", $"{record.Of.WitnessedMonths}", $"{record.Of.Score}",
                string.Join(' ', record.Of.Warnings.Select(one => $"{one}".ToUpperInvariant())),
            ]));
        print.Say("A score grows with witnessed time: a perfect lender has 50 after a year.");
        print.Say("These are the lender's own figures. Witnesses show that they were not changed afterwards, not that "
            + "the loans exist.");
    }

    private static async Task ServeAsync(DemoNode[] nodes, Output print, CancellationToken stop)
    {
        print.Table("The nodes", ["node", "role", "pages", "peers"],
            nodes.Select(node => (string[])[node.Name, node.Role, $"{node.Pages}", node.Gate.Node.PeerAddress!]));
        print.Say($"Open {nodes[0].Pages} in a browser. That page leads into every role.");
        print.Say("A browser is signed in to one node at a time. They run until Ctrl-C.");
        await Task.Delay(Timeout.InfiniteTimeSpan, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        print.Progress("Stopping.");
    }
}
