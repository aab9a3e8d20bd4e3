using Growr.Chaos.Tests.Cluster;

namespace Growr.Chaos.Tests.Machines;

/// <summary>The files of deploy/three-machines run with the real etcd and Patroni, while organizations lend.</summary>
[Collection(nameof(ClusterChaosTests))]
[Requires(Need.Deep, Need.PostgreSql, Need.Node, Need.Root, Need.Tools)]
public sealed class ThreeMachinesTests(ITestOutputHelper output)
{
    private readonly string _logs = Directory.CreateTempSubdirectory("growr-machines-logs-").FullName;

    [Fact]
    public async Task Each_machine_loses_its_power_in_turn_and_nothing_is_lost_doubled_or_forked()
    {
        var report = new Report(output, Log("report"));
        report.Print($"Logs stay in {_logs} if this fails.");
        var findings = await RunAsync(report);
        Assert.True(findings is [], string.Join('\n', findings.Take(30)));
        if (Environment.GetEnvironmentVariable("GROWR_CHAOS_KEEP_LOGS") != "1")
            Directory.Delete(_logs, recursive: true);
    }

    private async Task<List<Finding>> RunAsync(Report report)
    {
        await using var room = new MachineRoom(3);
        await room.ReadyAsync();
        await using var inbox = new SmsInbox();
        await using var providers = new Providers(room.Hub);
        await using var deployment = new Deployment(room, providers.PublicUrl, _logs);
        await Task.WhenAll(inbox.StartAsync(room.Machines), providers.OpenAsync(room.Machines, Organizations));
        await deployment.StartAsync();

        await using var entrance = new TlsEntrance(room.Hub, deployment, Log("entrance"));
        await entrance.OpenAsync();
        await using var balancer = new LoadBalancer(room.Hub, entrance.Members, Log("answers"));
        providers.Balancer = balancer;
        await WholeAsync();
        await Refusals.CheckAsync(deployment);

        var load = new Workload(balancer, new Recorder(report.Print), inbox, providers.Paybills);
        await Wait.UntilAsync(() => deployment.Servers[0].SetupCode is not null);
        await load.OpenAsync(deployment.Servers[0].SetupCode!).WaitAsync(Wait.Patience);
        await using var witness = new Witness(room.Hub, deployment, load, Log("witness"));
        await using var database = new DatabaseClient(deployment, load.Recorder, Log("commits"));
        await Wait.UntilAsync("the follower sees a head", () => witness.Heads.Any());
        var lending = new Lending(load);
        await new Outages(deployment, load, lending, database, WholeAsync, report).RunAsync();
        await lending.FinishAsync();

        var evidence = await lending.EvidenceAsync(database, witness).WaitAsync(Wait.Patience);
        // Without any evidence the checker misses only a backup, which this run does not make.
        List<Finding> findings = [.. Checker.Check(evidence).Except(Checker.Check(new())), .. load.Recorder.Findings];
        report.Print($"Checked: {evidence.Commands.Count} commands, {evidence.Events.Count} events, "
            + $"{evidence.Users.Count} accounts, {evidence.Transfers.Count} payouts by mobile money and "
            + $"{evidence.Heads.Count} signed heads; {findings.Count} findings.");
        return findings;

        async Task WholeAsync()
        {
            await deployment.SettledAsync();
            foreach (var member in entrance.Members)
                await Wait.UntilAsync($"{member.Name} is ready", () => balancer.IsReadyAsync(member));
        }
    }

    private LogFile Log(string name) => new(_logs, name);

    private const int Organizations = 3;
}
