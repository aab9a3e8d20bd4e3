using System.Text;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Features.Backups;
using Growr.Features.Backups.Archives;
using Growr.Features.Credentials;
using Growr.Features.Erasures;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Jobs;
using Growr.Node.Running;

namespace Growr.Host.Tests.Backup;

public sealed class DifferentialTests
{
    [Fact, Slow]
    public async Task A_differential_backup_has_only_new_history_and_restores_the_same_node_as_a_full_one()
    {
        await using var portal = await PortalNode.StartAsync(clock: new TestClock());
        var lender = await Lender.FoundAsync(portal.Api.Gate);
        var node = NodePlace.Of(portal.Node.Settings);
        var moved = await lender.BorrowerAsync();
        await lender.LendAsync(moved);
        await lender.LendAsync(await lender.BorrowerAsync("Neema"));
        await lender.DoAsync(new RotateRecordKey(), moved.Caller);
        await lender.DoAsync(new EraseUser((await lender.BorrowerAsync("Zuri")).Id));
        await portal.Node.IdleAsync();
        var full = TestBackup.Of(node.Folder);
        var agreements = portal.Node.Documents.HashesOf(lender.Tenant);
        portal.Node.Documents.Add(lender.Tenant, agreements[0], "a later signature");
        await lender.LendAsync(await lender.BorrowerAsync("Amani"));
        await portal.Node.IdleAsync();

        var difference = TestBackup.Write(node, full)!;

        var whole = TestBackup.Of(node.Folder);
        var rows = difference.Batches().ToLookup(batch => batch.Table, batch => batch.Rows.Count);
        Assert.Equal(whole.Note.Events - full.Note.Events, rows[RowBatch.Events].Sum());
        Assert.Equal(2, rows[RowBatch.Documents].Sum());
        Assert.Equal(whole.Keys.Files, difference.Keys.Files);
        Assert.Equal(RestoredRows(whole), RestoredRows(difference));
        Assert.Equal((2, 3), (whole.Note.Format, difference.Note.Format));
        Assert.All([null, whole], (TestBackup? other) => Assert.Contains("not beside the full backup",
            Assert.Throws<UserError>(() => RestoredRows(difference with { Full = other })).Message));

        var old = node.In($"documents/{lender.Tenant}/{agreements[1]}.json");
        File.Move(old, node.In("away"));
        Assert.Null(TestBackup.Write(node, full));
        File.Move(node.In("away"), old);
        Assert.NotNull(TestBackup.Write(node, full));
        portal.Node.Tenancy.Tables.Accounts.Change(tables => tables.Run("""DELETE FROM audit WHERE "Seq" = 2"""));
        Assert.Null(TestBackup.Write(node, full));
        full = TestBackup.Of(node.Folder);
        await lender.DoAsync(new RotateDataKey());
        Assert.Null(TestBackup.Write(node, full));
    }

    [Fact]
    public void An_archive_with_an_unknown_filter_is_not_taken_for_a_whole_node()
    {
        var note = """{"format": 3, "growr": "9.1", "filter": {"project": "goats"}}""";
        var refusal = Assert.Throws<UserError>(() => BackupNote.Decode(Encoding.UTF8.GetBytes(note), "copy"));
        Assert.Contains("a newer growr (9.1)", refusal.Message);
    }

    internal static List<string> RestoredRows(TestBackup backup, string? database = null)
    {
        using var folder = new TestFolder();
        Assert.Empty(backup.Restore(folder.Path, database));
        return [.. TestBackup.Of(folder.Path, database).Batches()
            .SelectMany(batch => batch.Rows.Select(row => $"{batch.Table} {JsonSerializer.Serialize(row)}")).Order()];
    }
}
