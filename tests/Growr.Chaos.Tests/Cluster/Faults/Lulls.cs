using System.Diagnostics;
using System.Globalization;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>
/// Holds back all clients between two faults, until the organizations have left memory. The clients then wake them in
/// the middle of whatever they were doing. The members' metrics say how often that has happened.
/// </summary>
internal sealed class Lulls(ClusterUnderTest cluster, Workload load)
{
    private int _count;
    private long _wakes;

    public long Sleeps { get; private set; }

    public string Summary =>
        $"Lulls between faults: {_count}, in which organizations fell asleep {Sleeps} times and woke {_wakes} times";

    public async Task PassAsync()
    {
        load.Balancer.IsPaused = true;
        var before = await CountAsync();
        // A provider's callback or a fund's visit can keep an organization awake, which is no fault.
        for (var waited = Stopwatch.StartNew(); waited.Elapsed < LullMax; await Task.Delay(500))
            if (Growth(before, await CountAsync(), SleepsName) >= load.Pulses.Count)
                break;
        load.Balancer.IsPaused = false;
        await load.ServedAsync();
        var after = await CountAsync();
        _count++;
        Sleeps += Growth(before, after, SleepsName);
        _wakes += Growth(before, after, WakesName);
        // The lull is nobody's downtime.
        load.TakeSilence();
    }

    // A member that has restarted counts from zero.
    private static long Growth(string[] before, string[] after, string name) =>
        before.Zip(after, (earlier, later) => Math.Max(0, ValueIn(later, name) - ValueIn(earlier, name))).Sum();

    private static long ValueIn(string metrics, string name) => metrics.Split('\n')
        .Where(line => line.StartsWith(name, StringComparison.Ordinal))
        .Sum(line => long.Parse(line[(line.LastIndexOf('}') + 1)..].Split(' ')[1], CultureInfo.InvariantCulture));

    private async Task<string[]> CountAsync()
    {
        using var http = new HttpClient(new SocketsHttpHandler
        {
            UseProxy = false,
            ConnectCallback = (to, stop) =>
                Relay.ConnectAsync(cluster.Room.Hub.OpenSocket(), to.DnsEndPoint.Host, to.DnsEndPoint.Port, stop),
        });
        return await Task.WhenAll(cluster.Members.Select(async member =>
        {
            await member.StartedAsync();
            return await http.GetStringAsync(member.Metrics);
        }));
    }

    private const string SleepsName = "growr_books_sleeps_total";
    private const string WakesName = "growr_books_wakes_total";
    private static readonly TimeSpan LullMax = TimeSpan.FromSeconds(12);
}
