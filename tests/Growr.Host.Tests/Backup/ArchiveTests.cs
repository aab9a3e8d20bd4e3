using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Features.Backups.Archives;
using Growr.Host.Run;
using Growr.Host.Tests.Node.Running;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Backup;

/// <summary>An archive has everything of a node, in a form that belongs to no database.</summary>
public sealed class ArchiveTests(PostgresServer server)
{
    [Fact]
    public void Every_kind_of_value_keeps_its_bytes()
    {
        var deep = string.Concat(Enumerable.Repeat("{\"a\":", 64)) + "1" + new string('}', 64);
        string[] texts = ["", "{ \"é\" :\n1.0 }", "{}{}", "{no}", " {}", "blob", "\0😀", deep, $"{{\"a\":{deep}}}"];
        byte[][] blobs = [.. texts.Select(Encoding.UTF8.GetBytes), [.. "{\""u8, 0xFF, .. "\":1}"u8]];
        object?[] row = [null, long.MinValue, texts, blobs, Array.Empty<byte[]>(), .. texts, .. blobs];

        var read = RowBatch.In(RowBatch.Parts("table", ["a"], [("coop", row)]).Single())!.Rows.Single();

        Assert.Equal(row, read);
        Assert.Equal(row.Select(value => value?.GetType()), read.Select(value => value?.GetType()));
    }

    [Fact]
    public void A_table_without_an_end_comes_in_small_parts_and_shows_progress()
    {
        var said = new List<string>();
        var rows = Enumerable.Repeat(("coop", new object?[] { new string('x', 10_000) }), int.MaxValue);
        var parts = new Progress(said.Add, CancellationToken.None).Over(RowBatch.Parts("t", ["a"], rows), "Writing");

        Assert.InRange(parts.TakeWhile(_ => said is []).Max(part => part.Content.Length), 10_000, 50_000);
        Assert.Equal(["Writing: 50 MB so far."], said);
    }

    [Theory]
    [InlineData("format-1/demo"), InlineData("format-1/story")]
    [InlineData("format-2/bad-ends"), InlineData("format-3/months"), InlineData("format-3/office")]
    [InlineData("format-4/office"), InlineData("format-4/fund")]
    [InlineData("format-5/office"), InlineData("format-5/fund")]
    [InlineData("format-6/office"), InlineData("format-6/fund")]
    [InlineData("format-7/office"), InlineData("format-7/fund")]
    public void The_data_of_every_release_gives_a_good_backup(string data)
    {
        using var folder = Released(data);
        Assert.Empty(TestBackup.Of(folder.Path).Note.Damage);
    }

    [Fact]
    public void The_check_reads_the_earlier_events_of_a_loan_that_it_has_forgotten()
    {
        using var folder = Released("format-3/office");
        using var journal = new NodePlace(folder.Path).OpenJournal().Open();
        var (loan, seq, offset) = journal.Rows(
            "SELECT persistence_id, sequence_number, ordering FROM journal WHERE manifest = 'loans.signed'",
            row => (EntityId.Parse(row.GetString(0)), row.GetInt32(1), row.GetInt64(2)))[0];

        var read = JournalReader.ReadFrom(journal, Composition.Features.Messages, [loan], upTo: offset - 1);

        Assert.Equal(Enumerable.Range(1, seq - 1), read.Select(one => (int)one.Seq));
    }

    [Fact]
    public void An_organization_has_a_part_of_its_own()
    {
        using var folder = Released("format-3/office");
        var id = new OrganizationFile(folder.Path).Read()[0].Id.Value;
        var batches = TestBackup.Of(folder.Path).Batches().ToLookup(batch => batch.Owner == id);

        Assert.Superset(new HashSet<string> { "journal", "documents", "users", "audit", "recovery_codes" },
            batches[true].Select(batch => batch.Table).ToHashSet());
        Assert.DoesNotContain(batches[false], batch => batch.Table is "journal" or "users"
            && batch.Rows.SelectMany(row => row).Any(value => $"{value}".StartsWith(id, StringComparison.Ordinal)));
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task Files_that_went_into_PostgreSQL_and_back_have_the_same_rows_and_offsets()
    {
        using TestFolder office = Released("format-3/office"), direct = new(), moved = new(), back = new();
        var database = await server.NewDatabaseAsync();
        Sql(office, "journal.db", "UPDATE sqlite_sequence SET seq = 9000");
        TestBackup.Of(office.Path).Restore(direct.Path);

        TestBackup.Of(office.Path).Restore(moved.Path, database);
        TestBackup.Of(moved.Path, database).Restore(back.Path);

        const string events = "SELECT *, (SELECT seq FROM sqlite_sequence) FROM journal";
        Assert.Equal(Sql(office, "journal.db", events), Sql(back, "journal.db", events));
        var tables = Sql(direct, "accounts.db",
            "SELECT 'SELECT * FROM ' || name FROM sqlite_master WHERE type = 'table'");
        Assert.All(tables, all => Assert.Equal(Sql(direct, "accounts.db", all), Sql(back, "accounts.db", all)));
        Assert.Equal(new Version(1, 2, 0), TestBackup.Of(office.Path).Note.OldestRelease);
        Assert.Equal(Releases.Format, TestBackup.Of(back.Path).Note.OldestRelease);
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task The_time_limits_of_a_server_do_not_apply_to_backups_and_restores()
    {
        var limited = $"{await server.NewDatabaseAsync()};Options=-c statement_timeout=1min -c lock_timeout=1min "
            + "-c idle_session_timeout=1min -c idle_in_transaction_session_timeout=1min";
        const string limits = "SELECT name FROM pg_settings WHERE source = 'client' AND name LIKE '%timeout'";
        using var plain = new PostgresDatabase(limited, DatabaseOptions.Unpooled).Open();
        Assert.Equal(4, plain.Rows(limits, row => row[0]).Count);

        using var snapshot = TableSnapshot.OfServer(limited, new());
        using var replay = new NodePlace("", limited).OpenJournal().Open();
        using var loader = new TableLoader(new PostgresDatabase(limited));
        Assert.Empty(snapshot.Rows(limits));
        Assert.Empty(replay.Rows(limits, row => row[0]));
        Assert.Empty(loader.Connection.Rows(limits, row => row[0]));
    }

    [Fact]
    public void Rows_that_a_newer_release_has_left_are_saved_and_need_that_release()
    {
        using TestFolder office = Released("format-3/office"), restored = new();
        Sql(office, "accounts.db", """
            CREATE TABLE later (Id TEXT); INSERT INTO later VALUES ('a');
            INSERT INTO __EFMigrationsHistory VALUES ('9999_Later', '')
            """);

        var refused = Assert.Throws<UserError>(() => TestBackup.Of(office.Path).Restore(restored.Path));

        Assert.Contains("data of a newer growr, in later.Id", refused.Message, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(restored.Path));
    }

    [Fact]
    public void No_changed_byte_of_an_archive_gives_more_than_one_message()
    {
        using var office = Released("format-1/demo");
        var backup = TestBackup.Of(office.Path);
        for (var at = 10; at < backup.Bytes.Length - 100; at += 1 + at / 8)
        {
            var changed = backup.Bytes.ToArray();
            changed[at] ^= 0x55;
            // A change in the padding of the tar spoils nothing.
            Assert.True(Record.Exception(() => Verify(changed)) is null or UserError, $"Byte {at}");
            Assert.Throws<UserError>(() => Verify(backup.Bytes[..at]));
        }

        void Verify(byte[] bytes) =>
            NodeRestore.Verify(Composition.Features, (backup with { Bytes = bytes }).Source, null, Progress.None);
    }

    /// <summary>The golden folders are stored without their books.</summary>
    private static TestFolder Released(string data)
    {
        var folder = ReleasedDataTests.Unpacked(data);
        using var cores = RocksCoreStorage.Open(Path.Combine(folder.Path, NodeFolder.CoresName));
        cores.RequireRelease(new(1, 2, 0));
        return folder;
    }

    /// <returns>The rows, sorted.</returns>
    internal static List<string> Sql(TestFolder folder, string file, string statement)
    {
        using var connection = new SqliteDatabase(Path.Combine(folder.Path, file), DatabaseOptions.Unpooled).Open();
        return [.. connection.Rows(statement, row => string.Join('|', Enumerable.Range(0, row.FieldCount)
            .Select(at => row[at] is byte[] bytes ? Convert.ToHexString(bytes) : row.IsDBNull(at) ? "null" : row[at])))
            .Order(StringComparer.Ordinal)];
    }
}
