using System.Diagnostics;
using Growr.Interop.Tests.Support;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>
/// A cluster of real processes goes through a schedule of faults while organizations lend money. Afterwards what the
/// clients and followers saw is compared with the journal and the books. <see cref="Schedule"/> lists the variables.
/// </summary>
/// <remarks>
/// It fails if anything acknowledged is lost or doubled, a book has forked, a former primary was written to, or the
/// money does not balance. It also fails if an answer was stale, showed another organization's data, or refused a
/// correct request for good, and if an admin gets no command through for three minutes (the report's "silence").
/// </remarks>
[Collection(nameof(ClusterChaosTests))]
[CollectionDefinition(nameof(ClusterChaosTests), DisableParallelization = true)]
[Requires(Need.PostgreSql, Need.Node, Need.Root, Need.Tools)]
public sealed class ClusterChaosTests(ITestOutputHelper output)
{
    [Fact]
    public async Task Nothing_is_lost_doubled_or_forked_whatever_fails()
    {
        var schedule = Schedule.Read(Environment.GetEnvironmentVariable);
        var logs = Directory.CreateTempSubdirectory("growr-chaos-logs-").FullName;
        var report = new Report(output, new LogFile(logs, "report"));
        report.Print($"Seed {schedule.Seed}, {schedule.Members} members. Logs stay in {logs} if this fails.");
        try
        {
            var findings = await RunAsync(schedule, logs, report);
            Assert.True(findings is [], string.Join('\n', findings.Take(30)));
        }
        catch
        {
            report.Print($"Failed. See {logs}, or run it again with {schedule.Again(Math.Max(1, report.Begun))}");
            throw;
        }
        if (Environment.GetEnvironmentVariable("GROWR_CHAOS_KEEP_LOGS") != "1")
            Directory.Delete(logs, recursive: true);
    }

    private static async Task<List<Finding>> RunAsync(Schedule schedule, string logs, Report report)
    {
        await using var room = new MachineRoom(schedule.Members, databaseMachines: 2);
        await room.ReadyAsync();
        await using var inbox = new SmsInbox();
        await using var providers = new Providers(room.Hub);
        await using var cluster = new ClusterUnderTest(room, logs, schedule.MovesClocks, providers.PublicUrl);
        if (schedule.UpgradesFrom is { } commit)
            cluster.Install((await Shell.RunAsync("bash", $"{Repository.Root}/tests/build-release", commit)).Trim());
        await Task.WhenAll(
            inbox.StartAsync(room.Machines), providers.OpenAsync(room.Machines, schedule.Members + 1),
            cluster.CreateAsync());
        await using var balancer = new LoadBalancer(room.Hub, cluster.Members, new LogFile(logs, "answers"));
        providers.Balancer = balancer;
        var load = new Workload(balancer, new Recorder(report.Print), inbox, providers.Paybills);
        await load.OpenAsync(cluster.Members[0].SetupCode).WaitAsync(Wait.Patience);
        await using var fund = new RemoteFund(cluster, load, schedule, logs);
        var fundOpens = fund.OpenAsync();
        await EventTrap.InstallAsync(cluster.Database);
        var oldBackup = await OldBackup.TakeAsync(cluster.Database, load);
        var runner = new FaultRunner(cluster, load, oldBackup, schedule, report);
        await using var followers = new Followers(cluster, load, new LogFile(logs, "followers"));
        await followers.StartAsync();
        await Task.WhenAll([fundOpens, .. load.Offices.Select(office => office.LendAsync())]).WaitAsync(Wait.Patience);
        var backups = new Backups(cluster, load.Operator, schedule);
        await backups.BeginAsync().WaitAsync(Wait.Patience);

        load.Start(fund);
        await load.ServedAsync();
        if (schedule.UpgradesFrom is not null)
            await runner.UpgradeAsync();
        var (running, stop) = (Stopwatch.StartNew(), TestContext.Current.CancellationToken);
        bool GoesOn() => running.Elapsed < schedule.Duration && !stop.IsCancellationRequested;
        var lulls = new Lulls(cluster, load);
        try
        {
            foreach (var (kind, seed) in schedule.Faults().TakeWhile(_ => GoesOn()))
            {
                await lulls.PassAsync();
                await runner.RunAsync(kind, new Random(seed));
            }
        }
        finally
        {
            report.PrintSilences();
            report.Print(lulls.Summary);
        }
        await load.FinishAsync();

        var evidence = await EvidenceReader.ReadAsync(cluster.Database, load, followers, fund, backups);
        List<Finding> findings = [.. Checker.Check(evidence), .. load.Recorder.Findings];
        report.Print($"Answers of members under a fault that were checked for old state: {load.Recorder.Reads}");
        report.PrintVerdict(schedule, evidence, findings);
        Assert.True(findings is not [] || lulls.Sleeps > 0, "No organization has fallen asleep.");
        if (findings is [] && schedule.Restores)
            await new LostDatabase(cluster, load, backups, report).RunAsync();
        return findings;
    }
}
