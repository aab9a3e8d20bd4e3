using System.Text.Json;
using Growr.Actors.Common;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Microsoft.Data.Sqlite;

namespace Growr.Host.Tests.Books;

/// <summary>What <c>growr book audit</c> says about the folder of a stopped node.</summary>
public sealed class AuditCommandTests(ToldFolder told)
{
    [Fact]
    public async Task A_folder_as_the_node_left_it_is_intact_and_every_book_has_its_entries()
    {
        using var folder = told.Copy();
        var audit = (await AuditAsync(folder)).Json;
        Assert.True(audit.GetProperty("intact").GetBoolean());
        Assert.True(audit.GetProperty("money")[0].GetProperty("agrees").GetBoolean());
        var books = audit.GetProperty("books").EnumerateArray().ToList();
        Assert.Equal(8, books.Count);
        Assert.All(books, book =>
        {
            Assert.True(book.GetProperty("signed").GetBoolean());
            Assert.True(book.GetProperty("entries").GetUInt64() > 0);
            Assert.Equal(0UL, book.GetProperty("cleared").GetUInt64());
            Assert.Equal(book.GetProperty("length").GetUInt64(), book.GetProperty("held").GetUInt64());
            Assert.Equal(book.GetProperty("sizeBytes").GetUInt64(), book.GetProperty("heldBytes").GetUInt64());
        });
        var loans = told.Report.GetProperty("loans").GetArrayLength() + told.Report.GetProperty("declined").GetArrayLength();
        Assert.True(Book(audit, told.Key("loans", isPublic: false).ToId()).GetProperty("entries").GetUInt64() > (ulong)loans);

        var shown = await InProcess.RunAsync("book", "audit", "payments", "--data", folder.Path);
        Assert.Equal(0, shown.ExitCode);
        Assert.Empty(shown.Errors);
        Assert.Contains(shown.Output, line => line.Contains("payments, full", StringComparison.Ordinal) && line.Contains("intact", StringComparison.Ordinal));
        Assert.DoesNotContain(shown.Output, line => line.Contains("loans", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_record_that_lacks_an_event_is_named()
    {
        using var folder = told.Copy();
        using var journal = new SqliteConnection($"Data Source={folder.Path}/journal.db;Pooling=False");
        journal.Open();
        var days = journal.Rows(
            "DELETE FROM journal WHERE persistence_id LIKE '%/days/%' AND sequence_number = 2 RETURNING persistence_id",
            row => row.GetString(0));
        var audit = await InProcess.RunAsync("book", "audit", "--data", folder.Path);
        Assert.Equal(UserError.Failure, audit.ExitCode);
        Assert.Contains($"lacks events of {days.Single()}", Assert.Single(audit.Errors), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData('B', 3UL, "blockChanged", 3UL, null)]
    [InlineData('N', 6UL, "nodeChanged", null, 6UL)]
    [InlineData('N', 5UL, "nodeChanged", null, 5UL)]
    public async Task A_changed_block_or_node_is_named_and_the_other_books_are_intact(char kind, ulong index, string fault, ulong? block, ulong? node)
    {
        using var folder = told.Copy();
        var key = told.Key("loans", isPublic: false);
        ToldFolder.Change(folder, key, kind, index, ToldFolder.Flip);
        var audit = await AuditAsync(folder, damaged: 1);
        var book = Book(audit, key.ToId());
        var finding = book.GetProperty("findings")[0];
        Assert.Equal(fault, finding.GetProperty("fault").GetString());
        Assert.Equal((block, node), (Number(finding, "block"), Number(finding, "node")));

        var shown = await InProcess.RunAsync("book", "audit", key.ToId(), "--data", folder.Path);
        Assert.Equal(UserError.Failure, shown.ExitCode);
        Assert.Contains(shown.Output, line => line.Contains(finding.GetProperty("text").GetString()!, StringComparison.Ordinal));
        Assert.Contains("1 of 1 books", Assert.Single(shown.Errors), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_lost_block_a_lying_head_and_one_that_cannot_be_read_are_told_apart()
    {
        using var folder = told.Copy();
        ToldFolder.Change(folder, told.Key("loans", isPublic: true), 'B', 2, _ => null);
        ToldFolder.Change(folder, told.Key("funding", isPublic: true), 'H', null, ToldFolder.Flip);
        ToldFolder.Change(folder, told.Key("payments", isPublic: true), 'H', null, bytes => bytes[..7]);
        var audit = await AuditAsync(folder, damaged: 3);
        Assert.Equal("blockMissing", Faults(audit, told.Key("loans", isPublic: true).ToId())[0]);
        Assert.Contains("notSigned", Faults(audit, told.Key("funding", isPublic: true).ToId()));
        Assert.Equal(["headUnreadable"], Faults(audit, told.Key("payments", isPublic: true).ToId()));
    }

    [Fact, Slow]
    public async Task Bits_that_flip_in_the_files_are_found_and_do_not_keep_the_node_from_serving_the_other_books()
    {
        using var folder = told.Copy();
        using (RocksDbSharp.RocksDb.Open(new RocksDbSharp.DbOptions(), Path.Combine(folder.Path, "cores"))) { }     // what the log holds becomes a table
        var table = Directory.GetFiles(Path.Combine(folder.Path, "cores"), "*.sst").OrderByDescending(file => new FileInfo(file).Length).First();
        var bytes = await File.ReadAllBytesAsync(table, TestContext.Current.CancellationToken);
        bytes[bytes.Length / 3] ^= 0x10;
        await File.WriteAllBytesAsync(table, bytes, TestContext.Current.CancellationToken);
        var result = await AuditAsync(folder);
        Assert.Equal(UserError.Failure, result.ExitCode);
        var audit = JsonDocument.Parse(Assert.Single(result.Output)).RootElement;
        var damaged = audit.GetProperty("books").EnumerateArray().Where(book => !book.GetProperty("intact").GetBoolean()).ToList();
        Assert.InRange(damaged.Count, 1, 2);
        Assert.Contains(damaged[0].GetProperty("findings").EnumerateArray(), finding => finding.GetProperty("fault").GetString()!.EndsWith("Unreadable", StringComparison.Ordinal));

        await using var node = GrowrProcess.Start("run", "--data", folder.Path, "--listen", "127.0.0.1:0", "--json");
        var ready = await node.JsonAsync();
        var intact = audit.GetProperty("books").EnumerateArray().Where(book => book.GetProperty("intact").GetBoolean()).Select(Key).ToHashSet();
        foreach (var book in ready.GetProperty("books").EnumerateArray().Where(book => intact.Contains(Key(book))))
            Assert.True((await InProcess.RunAsync("book", "verify", Key(book), "--peer", ready.GetProperty("tcp").GetString()!, "--json"))
                .Json.GetProperty("verified").GetBoolean());
        await node.SignalAsync("TERM");
        Assert.Equal(0, (await node.EndAsync()).ExitCode);

        static string Key(JsonElement book) => book.GetProperty("key").GetString()!;
    }

    [Fact, Slow]
    public async Task A_node_starts_without_its_damaged_book_says_so_and_the_audit_knows_it()
    {
        using var folder = told.Copy();
        var key = told.Key("loans", isPublic: true);
        ToldFolder.Change(folder, key, 'H', null, bytes => bytes[..7]);
        for (var start = 0; start < 2; start++)
        {
            await using var node = GrowrProcess.Start("run", "--data", folder.Path, "--listen", "127.0.0.1:0", "--json");
            var ready = await node.JsonAsync();
            Assert.Equal(3, ready.GetProperty("books").GetArrayLength());
            var outOfService = Assert.Single(ready.GetProperty("outOfService").EnumerateArray());
            Assert.Equal(key.ToId(), outOfService.GetProperty("key").GetString());
            Assert.Contains($"growr book rebuild {key}", outOfService.GetProperty("message").GetString(), StringComparison.Ordinal);
            await node.SignalAsync("TERM");
            Assert.Equal(0, (await node.EndAsync()).ExitCode);
        }
        var audit = await AuditAsync(folder, damaged: 1);
        Assert.Contains("damaged", Book(audit, key.ToId()).GetProperty("quarantine").GetString(), StringComparison.Ordinal);
    }

    [Fact, Slow]
    public async Task A_book_in_conflict_is_told_with_both_logs_and_the_node_starts_without_it()
    {
        using var folder = told.Copy();
        var key = told.Key("loans", isPublic: true);
        var conflict = ToldFolder.Contradict(folder, "loans", isPublic: true);
        var finding = Assert.Single(Book(await AuditAsync(folder, damaged: 1), key.ToId()).GetProperty("findings").EnumerateArray());
        Assert.Equal("inConflict", finding.GetProperty("fault").GetString());
        var logs = finding.GetProperty("conflict");
        Assert.Equal((0UL, 1UL), (logs.GetProperty("fork").GetUInt64(), logs.GetProperty("length").GetUInt64()));
        Assert.Equal(
            (conflict.Held.TreeHash.ToHex(), conflict.Shown.TreeHash.ToHex()),
            (logs.GetProperty("heldTreeHash").GetString(), logs.GetProperty("shownTreeHash").GetString()));
        var shown = await InProcess.RunAsync("book", "audit", key.ToId(), "--data", folder.Path);
        Assert.Contains(shown.Output, line => line.Contains("in conflict", StringComparison.Ordinal));
        Assert.Contains(shown.Output, line => line.Contains(conflict.Shown.TreeHash.ToHex(), StringComparison.Ordinal));
        Assert.Contains("growr book recover", (await InProcess.RunAsync("book", "rebuild", key.ToId(), "--data", folder.Path)).Error(UserError.Failure), StringComparison.Ordinal);

        await using var node = GrowrProcess.Start("run", "--data", folder.Path, "--listen", "127.0.0.1:0", "--json");
        var ready = await node.JsonAsync();
        Assert.Equal(3, ready.GetProperty("books").GetArrayLength());
        var outOfService = Assert.Single(ready.GetProperty("outOfService").EnumerateArray());
        Assert.Equal(key.ToId(), outOfService.GetProperty("key").GetString());
        Assert.Contains("growr book recover", outOfService.GetProperty("message").GetString(), StringComparison.Ordinal);
        await node.SignalAsync("TERM");
        Assert.Equal(0, (await node.EndAsync()).ExitCode);
    }

    [Fact, Slow]
    public async Task A_running_node_finds_damage_that_nobody_asks_for_and_the_next_start_knows_it()
    {
        using var folder = told.Copy();
        var key = told.Key("payments", isPublic: false);
        ToldFolder.Change(folder, key, 'B', 1, ToldFolder.Flip);
        await using (var node = GrowrProcess.Start("run", "--data", folder.Path, "--listen", "127.0.0.1:0", "--json", "--verify-rate", "100000"))
        {
            Assert.False((await node.JsonAsync()).TryGetProperty("outOfService", out _));
            await node.SaysAsync($"growr: Core {key} is in quarantine and is neither served nor written: Core {key}: "
                + "block 1 has other bytes than were written.");
            await node.SignalAsync("TERM");
            Assert.Equal(0, (await node.EndAsync()).ExitCode);
        }
        await using var again = GrowrProcess.Start("run", "--data", folder.Path, "--listen", "127.0.0.1:0", "--json");
        Assert.Equal(key.ToId(), Assert.Single((await again.JsonAsync()).GetProperty("outOfService").EnumerateArray()).GetProperty("key").GetString());
        await again.SignalAsync("TERM");
        await again.EndAsync();
    }

    [Fact, Slow]
    public async Task A_folder_that_is_in_use_or_none_and_a_book_that_is_not_there_are_refused()
    {
        using var folder = told.Copy();
        var unknown = await InProcess.RunAsync("book", "audit", "harvests", "--data", folder.Path);
        Assert.Contains("There is no book harvests here", unknown.Error(UserError.Failure), StringComparison.Ordinal);
        var elsewhere = Path.Combine(folder.Path, "nothing");
        Assert.Contains("There are no books in", (await InProcess.RunAsync("book", "audit", "--data", elsewhere)).Error(UserError.Failure), StringComparison.Ordinal);
        Assert.False(Directory.Exists(elsewhere));
        await using var node = GrowrProcess.Start("run", "--data", folder.Path, "--listen", "127.0.0.1:0", "--json");
        await node.JsonAsync();
        var refused = await GrowrProcess.RunAsync("book", "audit", "--data", folder.Path);
        Assert.Contains("Another growr process is using", refused.Error(UserError.Failure), StringComparison.Ordinal);
        await node.SignalAsync("TERM");
        await node.EndAsync();
    }

    private static Task<GrowrResult> AuditAsync(TestFolder folder) => InProcess.RunAsync("book", "audit", "--data", folder.Path, "--json");

    private static async Task<JsonElement> AuditAsync(TestFolder folder, int damaged)
    {
        var result = await AuditAsync(folder);
        Assert.Equal(UserError.Failure, result.ExitCode);
        Assert.StartsWith($"growr: {damaged} of 8 books", Assert.Single(result.Errors), StringComparison.Ordinal);
        var audit = JsonDocument.Parse(Assert.Single(result.Output)).RootElement;
        Assert.Equal(damaged, audit.GetProperty("books").EnumerateArray().Count(book => !book.GetProperty("intact").GetBoolean()));
        return audit;
    }

    private static JsonElement Book(JsonElement audit, string key) =>
        audit.GetProperty("books").EnumerateArray().Single(book => book.GetProperty("key").GetString() == key);

    private static List<string> Faults(JsonElement audit, string key) =>
        [.. Book(audit, key).GetProperty("findings").EnumerateArray().Select(finding => finding.GetProperty("fault").GetString()!)];

    private static ulong? Number(JsonElement finding, string name) => finding.TryGetProperty(name, out var number) ? number.GetUInt64() : null;
}
