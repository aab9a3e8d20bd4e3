using System.Diagnostics;
using Growr.Actors.Common;
using Growr.Features.Backups.Archives;
using Growr.Host.Run;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Npgsql;

namespace Growr.Host.Tests.Backup;

/// <summary>The same with events and accounts in a PostgreSQL.</summary>
[Requires(Need.PostgreSql)]
public sealed class PostgresBackupTests(PostgresServer server) : IDisposable
{
    private const string Passphrase = "four random words here";
    private readonly TestFolder _place = new();

    [Fact]
    public async Task A_node_comes_back_into_an_empty_database_with_the_same_tables_and_books()
    {
        var (from, to) = (await server.NewDatabaseAsync(), await server.NewDatabaseAsync());
        await using (var growr = GrowrProcess.StartWith(DatabaseOption.Variable, from, "demo", "--data", In("data")))
            Assert.Equal(0, (await growr.EndAsync()).ExitCode);
        var before = await AuditedBooks.ReadAsync(In("data"));
        (await BackupAsync()).Fails("are in a PostgreSQL");
        (await BackupAsync("--database", to)).Fails("does not contain the data of a node");
        Assert.Equal(0, (await BackupAsync("--database", from)).ExitCode);
        (await RestoreAsync("--database", from)).Fails("is not empty: it has a table");
        Assert.False(Path.Exists(In("restored")));
        (await RestoreAsync("--database", to, "--keys", KeysThatCannotBeWritten())).Fails("Nothing was restored");
        Assert.False(Path.Exists(In("restored")));

        Assert.Equal(0, (await RestoreAsync("--database", to)).ExitCode);
        var copy = (await DumpedAsync(to)).ToLookup(line => line.Contains("'held:", StringComparison.Ordinal));
        // Investments on other nodes are searched for, because the node may have joined a network after its backup.
        var search = Assert.Single(copy[false], line => line.Contains("INTO public.remote_searches"));
        // It may also have connected a wallet.
        var marks = copy[false].Where(line => line.Contains("'restored:wallets'", StringComparison.Ordinal)).ToList();
        Assert.NotEmpty(marks);
        // Its admins get a checklist.
        marks.AddRange(copy[false].Where(line => line.Contains("'checklist:", StringComparison.Ordinal)));
        // No access token works after a restore.
        using var original = new NpgsqlConnection(from);
        original.Open();
        original.Run("""UPDATE refresh_tokens SET "AccessHash" = NULL WHERE NOT "IsUsed" """);
        // The events of the last hour's commands may be missing, so their repeats run again.
        original.Run("""
            DELETE FROM command_receipts WHERE "UsesId" AND "At" > (SELECT max("At") FROM command_receipts) - 3600000
            """);
        // The node makes these again.
        original.Run("DROP TABLE IF EXISTS open_steps, growr_receipt; DROP INDEX journal_organization");
        original.Run("UPDATE growr_node SET holder = NULL");
        var (was, now) = (await DumpedAsync(from), copy[false].Where(line => line != search && !marks.Contains(line)));
        Assert.True(was.SequenceEqual(now), string.Join('\n', [.. was.Except(now), "became", .. now.Except(was)]));
        // The restore holds the payouts of the demo's organization.
        Assert.Contains(copy[true], line => line.Contains("'held:MPESA'", StringComparison.Ordinal));
        await AuditedBooks.WriteAsync(In("restored"), before, to);
        Assert.Equal(before, await AuditedBooks.ReadAsync(In("restored")));
    }

    [Fact]
    public async Task A_node_starts_while_a_backup_reads_its_database()
    {
        var database = await server.NewDatabaseAsync();
        await StartAsync();
        await using var backup = await PostgresServer.ReadAllTablesAsync(database);
        await StartAsync();

        async Task StartAsync()
        {
            var settings = new NodeSettings { DataFolder = In("data"), Database = database };
            await using var node = await OwnNode.StartAsync(settings);
            using var accounts = await TestStore.OpenAsync("", database, node.DatabaseHolder);
        }
    }

    [Fact]
    public async Task Checkpoints_in_the_backup_of_an_older_release_are_not_restored()
    {
        var (database, folder) = (await server.NewDatabaseAsync(), Directory.CreateDirectory(In("tables")).FullName);
        _place.Write("tables/1-tables.sql", "CREATE TABLE checkpoint_loans (id text); CREATE TABLE kept (id text);");
        _place.Write("tables/2-indexes.sql", "CREATE INDEX ON checkpoint_loans (id);");
        using var connection = new NpgsqlConnection(database);
        connection.Open();
        FirstFormat.Load(connection, folder);
        Assert.Equal((true, false), (connection.Has("kept"), connection.Has("checkpoint_loans")));
    }

    public void Dispose() => _place.Dispose();

    private string In(string name) => Path.Combine(_place.Path, name);

    private Task<GrowrResult> BackupAsync(params string[] database) =>
        RunAsync(["backup", "--data", In("data"), "--to", In("coop"), .. database]);

    private Task<GrowrResult> RestoreAsync(params string[] database) =>
        RunAsync(["restore", In("coop"), "--data", In("restored"), .. database]);

    private Task<GrowrResult> RunAsync(string[] arguments) =>
        InProcess.RunAsync([.. arguments, "--passphrase-file", _place.Write("passphrase", Passphrase)]);

    /// <summary>One of them has the name of a file that is in the backup, too.</summary>
    private string KeysThatCannotBeWritten()
    {
        var note = BackupFile.Verify(BackupSource.ByHand(In("coop"), () => Passphrase), Progress.None);
        var keys = KeysFile.Open(In("coop.keys"), Passphrase);
        keys.Files["organizations.json"] = [1];
        KeysFile.Write(In("odd.keys"), note, keys, Passphrase);
        return In("odd.keys");
    }

    /// <summary>What PostgreSQL's own program finds: tables, keys, indexes, numbers and rows.</summary>
    private static async Task<string[]> DumpedAsync(string database)
    {
        var at = new NpgsqlConnectionStringBuilder(database);
        string[] arguments =
            ["-h", at.Host!, "-p", $"{at.Port}", "-U", at.Username!, "--inserts", "-T", "checkpoint_*", at.Database!];
        var program = new ProcessStartInfo(Path.Combine(PostgresServer.Programs, "pg_dump"), arguments);
        program.RedirectStandardOutput = true;
        using var dump = Process.Start(program)!;
        var lines = (await dump.StandardOutput.ReadToEndAsync()).Split('\n');
        await dump.WaitForExitAsync();
        Assert.Equal(0, dump.ExitCode);
        // Without comments, and the random word of newer releases.
        return [.. lines.Where(line => line is not ("" or ['-', '-', ..] or ['\\', ..]))
            .Order(StringComparer.Ordinal)];
    }
}
