namespace Growr.Chaos.Tests.Cluster;

/// <summary>The standby becomes the primary. Afterwards the former primary is made its standby.</summary>
internal static class FailoverFaults
{
    public static async Task SwitchOverAsync(this Scene scene)
    {
        await scene.SendPayoutsAsync();
        await scene.Cluster.Database.Primary.StopAsync("fast");
        await scene.WatchAsync(await scene.Cluster.Database.PromoteAsync(), Briefly);
    }

    public static async Task KillPrimaryAsync(this Scene scene)
    {
        await scene.SendPayoutsAsync();
        await scene.Cluster.Database.Primary.KillAsync();
        await scene.WatchAsync(await scene.NoticeAndPromoteAsync(), Briefly);
    }

    public static async Task SilencePrimaryAsync(this Scene scene)
    {
        await scene.SendPayoutsAsync();
        await scene.Cluster.Database.Primary.Machine.IsolateAsync();
        await scene.WatchAsync(await scene.NoticeAndPromoteAsync(), scene.Aftermath);
    }

    /// <summary>One machine has both, and loses its power.</summary>
    public static async Task KillMemberWithPrimaryAsync(this Scene scene)
    {
        var primary = scene.Cluster.Database.Primary;
        await scene.SendPayoutsAsync();
        await Task.WhenAll(primary.Machine.IsolateAsync(), scene.Victim.Machine.IsolateAsync());
        await Task.WhenAll(primary.KillAsync(), scene.Victim.EndAsync());
        await scene.WatchAsync(await scene.NoticeAndPromoteAsync(), Briefly);
    }

    /// <summary>The former primary is started again by mistake, waits for no standby, and takes any write.</summary>
    public static async Task BringPrimaryBackAsync(this Scene scene)
    {
        const string stored = """
            SELECT (SELECT count(*) FROM journal) || ' events, ' || (SELECT count(*) FROM users) || ' accounts, '
                || (SELECT count(*) FROM book_commit) || ' changes of books'
            """;
        var former = scene.Cluster.Database.Primary;
        await scene.SendPayoutsAsync();
        await former.KillAsync();
        var writable = await scene.NoticeAndPromoteAsync();
        await scene.LastAsync(0, 2);
        // Nobody may reach it before its rows are counted.
        await former.Machine.IsolateAsync();
        await former.StartAsync();
        await former.SetAsync("synchronous_standby_names", "");
        var before = await former.ValueAsync<string>(stored);
        await former.Machine.ReconnectAsync();
        await Task.Delay(scene.Aftermath);
        if (await former.ValueAsync<string>(stored) is var after && after != before)
            scene.Load.Recorder.Add(new Finding(Harm.Forked, $"the former primary grew from {before} to {after}"));
        await scene.WatchAsync(writable, TimeSpan.Zero);
    }

    /// <summary>
    /// As a managed database does it. Members know one address, which then leads to the new primary, and their
    /// connections stay open on the former one. The restarts that change their settings are not measured.
    /// </summary>
    public static async Task TurnPrimaryReadOnlyAsync(this Scene scene)
    {
        var former = scene.Cluster.Database.Primary;
        await scene.Cluster.PointNameAtPrimaryAsync();
        await scene.RestartMembersAsync(usesOneName: true);
        await scene.SendPayoutsAsync();
        await former.SetAsync("default_transaction_read_only", "on");
        // Transactions that have begun can still write, and the standby must get that. A backup's query, whose client
        // has left, can hang for minutes while it sends its rows.
        var since = await former.ValueAsync<string>("SELECT clock_timestamp()::text");
        await Wait.UntilAsync("no transaction can write", () => former.ValueAsync<bool>($"""
            SELECT NOT EXISTS (SELECT FROM pg_stat_activity WHERE client_addr IS NOT NULL AND xact_start < '{since}'
                AND (backend_xid IS NOT NULL OR wait_event IS DISTINCT FROM 'ClientWrite'))
            """));
        await scene.Cluster.Database.CaughtUpAsync();
        await former.SetAsync("synchronous_standby_names", "");
        var writable = await scene.Cluster.Database.PromoteAsync();
        await scene.Cluster.PointNameAtPrimaryAsync();
        await scene.WatchAsync(writable, scene.Aftermath);
        await scene.RestartMembersAsync(usesOneName: false);
    }

    private static async Task<long> NoticeAndPromoteAsync(this Scene scene)
    {
        await scene.LastAsync(0.5, 4);
        return await scene.Cluster.Database.PromoteAsync();
    }

    /// <summary>Lets the cluster work on the new primary for a time, measures, and makes the pair whole.</summary>
    private static async Task WatchAsync(this Scene scene, long writable, TimeSpan time)
    {
        await scene.Load.ServedAsync();
        await Task.Delay(time);
        await scene.MeasureAsync();
        scene.Failover = Failover.Of(scene.Load.Pulses, writable);
        await scene.Cluster.Database.Standby.StopAsync("immediate");
        await scene.Cluster.Room.ReconnectAsync();
        await scene.Cluster.Database.PairAsync();
    }

    private static async Task RestartMembersAsync(this Scene scene, bool usesOneName)
    {
        await scene.Cluster.KillAllAsync();
        scene.Cluster.NameDatabase(usesOneName);
        await scene.RecoverAsync();
        scene.Load.TakeSilence();
    }

    private static readonly TimeSpan Briefly = TimeSpan.FromSeconds(6);
}
