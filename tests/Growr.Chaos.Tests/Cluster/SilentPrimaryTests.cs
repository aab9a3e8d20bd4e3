using System.Diagnostics;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>
/// Four organizations post repayments while the primary falls silent again and again. A time limit that passes before
/// the promotion can keep a thread with the silent server, so the promotions come after 1 to 15 seconds.
/// </summary>
/// <remarks>Work counts as resumed when each has both a repayment and a command of its pulse acknowledged.</remarks>
[Collection(nameof(ClusterChaosTests))]
[Requires(Need.Deep, Need.PostgreSql, Need.Node, Need.Root, Need.Tools)]
public sealed class SilentPrimaryTests(ITestOutputHelper output)
{
    [Theory, InlineData(1), InlineData(3)]
    public async Task Work_goes_on_after_each_promotion_and_every_repayment_counts_once(int processes)
    {
        var logs = Directory.CreateTempSubdirectory("growr-chaos-logs-").FullName;
        var report = new Report(output, new LogFile(logs, "report"));
        report.Print($"{processes} processes. Logs stay in {logs} if this fails.");
        await RunAsync(processes, logs, report);
        if (Environment.GetEnvironmentVariable("GROWR_CHAOS_KEEP_LOGS") != "1")
            Directory.Delete(logs, recursive: true);
    }

    private static async Task RunAsync(int processes, string logs, Report report)
    {
        await using var room = new MachineRoom(processes, databaseMachines: 2);
        await room.ReadyAsync();
        await using var inbox = new SmsInbox();
        await using var providers = new Providers(room.Hub);
        await using var cluster = new ClusterUnderTest(room, logs, movesClocks: false, providers.PublicUrl);
        await Task.WhenAll(
            inbox.StartAsync(room.Machines), providers.OpenAsync(room.Machines, count: 4), cluster.CreateAsync());
        await using var balancer = new LoadBalancer(room.Hub, cluster.Members, new LogFile(logs, "answers"));
        providers.Balancer = balancer;
        var load = new Workload(balancer, new Recorder(report.Print), inbox, providers.Paybills);
        await load.OpenAsync(cluster.Members[0].SetupCode).WaitAsync(Wait.Patience);
        await Task.WhenAll(load.Offices.Select(office => office.LendAsync())).WaitAsync(Wait.Patience);
        var repayments = load.Offices.Select(office => new SmallRepayments(office, load.Recorder)).ToList();
        var before = await Task.WhenAll(repayments.Select(one => one.RepaidAsync()));

        load.Start(repayments.Select(one => (Func<Task>)one.PostAsync));
        foreach (var seconds in Enumerable.Range(0, Trials).Select(trial => 1 + (trial % 15)))
            await SilenceAsync(cluster, load, repayments, report, TimeSpan.FromSeconds(seconds));
        await load.FinishAsync();

        report.PrintSilences();
        report.Print($"Repayments: {repayments.Sum(one => one.Acknowledged)}");
        Assert.Empty(load.Recorder.Findings);
        Assert.Equal(0, cluster.Restarts);
        Assert.Equal(
            before.Zip(repayments, (earlier, one) => earlier + one.Acknowledged),
            await Task.WhenAll(repayments.Select(one => one.RepaidAsync())));
    }

    private static async Task SilenceAsync(
        ClusterUnderTest cluster, Workload load, List<SmallRepayments> repayments, Report report, TimeSpan time)
    {
        await load.ServedAsync();
        load.TakeSilence();
        var took = Stopwatch.StartNew();
        report.Begin(FaultKind.SilentPrimary);
        await cluster.Database.Primary.Machine.IsolateAsync();
        await Task.Delay(time);
        var writable = await cluster.Database.PromoteAsync();
        await load.ServedAsync();
        await Wait.UntilAsync(
            "every office has a repayment", () => repayments.TrueForAll(one => one.AnswersSince(writable) is not []));
        var failover = Failover.Of(
        [
            .. load.Pulses.Select(pulse => pulse.AnswersSince(writable)),
            .. repayments.Select(one => one.AnswersSince(writable)),
        ]);
        var silence = load.TakeSilence();
        await cluster.Database.Standby.StopAsync("immediate");
        await cluster.Room.ReconnectAsync();
        await cluster.Database.PairAsync();
        report.Add(new Report.Fault(
            FaultKind.SilentPrimary, $"after {time.TotalSeconds} s", silence, load.TakeSilence(), cluster.Restarts,
            took.Elapsed, failover));
    }

    private const int Trials = 30;
}
