using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Host.Tests.Backup;
using Growr.Host.Tests.Node.Running;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Node.Tenancy;
using Growr.Node.Upgrades;
using Microsoft.Data.Sqlite;

namespace Growr.Host.Tests.Upgrades;

/// <summary>When the data is stamped with this release, and when it must stay as it is.</summary>
public sealed class StampTests
{
    private const string Stamped = "2001000";

    [Fact]
    public void A_start_that_died_between_the_two_stamps_sets_the_second()
    {
        using var folder = ReleasedDataTests.Unpacked("format-3/office");
        Journal(folder, $"{JournalRelease.Query} = {Stamped}");

        new NodeFolder(folder.Path).Dispose();

        using var cores = RocksCoreStorage.Open(Path.Combine(folder.Path, NodeFolder.CoresName));
        Assert.Equal(Releases.Format, cores.OldestRelease);
    }

    [Fact]
    public void Data_of_a_newer_release_is_refused_and_keeps_its_stamp()
    {
        using var folder = ReleasedDataTests.Unpacked("format-6/office");
        Journal(folder, $"{JournalRelease.Query} = 2002000");
        var before = File.ReadAllBytes(Path.Combine(folder.Path, NodeFolder.JournalName));

        var refused = Assert.Throws<UserError>(() => new NodeFolder(folder.Path));

        Assert.Contains("the data needs 2.2.0 or newer. Install 2.2.0", refused.Message, StringComparison.Ordinal);
        Assert.Equal(before, File.ReadAllBytes(Path.Combine(folder.Path, NodeFolder.JournalName)));
    }

    [Fact]
    public void A_backup_does_not_stamp_its_source()
    {
        using var folder = ReleasedDataTests.Unpacked("format-6/office");
        RocksCoreStorage.Open(Path.Combine(folder.Path, NodeFolder.CoresName)).Dispose();

        Assert.Equal(new Version(1, 5, 0), TestBackup.Of(folder.Path).Note.OldestRelease);
        Assert.Equal(["1005000"], Journal(folder, JournalRelease.Query));
    }

    [Theory, InlineData(0, false), InlineData(1005000, true)]
    public void Links_from_loans_to_people_are_dropped_only_if_the_first_release_may_have_erased_somebody(
        int stamp, bool areKept)
    {
        using var folder = ReleasedDataTests.Unpacked("format-6/office");
        Journal(folder, $"{JournalRelease.Query} = {stamp}");

        new NodeFolder(folder.Path).Dispose();

        Assert.Equal(areKept, ArchiveTests.Sql(folder, TenantTables.AccountsFile, "SELECT * FROM subjects") is not []);
    }

    [Theory, Requires(Need.Root), InlineData("20m", "The upgrade needs"), InlineData("0", "No space left on device")]
    public async Task An_upgrade_on_a_full_disk_says_so_and_leaves_the_data_as_it_was(string free, string why)
    {
        const string Script = """
            unshare --mount bash -euc '
              mount -t tmpfs -o size=100m tmpfs "$disk"
              cp -a "$data" "$disk/data"
              cd "$disk/data"
              state() { find . -type f ! -path "./cores/*" -exec sha256sum {} + | sort; }
              before=$(state)
              [ "$free" = 0 ] || fallocate -l "$free" ../kept
              cat /dev/zero >../filler 2>/dev/null || rm -f ../kept
              "$growr" run --data . --listen 127.0.0.1:0 --http 127.0.0.1:0 2>&1 || echo "ended with $?"
              [ "$before" != "$(state)" ] || echo unchanged'
            """;
        using TestFolder data = ReleasedDataTests.Unpacked("format-6/office"), disk = new();
        var growr = Path.Combine(AppContext.BaseDirectory, "growr");

        var said = await Bash.RunAsync(
            Script, disk.Path, ("disk", disk.Path), ("data", data.Path), ("free", free), ("growr", growr));

        Assert.Contains(why, said, StringComparison.Ordinal);
        Assert.EndsWith("ended with 1\nunchanged", said.TrimEnd(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_disk_that_fills_after_the_stamp_is_named_as_the_cause()
    {
        using var file = new SqliteDatabase(":memory:", DatabaseOptions.Unpooled).Open();
        file.Run("CREATE TABLE first (id)");
        file.Scalar("PRAGMA max_page_count = 2");

        var full = Assert.Throws<SqliteException>(() => file.Run("CREATE TABLE second (id)"));

        Assert.Contains("Free space", DatabaseAdvice.OfDisk(new StorageException(full)), StringComparison.Ordinal);
        Assert.Null(DatabaseAdvice.OfDisk(Assert.Throws<SqliteException>(() => file.Run("no statement"))));
    }

    private static List<string> Journal(TestFolder folder, string statement) =>
        ArchiveTests.Sql(folder, NodeFolder.JournalName, statement);
}
