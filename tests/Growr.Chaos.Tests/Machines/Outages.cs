using Growr.Chaos.Tests.Cluster;

namespace Growr.Chaos.Tests.Machines;

/// <summary>What happens to the machines, one thing at a time. Each step prints its downtime.</summary>
internal sealed class Outages(
    Deployment deployment, Workload load, Lending lending, DatabaseClient database, Func<Task> whole, Report report)
{
    public async Task RunAsync()
    {
        report.Print($"Growr: {Pulse.Definition}.\nPatroni: {DatabaseClient.Definition}.");
        report.Print($"An unanswered request goes to the next member after {load.Balancer.AgainAfter.Seconds} s.");
        report.Print($"{"downtime",-52} {"Growr",7} {"Patroni",7}");
        await MeasureAsync("without a fault");

        // A machine returns as the other standby, so in this order each of them has its turn.
        List<Server> done = [];
        foreach (var role in (string[])[Deployment.OtherStandby, Deployment.SynchronousStandby, Deployment.Primary])
        {
            var server = await deployment.ServerAsync(role);
            done.Add(server);
            await server.SwitchOffAsync();
            await deployment.SettledAsync();
            await MeasureAsync($"{server.Name} ({role}) loses its power");
            await server.SwitchOnAsync();
            await whole();
            await MeasureAsync($"{server.Name} returns");
        }
        Assert.Distinct(done);

        await deployment.SwitchOverAsync();
        await whole();
        await MeasureAsync("switchover");

        await deployment.CopyAgainAsync();
        await whole();
        await MeasureAsync("the other standby copies the database again");

        var replaced = await deployment.ServerAsync(Deployment.OtherStandby);
        await replaced.SwitchOffAsync();
        await deployment.SettledAsync();
        await deployment.ReplaceAsync(replaced);
        await whole();
        await MeasureAsync($"{replaced.Name} ({Deployment.OtherStandby}) is replaced with an empty disk");
    }

    // Work goes on for a while, so that a stall after the first answers is counted, too.
    private async Task MeasureAsync(string what)
    {
        for (var round = 0; round < Rounds; round++)
            await lending.ServedAsync();
        await database.ServedAsync();
        report.Print(
            $"{what,-52} {load.TakeSilence().TotalSeconds,5:0.0} s {database.TakeSilence().TotalSeconds,5:0.0} s");
    }

    private const int Rounds = 15;
}
