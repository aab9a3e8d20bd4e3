using System.Diagnostics;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>Causes one fault at a time, and brings the cluster back to all its members.</summary>
internal sealed class FaultRunner(ClusterUnderTest cluster, Workload load, OldBackup backup, Report report)
{
    private bool _hasShownStatus;

    public async Task RunAsync(FaultKind kind, Random random)
    {
        var showsStatus = kind is FaultKind.Kill or FaultKind.KillInPayout && !_hasShownStatus;
        _hasShownStatus |= showsStatus;
        await ShowStatusAsync("before");
        var (took, restarts) = (Stopwatch.StartNew(), cluster.Restarts);
        var pulse = load.Pulses[random.Next(load.Pulses.Count)];
        var home = await cluster.HomeOfAsync(pulse.Office.Id);
        var scene = new Scene(cluster, load, random, report.Print) { Pulse = pulse, Victim = home };
        report.Begin(kind);
        await CauseAsync(kind, scene);
        if (scene.Silence is null)
            await scene.MeasureAsync();
        await ShowStatusAsync("during");
        await scene.RecoverAsync();
        report.Add(new Report.Fault(
            kind, scene.Victim.Name, scene.Silence!.Value, load.TakeSilence(), cluster.Restarts - restarts,
            took.Elapsed));
        await ShowStatusAsync("after");
        if (kind is FaultKind.OneLinkCut or FaultKind.Flap)
            Assert.True(cluster.Restarts - restarts <= 1, "One bad link has ended more than one member.");

        async Task ShowStatusAsync(string when)
        {
            if (showsStatus)
                report.Print($"growr cluster status {when} the first kill:\n{await cluster.CommandAsync("status")}");
        }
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
        _ => throw new UnreachableException($"{kind}"),
    };
}
