using Growr.Features.Backups;
using Growr.Host.Tests.Backup.Leaving;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Running;
using static Growr.Features.Backups.BackupAlertKind;

namespace Growr.Host.Tests.Backup.Scheduled;

/// <summary>A file that has kept its size but not its content does not count as a backup.</summary>
public sealed class ReadBackTests
{
    private const int Week = 7 * 24;

    private readonly MemoryPlace _place = new();

    [Fact]
    public async Task Each_file_is_read_when_it_is_sent_and_only_the_newest_backup_once_a_week()
    {
        const int weeks = 3, backups = weeks * Week / 6, filesOfRestore = 3;
        var node = await StartAsync();
        var first = await node.BackUpAsync();
        Assert.Equal([first.Archive, first.Keys], _place.Read);
        _place.Read.Clear();

        for (var made = 0; made < backups; made++) await node.BackUpAsync(afterHours: 6);

        Assert.Equal(2 * backups + weeks * filesOfRestore, _place.Read.Count);
    }

    [Fact]
    public async Task An_older_backup_is_read_again_after_90_days()
    {
        var node = await StartAsync();
        var older = await node.BackUpAsync();
        await node.BackUpAsync(afterHours: Week);
        _place.Hashes[older.Archive] = "other";

        await node.BackUpAsync(afterHours: 90 * 24 - 1);
        Assert.Empty(node.Alerts);
        await node.BackUpAsync();

        Assert.Equal([older.Archive], node.State.History.Lost);
    }

    [Fact]
    public async Task The_backup_that_a_node_was_restored_from_is_compared_with_its_first_reading()
    {
        var lost = await StartAsync();
        var restored = await lost.BackUpAsync();
        var node = await lost.Restore(restored).StartAsync();
        await node.BackUpAsync();
        Assert.Empty(node.Alerts);
        _place.Hashes[restored.Archive] = "other";

        await node.BackUpAsync(afterHours: 90 * 24);

        Assert.Equal([restored.Archive], node.State.History.Lost);
    }

    [Fact]
    public async Task Requests_read_the_newest_backup_at_most_once_an_hour()
    {
        var node = await StartAsync();
        var full = await node.BackUpAsync();

        await node.BackUpAsync(isRequested: true);
        await node.BackUpAsync(afterHours: 0, isRequested: true);

        Assert.Equal(2, _place.Read.Count(file => file == full.Archive));
    }

    [Theory, InlineData(22, false), InlineData(0, true)]
    public async Task An_altered_file_is_an_alert_and_no_backup_until_the_right_one_is_back(int hours, bool isRequested)
    {
        var node = await StartAsync();
        var altered = await node.BackUpAsync();
        var right = _place.Hashes[altered.Archive];
        _place.Hashes[altered.Archive] = "other";

        var next = await node.BackUpAsync(afterHours: Week);
        Assert.Equal([LostFiles], node.Alerts);
        Assert.Equal([next.Archive], node.State.Kept.Select(backup => backup.Name));

        _place.Hashes[altered.Archive] = right;
        await node.BackUpAsync(afterHours: 2);
        Assert.Equal([LostFiles], node.Alerts);
        await node.BackUpAsync(hours, isRequested: isRequested);
        Assert.Empty(node.Alerts);
        Assert.Contains(altered.Archive, node.State.Kept.Select(backup => backup.Name));
    }

    [Fact]
    public async Task A_file_that_its_disk_cannot_read_is_deleted_once_its_loss_is_accepted()
    {
        var node = await StartAsync();
        var unreadable = await node.BackUpAsync();
        _place.ReadInstead = file => file == unreadable.Archive ? null : _place.Hashes[file];
        await node.BackUpAsync(afterHours: Week);
        Assert.Equal([unreadable.Archive], node.State.History.Lost);
        Assert.Empty(_place.Deleted);

        node.Resolve(LostFiles);
        await node.BackUpAsync();

        Assert.Empty(node.Alerts);
        Assert.Contains(unreadable.Archive, _place.Deleted);
        Assert.DoesNotContain(unreadable.Archive, node.State.History.Hashes.Keys);
    }

    [Fact]
    public async Task Keys_that_arrive_altered_fail_the_backup_even_if_a_lock_keeps_them()
    {
        _place.LockDays = 14;
        var node = await StartAsync();
        _place.ReadInstead = file => BackupName.Parse(file)!.Keys == file ? "other" : _place.Hashes[file];

        var fault = await Assert.ThrowsAsync<UserError>(() => node.BackUpAsync());

        Assert.Contains("gives back other content", fault.Message);
        Assert.Empty((await node.StartAsync()).State.Kept);
    }

    [Fact]
    public async Task A_place_that_refuses_reading_still_gets_backups_and_a_note_says_so()
    {
        var node = await StartAsync();
        _place.ReadInstead = _ => throw new UserError("The bucket refuses the access key.");

        var unread = await node.BackUpAsync();
        Assert.Equal(unread.Archive, Assert.Single(node.State.Kept).Name);
        Assert.EndsWith("would go unnoticed. The bucket refuses the access key.", Assert.Single(node.State.Notes()));

        _place.ReadInstead = null;
        _place.Hashes[unread.Archive] = "other";
        await node.BackUpAsync();
        Assert.Empty(node.State.Notes());
        Assert.Equal([unread.Archive], node.State.History.Lost);
    }

    [Fact]
    public void A_reading_under_a_clock_that_was_ahead_does_not_put_off_the_next()
    {
        var now = _place.Clock.GetUtcNow();
        Assert.True(new FileHash(2, "hash", TriedAt: now.AddYears(1)).IsDue(now));
    }

    [Fact, Slow]
    public async Task A_changed_byte_in_the_full_backup_is_found_on_request_and_the_next_one_restores()
    {
        await using var office = await BackedUpOffice.OpenAsync();
        var full = Assert.Single((await office.UseKeyAsync()).Kept);
        await office.Lender.InviteAsync("Zuri");
        Assert.Equal(full.Name, (await office.AfterAsync(minutes: 60)).Kept[0].Needs);
        await ChangeByteAsync(office.Place, full.Name);

        await office.Lender.DoAsync(new BackUpNow(), office.Lender.Operator);

        var status = await office.AfterAsync(minutes: 0);
        Assert.Equal(full.Name, Assert.Single(Assert.Single(status.Alerts).Subjects));
        Assert.Equal(1, office.Gauge("alerts"));
        Assert.Null(Assert.Single(status.Kept).Needs);
        Assert.Contains("is complete", (await office.RunAsync("backup", "verify", office.Place)).Output[0]);
    }

    [Fact, Slow]
    public async Task A_changed_byte_in_an_organizations_copy_is_found_after_a_week()
    {
        await using var bucket = await TestBucket.OpenAsync();
        await using var portal =
            await PortalNode.StartAsync(usual => usual with { AsksLoopback = true }, clock: new TestClock());
        var lender = await Lender.FoundAsync(portal.Api.Gate, hasProject: false);
        var first = (await lender.SendCopiesAsync(bucket.Setting)).Kept[0];
        await ChangeByteAsync(bucket.Folder, first.Name);

        await portal.Node.AdvanceAsync(TimeSpan.FromHours(Week));

        var copies = await lender.TriedAsync();
        Assert.Equal(first.Name, Assert.Single(Assert.Single(copies.Alerts).Subjects));
        Assert.DoesNotContain(first.Name, copies.Kept.Select(copy => copy.Name));
    }

    [Fact, Slow]
    public async Task Of_the_hourly_copies_only_the_first_of_a_day_and_the_last_after_a_move_are_read_back()
    {
        await using var bucket = await TestBucket.OpenAsync();
        await using var portal =
            await PortalNode.StartAsync(usual => usual with { AsksLoopback = true }, clock: new TestClock());
        var lender = await Lender.FoundAsync(portal.Api.Gate, hasProject: false);
        await lender.SendCopiesAsync(bucket.Setting);

        await portal.Node.AdvanceAsync(TimeSpan.FromHours(1));
        Assert.Equal(portal.Node.Now, (await lender.CopiedAsync()).LastGoodAt);
        Assert.Equal(2, bucket.Downloads);

        await portal.Node.AdvanceAsync(TimeSpan.FromDays(1));
        await lender.CopiedAsync();
        Assert.Equal(4, bucket.Downloads);

        await lender.MoveAsync();
        await lender.CopiedAsync();
        Assert.True(bucket.Downloads >= 6, $"There were {bucket.Downloads} downloads.");
    }

    private static async Task ChangeByteAsync(string folder, string name)
    {
        var path = Path.Combine(folder, name);
        var bytes = await File.ReadAllBytesAsync(path);
        bytes[bytes.Length / 2] ^= 1;
        await File.WriteAllBytesAsync(path, bytes);
    }

    private Task<ModelNode> StartAsync() => new ModelNode(_place).StartAsync();
}
