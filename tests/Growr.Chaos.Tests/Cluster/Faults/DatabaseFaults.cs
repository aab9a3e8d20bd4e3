namespace Growr.Chaos.Tests.Cluster;

/// <summary>What happens to PostgreSQL while its primary stays the same.</summary>
internal static class DatabaseFaults
{
    public static async Task FreezeDatabaseAsync(this Scene scene)
    {
        await scene.Cluster.Database.Primary.SignalAsync("STOP");
        await scene.LastAsync(1, 6);
        await scene.Cluster.Database.Primary.SignalAsync("CONT");
    }

    /// <summary>It stays away for longer than most statements wait, so their waits for it are cancelled.</summary>
    public static async Task LoseStandbyAsync(this Scene scene)
    {
        var standby = scene.Cluster.Database.Standby;
        await scene.SendPayoutsAsync();
        await standby.KillAsync();
        var sent = scene.Load.Pulses.ToDictionary(pulse => pulse, pulse => pulse.Sent);
        await scene.LastAsync(9, 12);
        foreach (var pulse in scene.Load.Pulses.Where(pulse => pulse.Acknowledged > sent[pulse]))
            scene.Load.Recorder.Add(new Finding(Harm.Lost, $"{pulse.Office.Id} took a command without the standby"));
        await standby.StartAsync();
        await scene.MeasureAsync();
    }

    /// <summary>Cuts each connection that the victim has, but only one at a time.</summary>
    public static async Task CutConnectionsAsync(this Scene scene)
    {
        var database = scene.Cluster.Database;
        var ofVictim = $"FROM pg_stat_activity WHERE client_addr = '{scene.Victim.Machine.Address}'";
        var sessions = (await database.RowsAsync($"SELECT pid {ofVictim}", row => row.GetInt32(0))).ToArray();
        Assert.NotEmpty(sessions);
        scene.Random.Shuffle(sessions);
        foreach (var session in sessions)
            if (await database.ValueAsync<bool>($"SELECT pg_terminate_backend(pid) {ofVictim} AND pid = {session}"))
                await scene.Load.ServedAsync();
        // A member that does not connect again gives up after some seconds.
        await scene.LastAsync(5, 6);
        await scene.MeasureAsync();
    }
}
