using System.Net;
using Growr.Actors.Marketplace;
using Growr.Benchmarks.Workloads;
using Growr.Features.Core;
using Growr.Features.Network;
using Growr.Features.Newcomers;
using Growr.Host.Tests.Features.Network.Watching;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Web.Http;

namespace Growr.Benchmarks.Floors;

/// <summary>
/// What <c>loanOffers</c> costs as the network grows. This is the worst case: every project gives the loan, and no two
/// of a node have the same terms. Both watching nodes run in this process.
/// </summary>
internal static class OfferRows
{
    public const string Group = "offers";

    private const int Peers = 20, LendersEach = 10;

    public static async Task ByProjectsAsync(Bench bench)
    {
        var projectsEach = bench.Pick(50, 5);
        var peers = await Task.WhenAll(
            Enumerable.Range(0, Peers).Select(_ => ScriptedNode.StartAsync(TimeProvider.System)));
        try
        {
            foreach (var peer in peers)
                peer.Show([.. Enumerable.Range(0, LendersEach).Select(number => LenderOf(number, projectsEach))]);
            var ofPeer = LendersEach * projectsEach;
            await WatchAsync(bench, peers, ofPeer, large => WatchAsync(bench, peers[..(Peers / 10)], ofPeer, small =>
                new Floor(null, 2).RowAsync($"loanOffers, {Peers * ofPeer:N0} projects beside a tenth", "ms",
                    () => Costs.InTurnsAsync([(large, 1), (small, 10)], rounds: 7, CostAsync), bench.Stop)));
        }
        finally
        {
            await Task.WhenAll(peers.Select(peer => peer.DisposeAsync().AsTask()));
        }
    }

    private static async Task WatchAsync(Bench bench, ScriptedNode[] peers, int projectsOfPeer, Func<Gate, Task> use)
    {
        var at = new IPEndPoint(IPAddress.Loopback, 0);
        var network = new NetworkSettings("test")
        {
            Join = [.. peers.Select(peer => peer.Address)],
            Trusted = [.. peers.Select(peer => peer.Did)],
        };
        await using var node = await Nodes.StartAsync(
            new NodeSettings { DataFolder = bench.Site.NewFolder(), Http = at, AsksLoopback = true }.With(network));
        await using var api = await ApiServer.StartAsync(node, at);
        using var late = new CancellationTokenSource(TimeSpan.FromMinutes(5));
        while ((await api.Gate.AskAsync(Caller.Public, new GetMarketSummary())).ForBorrowers
            < peers.Length * projectsOfPeer)
        {
            await Task.Delay(500, late.Token);
            foreach (var peer in await api.Gate.WatchedAsync())
                await api.Gate.Get<RoundJob>().VisitNowAsync(peer.Did);
        }
        await CostAsync((api.Gate, 1));
        await use(api.Gate);
    }

    private static async Task<double> CostAsync((Gate Gate, int Queries) side)
    {
        var before = Environment.CpuUsage.TotalTime;
        for (var query = 0; query < side.Queries; query++)
            if (await side.Gate.AskAsync(Caller.Public, new ListLoanOffers(Lender.Kes("20000"), 12))
                is not { Length: OfferPrices.ListedMax })
                throw new InvalidOperationException("Offers are missing.");
        return (Environment.CpuUsage.TotalTime - before).TotalMilliseconds / side.Queries;
    }

    private static ScriptedLender LenderOf(int number, int projects)
    {
        var lender = new ScriptedLender($"Lender {number}");
        foreach (var project in Enumerable.Range(0, projects))
            lender.Offers($"p{project}", "Hens", row => row["loanTerms"]!["interestRate"] = $"{10 + project}.{number}");
        return lender;
    }
}
