using Growr.Features.Backups;
using Growr.Features.Backups.Age;
using Growr.Features.Backups.Archives;
using Growr.Features.Backups.Places;
using Growr.Features.Erasures;
using Growr.Features.Operating;
using Growr.Host.Run;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Running;

namespace Growr.Host.Tests.Backup.Scheduled;

[Slow]
public sealed class WrongClockTests
{
    [Fact]
    public async Task A_clock_that_is_a_year_ahead_stops_no_backup_and_deletes_no_keys()
    {
        const string passphrase = "four random words here";
        using var place = new TestFolder();
        var (machine, clock) = (new MachineClock(), new TestClock(TimeProvider.System.GetUtcNow().AddDays(-365)));
        var backups = new BackupSettings(new FolderPlace(place.Path));
        await using var portal = await PortalNode.StartAsync(usual => machine.Host(usual.With(backups)), clock: clock);
        await Lender.FoundAsync(portal.Api.Gate);
        var (job, node) = (portal.Node.Get<BackupJob>(), NodePlace.Of(portal.Node.Settings));
        await job.EncryptToAsync(RecoveryKey.New().Recipient);
        await job.RunNowAsync(default);
        NodeBackup.Make(Composition.Features, node, Path.Combine(place.Path, "growr-1.tar.gz"), passphrase, clock,
            Progress.None);
        var first = BackupName.Parse((await job.StatusAsync()).Kept[0].Name)!;
        place.Write((first with { Number = 0, At = first.At.AddDays(-40) }).Keys, "due for deletion");
        var before = Directory.GetFiles(place.Path);

        machine.DaysAhead = 365;
        await job.RequestAsync();
        await job.RunNowAsync(default);
        var byHand = await InProcess.RunAsync(
            "backup", "--data", node.Folder, "--to", place.Path, "--passphrase-file", place.Write("words", passphrase));

        Assert.Equal((0, 2), (byHand.ExitCode, (await job.StatusAsync()).Kept.Length));
        Assert.Empty(before.Except(Directory.GetFiles(place.Path)));
    }

    [Fact]
    public async Task A_backup_that_was_dated_ahead_opens_with_later_keys_and_their_erasures()
    {
        using TestFolder place = new(), restored = new();
        var (machine, key) = (new MachineClock(), RecoveryKey.New());
        var backups = new BackupSettings(new FolderPlace(place.Path));
        await using var portal =
            await PortalNode.StartAsync(usual => machine.Host(usual.With(backups)), clock: new TestClock());
        var (lender, job) = (await Lender.FoundAsync(portal.Api.Gate), portal.Node.Get<BackupJob>());
        var member = await lender.BorrowerAsync();
        machine.DaysAhead = 2;
        Assert.True(portal.Node.Get<DateCheck>().TryConfirm(machine.Today));
        await job.EncryptToAsync(key.Recipient);
        await job.RunNowAsync(default);
        var ahead = BackupName.Parse((await job.StatusAsync()).Kept[0].Name)!;
        machine.DaysAhead = 0;
        await lender.DoAsync(new EraseUser(member.Id));
        await job.RequestAsync();
        await job.RunNowAsync(default);

        await RestoreAsync(Path.Combine(restored.Path, "with-own-keys"));
        File.Delete(Path.Combine(place.Path, ahead.Keys));
        await RestoreAsync(Path.Combine(restored.Path, "without"));

        async Task RestoreAsync(string data)
        {
            var result = await InProcess.RunAsync("restore", Path.Combine(place.Path, ahead.Archive), "--data", data,
                "--recovery-key-file", restored.Write("key", key.Reveal()));
            Assert.Empty(result.Errors);
            Assert.Contains(
                member.Id.Value, await File.ReadAllTextAsync(Path.Combine(data, "custody", RepeatedErasures.ListName)));
        }
    }
}
