using System.Diagnostics;
using System.Net;
using System.Net.Http.Json;
using Growr.Actors.Marketplace;
using Growr.Features.Network;
using Growr.Features.Network.Watching;
using Growr.Host.Tests.Features.Network.Watching;
using Growr.Node.Running;
using Growr.Web.Http;

namespace Growr.Benchmarks.Workloads;

/// <summary>
/// A node copies 5,100 projects of 1,700 lenders over TCP, each with a year of figures, and searches them. The lenders
/// run in the same process, so what serving costs them is in the memory too.
/// </summary>
internal static class WatchWorkloads
{
    private const int Peers = 17, LendersEach = 100, ProjectsEach = 3, Months = 12;

    public static IEnumerable<Measurement> Run()
    {
        var folder = Directory.CreateTempSubdirectory("growr-watch");
        try { return RunAsync(folder.FullName).GetAwaiter().GetResult(); }
        finally { folder.Delete(recursive: true); }
    }

    private static async Task<Measurement[]> RunAsync(string folder)
    {
        var peers = await Task.WhenAll(
            Enumerable.Range(0, Peers).Select(_ => ScriptedNode.StartAsync(TimeProvider.System)));
        try { return await WatchAsync(folder, peers); }
        finally { await Task.WhenAll(peers.Select(peer => peer.DisposeAsync().AsTask())); }
    }

    private static async Task<Measurement[]> WatchAsync(string folder, ScriptedNode[] peers)
    {
        var lenders = Enumerable.Range(0, Peers * LendersEach).Select(Lender).Chunk(LendersEach).ToList();
        var at = new IPEndPoint(IPAddress.Loopback, 0);
        var network = new NetworkSettings("test")
        {
            Join = [.. peers.Select(peer => peer.Address)],
            Trusted = [.. peers.Select(peer => peer.Did)],
        };
        foreach (var peer in peers) peer.Show();
        await using var node = await Nodes.StartAsync(
            new NodeSettings { DataFolder = folder, Http = at, AsksLoopback = true }.With(network));
        await using var api = await ApiServer.StartAsync(node, at);
        using var late = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        while ((await api.Gate.WatchedAsync()).Count < Peers) await Task.Delay(100, late.Token);
        await SearchAsync(api.Endpoint);
        var (before, began) = (Megabytes(), Stopwatch.GetTimestamp());
        foreach (var (peer, some) in peers.Zip(lenders)) peer.Show(some);
        await Task.WhenAll(peers.Select(peer => api.Gate.Get<RoundJob>().VisitNowAsync(peer.Did)));
        var count = (await api.Gate.Get<Lenders>().AllAsync()).Sum(one => one.Offers().Count());
        if (count != Peers * LendersEach * ProjectsEach) throw new InvalidOperationException($"{count} were copied.");
        await Console.Error.WriteLineAsync($"{count} projects in {Stopwatch.GetElapsedTime(began).TotalSeconds:0} s");
        return
        [
            new("network-projects", await SearchAsync(api.Endpoint), "ms"),
            new("network-watch-memory", Megabytes() - before, "MB"),
        ];
    }

    /// <summary>The median of searches that look at every project's text.</summary>
    private static async Task<double> SearchAsync(Uri api)
    {
        const string query = """
            { networkProjects(text: "sell", first: 100) { edges { node { organization name row seenAt } } } }
            """;
        using var http = new HttpClient();
        var times = new List<double>();
        while (times.Count < 41)
        {
            var began = Stopwatch.GetTimestamp();
            using var answer = await http.PostAsJsonAsync(api, new { query });
            var text = await answer.EnsureSuccessStatusCode().Content.ReadAsStringAsync();
            if (text.Contains("\"errors\"", StringComparison.Ordinal)) throw new InvalidOperationException(text);
            times.Add(Stopwatch.GetElapsedTime(began).TotalMilliseconds);
        }
        return times.Order().ElementAt(times.Count / 2);
    }

    private static ScriptedLender Lender(int number)
    {
        var lender = new ScriptedLender($"Lender {number}");
        for (var project = 0; project < ProjectsEach; project++)
        {
            lender.Offers($"p{project}", $"Project {project}");
            for (var month = 1; month <= Months; month++) lender.Reports($"p{project}", new(2025, month, 1), 5 + month);
        }
        return lender;
    }

    private static double Megabytes()
    {
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        return Environment.WorkingSet / 1e6;
    }
}
