using System.Diagnostics;
using Growr.Actors.Common;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>Causes one fault at a time, and brings the cluster back to all its members.</summary>
internal sealed class FaultRunner(
    ClusterUnderTest cluster, Workload load, OldBackup backup, Schedule schedule, Report report)
{
    private bool _hasShownStatus;

    /// <summary>Stops all members, and starts them with the present program.</summary>
    public async Task UpgradeAsync()
    {
        var before = await ReleasesAsync();
        cluster.Install(Shell.Growr);
        await Task.WhenAll(cluster.Members.Select(member => member.EndAsync("TERM")));
        await cluster.StartAsync();
        await load.ServedAsync();
        var after = await ReleasesAsync();
        report.PrintUpgrade(before, after, load.TakeSilence());
        Assert.Equal($"{Releases.Present}", after);

        Task<string?> ReleasesAsync() =>
            cluster.Database.ValueAsync<string>("SELECT string_agg(DISTINCT release, ', ') FROM growr_member");
    }

    public async Task RunAsync(FaultKind kind, Random random)
    {
        var showsStatus = kind is FaultKind.Kill or FaultKind.KillInPayout && !_hasShownStatus;
        _hasShownStatus |= showsStatus;
        await ShowStatusAsync("before");
        var (took, restarts) = (Stopwatch.StartNew(), cluster.Restarts);
        var ends = cluster.Members.ToDictionary(member => member, member => member.OwnEnds.Count);
        var scene = await SceneAsync(random);
        report.Begin(kind);
        await CauseAsync(kind, scene);
        if (scene.Silence is null)
            await scene.MeasureAsync();
        await ShowStatusAsync("during");
        await scene.RecoverAsync();
        report.Add(new Report.Fault(
            kind, scene.Victim.Name, scene.Silence!.Value, load.TakeSilence(), cluster.Restarts - restarts,
            took.Elapsed, scene.Failover));
        if (scene.Failover is not null || kind is FaultKind.LostStandby or FaultKind.CutConnection)
            Judge(kind, ends.SelectMany(earlier => earlier.Key.OwnEnds.Skip(earlier.Value)));
        await ShowStatusAsync("after");
        if (kind is FaultKind.OneLinkCut or FaultKind.Flap)
            Assert.True(cluster.Restarts - restarts <= 1, "One bad link has ended more than one member.");

        async Task ShowStatusAsync(string when)
        {
            if (showsStatus)
                report.Print($"growr cluster status {when} the first kill:\n{await cluster.CommandAsync("status")}");
        }
    }

    private async Task<Scene> SceneAsync(Random random)
    {
        var pulse = load.Pulses[random.Next(load.Pulses.Count)];
        var home = await cluster.HomeOfAsync(pulse.Office.Id);
        return new(cluster, load, random, report.Print)
        {
            Pulse = pulse,
            Victim = home,
            Aftermath = schedule.Aftermath,
        };
    }

    /// <summary>No member may give up on a database that has lost nothing.</summary>
    private void Judge(FaultKind kind, IEnumerable<string> ends)
    {
        foreach (var end in ends.Where(end => end.Contains("database", StringComparison.OrdinalIgnoreCase)))
            load.Recorder.Add(new Finding(Harm.Unavailable, $"{kind} has ended a member: {end}"));
    }

    private Task CauseAsync(FaultKind kind, Scene scene) => kind switch
    {
        FaultKind.Kill => scene.EndAsync(),
        FaultKind.KillInPayout => scene.KillInPayoutAsync(),
        FaultKind.KillInBackup => scene.KillInBackupAsync(),
        FaultKind.Stop => scene.EndAsync("TERM"),
        FaultKind.Pause => scene.PauseAsync(),
        FaultKind.Freeze => scene.FreezeAsync(),
        FaultKind.FreezeInWrite => scene.FreezeInWriteAsync(),
        FaultKind.Cut => scene.CutAsync(),
        FaultKind.OneWayCut => scene.CutOneWayAsync(),
        FaultKind.OneLinkCut => scene.CutOneLinkAsync(),
        FaultKind.Unplug => scene.UnplugAsync(),
        FaultKind.Flap => scene.FlapAsync(),
        FaultKind.DatabaseCut => scene.CutDatabaseAsync(),
        FaultKind.DatabaseRestart => cluster.Database.RestartAsync("fast"),
        FaultKind.DatabaseCrash => cluster.Database.RestartAsync("immediate"),
        FaultKind.DatabaseFreeze => scene.FreezeDatabaseAsync(),
        FaultKind.FullDisk => scene.FillDiskAsync(),
        FaultKind.DamagedFiles => scene.DamageFilesAsync(),
        FaultKind.DamagedCheckpoint => scene.DamageCheckpointsAsync(),
        FaultKind.OldFolder => scene.ForgetWritesAsync(),
        FaultKind.Clock => scene.MoveClockAsync(),
        FaultKind.WrongClock => scene.BreakClockAsync(),
        FaultKind.Replace => scene.ReplaceAsync(),
        FaultKind.RollingRestart => scene.RollAsync(),
        FaultKind.OldBackup => backup.RestoreAsync(scene),
        FaultKind.Switchover => scene.SwitchOverAsync(),
        FaultKind.KilledPrimary => scene.KillPrimaryAsync(),
        FaultKind.SilentPrimary => scene.SilencePrimaryAsync(),
        FaultKind.ReturningPrimary => scene.BringPrimaryBackAsync(),
        FaultKind.ReadOnlyPrimary => scene.TurnPrimaryReadOnlyAsync(),
        FaultKind.MemberWithPrimary => scene.KillMemberWithPrimaryAsync(),
        FaultKind.LostStandby => scene.LoseStandbyAsync(),
        FaultKind.CutConnection => scene.CutConnectionsAsync(),
        _ => throw new UnreachableException($"{kind}"),
    };
}
