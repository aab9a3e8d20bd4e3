using System.Text.Json;
using Growr.Features.Backups;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using static Growr.Features.Backups.BackupAlertKind;

namespace Growr.Host.Tests.Backup.Scheduled;

public sealed class BackupHistoryTests
{
    private readonly MemoryPlace _place = new();
    private readonly List<string> _warnings = [];

    private RestoreChoice Choice => new(_place.Set, _warnings.Add);

    [Fact]
    public async Task A_copy_beside_the_real_node_deletes_nothing_of_it_and_a_restore_does_not_choose()
    {
        var real = await StartAsync();
        var shared = await real.BackUpAsync();
        var copy = await real.Restore(shared).StartAsync();
        await copy.BackUpAsync();
        var repaid = await real.BackUpAsync();
        for (var day = 0; day < 40; day++) await copy.BackUpAsync(afterHours: 24);

        Assert.Equal([OtherWriter], real.Alerts);
        Assert.Empty(real.Line.Except(_place.Set.WithKeys.Intersect(_place.Set.Backups)));
        Assert.Contains(repaid.Archive, Assert.Throws<UserError>(() => Choice.Choose(NewerDamage.Refuse)).Message);
        Assert.Equal([repaid], Choice.KeysAfter(shared, staysOnTimeline: false));

        await real.BackUpAsync();
        real.Resolve(OtherWriter);
        Assert.Equal(await real.BackUpAsync(), Choice.Choose(NewerDamage.Refuse));
    }

    [Fact]
    public async Task Backups_that_had_no_room_for_their_check_do_not_replace_the_last_checked_one()
    {
        var node = await StartAsync();
        var lastChecked = await node.BackUpAsync();
        node.HasRoomToCheck = false;
        for (var day = 0; day < 70; day++) await node.BackUpAsync(afterHours: 24);
        Assert.Contains(lastChecked, _place.Set.Backups);

        node.HasRoomToCheck = true;
        await node.BackUpAsync(afterHours: 24);

        Assert.DoesNotContain(lastChecked, _place.Set.Backups);
    }

    [Fact]
    public async Task An_old_copy_of_the_folder_is_held_at_every_start_and_then_writes_another_timeline()
    {
        var real = await StartAsync();
        await real.BackUpAsync();
        var old = real with { };
        var newer = await real.BackUpAsync();

        await old.StartAsync();
        Assert.Equal([NewerBackup], (await old.StartAsync()).Alerts);
        old.Resolve(NewerBackup);

        Assert.Equal(await old.BackUpAsync(), Choice.Choose(NewerDamage.Refuse));
        Assert.Contains(newer.Archive, Assert.Single(_warnings));
        Assert.Empty((await old.StartAsync()).Alerts);
    }

    [Theory]
    [InlineData(true, 0), InlineData(true, 3), InlineData(false, 3)]
    public async Task An_old_copy_that_starts_without_its_disk_is_held_once_the_disk_is_back(bool isOld, int meanwhile)
    {
        var real = await StartAsync();
        await real.BackUpAsync();
        var node = real with { };
        if (isOld) await real.BackUpAsync();
        var unmounted = _place.Files.ToList();
        _place.Files.Clear();
        await node.StartAsync();
        for (var count = 0; count < meanwhile; count++) await (await node.StartAsync()).BackUpAsync();

        unmounted.ForEach(file => _place.Files.Add(file.Key, file.Value));

        var history = node.State.History.ComparedWith(_place.Set, _place.Clock.GetUtcNow(), isStart: false);
        Assert.Equal(isOld, history.IsHeld);
    }

    [Fact]
    public async Task A_restore_does_not_prefer_a_plain_copy_about_which_nobody_has_decided()
    {
        var real = await StartAsync();
        await real.BackUpAsync();
        var copy = await (real with { }).StartAsync();
        var repaid = await real.BackUpAsync();
        await copy.BackUpAsync();
        Assert.Contains(repaid.Archive, Assert.Throws<UserError>(() => Choice.Choose(NewerDamage.Refuse)).Message);
    }

    [Fact]
    public async Task A_skipped_branch_stays_with_its_full_backup_until_the_operator_has_it_deleted()
    {
        var lost = await StartAsync();
        var full = await lost.BackUpAsync();
        var skipped = await lost.BackUpAsync();
        var node = await lost.Restore(full).StartAsync();
        for (var day = 1; day < 35; day++)
        {
            await node.BackUpAsync(afterHours: 24);
            Assert.Equal(day < 30 ? [] : [OldKeys], node.Alerts);
        }
        Assert.Contains(skipped, _place.Set.Backups);

        node.Resolve(OldKeys);
        await node.BackUpAsync();

        Assert.DoesNotContain(skipped, _place.Set.All);
        Assert.Empty(node.Alerts);
    }

    [Fact]
    public async Task A_lost_full_backup_makes_the_next_one_full_and_is_an_alert_until_it_is_back()
    {
        var node = await StartAsync();
        var full = await node.BackUpAsync();
        Assert.True((await node.BackUpAsync()).Needs(full));
        var unmounted = _place.Files.ToList();
        _place.Files.Clear();

        Assert.True(await node.BackUpAsync() is { Number: 2, Step: 0 });
        await node.BackUpAsync();
        Assert.Equal([LostFiles], node.Alerts);

        unmounted.ForEach(file => _place.Files.Add(file.Key, file.Value));
        Assert.Equal(0, (await node.BackUpAsync(afterHours: 24)).Step);
        Assert.Empty(node.Alerts);
    }

    [Fact]
    public async Task A_restored_node_misses_no_thinned_file_but_does_not_count_a_cut_one()
    {
        var lost = await StartAsync();
        var thinned = await lost.BackUpAsync();
        var cut = await lost.BackUpAsync(afterHours: 24);
        var newest = await lost.BackUpAsync(afterHours: 24);
        _place.Files.Remove(thinned.Archive);
        _place.Files[cut.Archive] = 1;

        var node = await lost.Restore(newest).StartAsync();

        Assert.Equal([cut.Archive], node.State.History.Lost);
        Assert.Equal(newest.Archive, Assert.Single(node.State.Kept).Name);
    }

    [Fact]
    public async Task A_restore_does_not_pass_over_a_damaged_or_incomplete_backup_in_silence()
    {
        var node = await StartAsync();
        var good = await node.BackUpAsync();
        var damaged = await node.BackUpAsync(isDamaged: true);
        Assert.Contains(good.Archive, Assert.Throws<UserError>(() => Choice.Choose(NewerDamage.Refuse)).Message);
        Assert.Equal(damaged, Choice.Choose(NewerDamage.Take));
        _place.Files.Remove(damaged.Archive);
        Assert.Contains("Put it back", Assert.Throws<UserError>(() => Choice.Choose(NewerDamage.Refuse)).Message);
        _place.Files.Remove(damaged.Keys);
        _place.Files[damaged.Archive] = 2;
        Assert.Equal(good, Choice.Choose(NewerDamage.Mention));
        Assert.StartsWith($"{damaged.Archive} is newer", Assert.Single(_warnings));
    }

    [Fact]
    public async Task A_short_lock_keeps_no_expired_keys_and_a_long_one_is_a_fault()
    {
        _place.LockDays = 14;
        var node = await StartAsync();
        for (var count = 0; count < 130; count++) await node.BackUpAsync(afterHours: 6);
        Assert.Contains("locked", node.State.Undeleted);
        Assert.All(_place.Set.WithKeys, keys => Assert.True(keys.At.AddDays(30) > _place.Clock.GetUtcNow()));

        _place.LockDays = 90;
        Assert.Contains("less than 30 days", (await Assert.ThrowsAsync<UserError>(() => node.BackUpAsync(24))).Message);
    }

    [Theory]
    [InlineData(2, 3, false), InlineData(1, 4, false), InlineData(0, 4, false), InlineData(2, 4, true)]
    public async Task The_backups_of_release_1_3_are_the_own_ones_up_to_its_last_try(int stage, int count, bool isHeld)
    {
        for (var number = 1; number <= count; number++)
            foreach (var suffix in (string[])["tar.gz", "keys"])
                _place.Files[$"growr-{ModelNode.Id}-00000{number}-20260111-0{number}0000-11111111.{suffix}.age"] = 2;
        var kept = JsonSerializer.Serialize(_place.Set.Describe().TakeLast(3));
        var node = new ModelNode(_place)
        {
            State =
                BackupState.Parse($$"""{"Wish":{"Place":"memory"},"Stage":{{stage}},"Kept":{{kept}},"Skipped":[2]}"""),
        };

        await node.StartAsync();

        Assert.Equal(isHeld ? [NewerBackup] : [], node.Alerts);
        Assert.Equal(isHeld ? 2 : count - 1, node.State.Kept.Count);
    }

    [Theory]
    [InlineData(true, true), InlineData(true, false), InlineData(false, true)]
    public async Task A_restore_refuses_and_names_the_file_that_the_newest_backup_lacks(bool lacksFull, bool hasOlder)
    {
        var node = await StartAsync();
        if (hasOlder) await node.BackUpAsync();
        var full = await node.BackUpAsync(afterHours: 24);
        var newest = await node.BackUpAsync();
        if (hasOlder) _place.Files[$"{(newest with { Step = 2 }).Archive}.unfinished"] = 1;
        Assert.Equal(newest, Choice.Choose(NewerDamage.Refuse));

        var missing = lacksFull ? full.Archive : newest.Keys;
        _place.Files.Remove(missing);

        Assert.Contains(missing, Assert.Throws<UserError>(() => Choice.Choose(NewerDamage.Refuse)).Message);
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task The_hold_advises_a_restore_only_of_a_backup_that_continues_the_last_own_one(bool continues)
    {
        var real = await StartAsync();
        var older = await real.BackUpAsync();
        var last = await real.BackUpAsync();
        await (await real.Restore(continues ? last : older).StartAsync()).BackUpAsync();

        var alert = Assert.Single((await real.StartAsync()).State.Alerts());

        Assert.Equal(NewerBackup, alert.Kind);
        Assert.Contains(continues ? "restore that backup" : "may lack work", alert.Message);
    }

    [Fact]
    public async Task The_list_marks_another_branch_and_names_a_missing_file()
    {
        var lost = await StartAsync();
        var shared = await lost.BackUpAsync();
        var skipped = await lost.BackUpAsync();
        var node = await lost.Restore(shared).StartAsync();
        await node.BackUpAsync();
        var cut = await node.BackUpAsync();
        using var folder = new TestFolder();
        foreach (var file in _place.Files.Keys.Except([cut.Keys])) folder.Write(file, "");

        var list = await InProcess.RunAsync("backup", "list", folder.Path);

        Assert.StartsWith(skipped.Archive, Assert.Single(list.Output, line => line.Contains("another branch")));
        Assert.Contains(cut.Keys, Assert.Single(list.Errors));
    }

    [Fact]
    public async Task A_full_backup_that_is_put_back_still_has_its_differential_ones()
    {
        var node = await StartAsync();
        var full = await node.BackUpAsync();
        var differential = await node.BackUpAsync();
        _place.Files.Remove(full.Archive, out var bytes);
        await node.BackUpAsync();

        _place.Files[full.Archive] = bytes;

        Assert.Contains(differential, _place.Set.Backups);
    }

    private Task<ModelNode> StartAsync() => new ModelNode(_place).StartAsync();
}
