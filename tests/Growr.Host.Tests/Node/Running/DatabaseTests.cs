using Growr.Actors.Common;
using Growr.Actors.Identity.Record;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Host.Run;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Growr.Host.Tests.Node.Running;

public sealed class DatabaseTests(PostgresServer server, ToldFolder told)
{
    [Fact, Requires(Need.PostgreSql)]
    public async Task The_lending_story_is_told_from_a_PostgreSQL_as_from_a_file()
    {
        using var folder = new TestFolder();
        var database = await server.NewDatabaseAsync();
        await using (var growr = GrowrProcess.StartWith(DatabaseOption.Variable, database, "demo", "--data", Path.Combine(folder.Path, "one"), "--json"))
        {
            Assert.Equal(Figures(told.Report), Figures((await growr.EndAsync()).Json));
        }
        Assert.False(File.Exists(Path.Combine(folder.Path, "one", "journal.db")));
        await using var again = GrowrProcess.Start("run", "--data", Path.Combine(folder.Path, "one"), "--listen", "127.0.0.1:0", "--json", "--database", database);
        Assert.NotEmpty((await again.JsonAsync()).GetProperty("books").EnumerateArray());
        await again.SignalAsync("TERM");
        Assert.Equal(0, (await again.EndAsync()).ExitCode);
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task A_database_serves_one_process_of_one_node()
    {
        using var folder = new TestFolder();
        var database = await server.NewDatabaseAsync();
        await using (await StartAsync("mine", database))
        {
            var copied = Directory.CreateDirectory(Path.Combine(folder.Path, "copy")).FullName;
            File.Copy(Path.Combine(folder.Path, "mine", "primary.key"), Path.Combine(copied, "primary.key"));
            Assert.Contains("used by another process", (await Assert.ThrowsAsync<UserError>(() => StartAsync("copy", database))).Message, StringComparison.Ordinal);
        }
        Assert.Contains("another key", (await Assert.ThrowsAsync<UserError>(() => StartAsync("other", database))).Message, StringComparison.Ordinal);
        Assert.Contains("are in a PostgreSQL", (await Assert.ThrowsAsync<UserError>(() => StartAsync("mine", null))).Message, StringComparison.Ordinal);
        await using (await StartAsync("file", null)) { }
        Assert.Contains("journal.db", (await Assert.ThrowsAsync<UserError>(() => StartAsync("file", database))).Message, StringComparison.Ordinal);
        await using (await StartAsync("mine", database)) { }

        Task<GrowrNode> StartAsync(string name, string? at) => OwnNode.StartAsync(new NodeSettings { DataFolder = Path.Combine(folder.Path, name), Database = at });
    }

    [Theory, Requires(Need.PostgreSql)]
    [InlineData("transaction")]
    [InlineData("statement")]
    public async Task A_pool_that_mixes_sessions_is_refused_with_what_to_do(string mode)
    {
        using var folder = new TestFolder();
        await using var pool = await PgBouncer.StartAsync(await server.NewDatabaseAsync(), mode);
        var refused = await Assert.ThrowsAsync<UserError>(() => OwnNode.StartAsync(new NodeSettings { DataFolder = folder.Path, Database = pool.Database }));
        Assert.Contains("set pool_mode = session", refused.Message, StringComparison.Ordinal);
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task A_node_works_through_a_pool_that_keeps_sessions()
    {
        using var folder = new TestFolder();
        await using var pool = await PgBouncer.StartAsync(await server.NewDatabaseAsync(), "session");
        await using var node = await OwnNode.StartAsync(new NodeSettings { DataFolder = folder.Path, Database = pool.Database });
        Assert.NotNull(await BeginAsync(node, "amina"));
        Assert.Contains("used by another process", (await Assert.ThrowsAsync<UserError>(async () => DatabaseClaim.Take(pool.Database, "key"))).Message, StringComparison.Ordinal);
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task A_node_keeps_its_database_when_the_server_is_restarted()
    {
        using var folder = new TestFolder();
        await using var own = new PostgresServer();
        var database = await own.NewDatabaseAsync();
        await using var node = await OwnNode.StartAsync(new NodeSettings { DataFolder = folder.Path, Database = database });
        Assert.NotNull(await BeginAsync(node, "amina"));
        await own.StopAsync();
        await own.ContinueAsync();
        var key = node.Keys.Writer("identity").KeyPair.PublicKey.ToHex();
        // Whoever comes first has it: never both.
        try
        {
            using var other = DatabaseClaim.Take(database, key);
            await node.DatabaseLost.WaitAsync(TimeSpan.FromSeconds(60));
            Assert.Equal(Codes.Timeout, Assert.IsType<Replies.Refused>(await node.Entities.Send(Day(node))).Refusal.Code);
        }
        catch (UserError busy)
        {
            Assert.Contains("used by another process", busy.Message, StringComparison.Ordinal);
            Assert.IsNotType<Replies.Refused>(await node.Entities.Send(Day(node)));
        }
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task Who_lost_the_database_writes_nothing_more()
    {
        var database = await server.NewDatabaseAsync();
        using var mine = DatabaseClaim.Take(database, "key");
        using var store = await TestStore.OpenAsync("", database, mine.Holder);
        await store.DoAsync(Lock);
        await using (var connection = new NpgsqlConnection($"{database};Pooling=False"))
        {
            // As another process does that came while the server had forgotten the lock.
            await connection.OpenAsync(TestContext.Current.CancellationToken);
            await using var taken = new NpgsqlCommand("UPDATE growr_node SET holder = 'another'", connection);
            await taken.ExecuteNonQueryAsync(TestContext.Current.CancellationToken);
        }
        await Assert.ThrowsAsync<StorageException>(() => store.DoAsync(Lock));

        static Task<bool> Lock(AccountsDb db)
        {
            db.Locks.Add(new LockRow { Door = Ids.NewRandom() });
            return Task.FromResult(true);
        }
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task A_node_writes_on_when_its_connections_were_cut()
    {
        using var folder = new TestFolder();
        var database = await server.NewDatabaseAsync();
        await using var node = await OwnNode.StartAsync(new NodeSettings { DataFolder = folder.Path, Database = database });
        Assert.NotNull(await BeginAsync("amina"));
        await using (var connection = new NpgsqlConnection($"{database};Pooling=False"))
        {
            await connection.OpenAsync(TestContext.Current.CancellationToken);
            // All but the one by which the node holds the database.
            await using var cut = new NpgsqlCommand("""
                SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity
                WHERE datname = current_database() AND pid <> pg_backend_pid() AND pid NOT IN (SELECT pid FROM pg_locks WHERE locktype = 'advisory')
                """, connection);
            Assert.InRange((long)(await cut.ExecuteScalarAsync(TestContext.Current.CancellationToken))!, 1, 100);
        }
        Assert.NotNull(await BeginAsync("juma"));

        Task<CreditRecordView> BeginAsync(string person) =>
            node.Wallets.EnsureAsync(WalletGateway.IdOf(new TenantId("coop"), new ActorId(person)), new CommandId(person), new ActorId(person));
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task What_is_acknowledged_is_stored_although_the_server_answers_others_before()
    {
        using var folder = new TestFolder();
        var database = await server.NewDatabaseAsync();
        await using var connection = new NpgsqlConnection($"{database};Pooling=False");
        await connection.OpenAsync(TestContext.Current.CancellationToken);
        await using (var tuned = new NpgsqlCommand($"""ALTER DATABASE "{connection.Database}" SET synchronous_commit = off""", connection)) await tuned.ExecuteNonQueryAsync(TestContext.Current.CancellationToken);
        await using var writer = new PostgresDatabase(database).OpenForWriting();
        await using var asked = writer.CreateCommand();
        asked.CommandText = "SHOW synchronous_commit";
        Assert.Equal("on", await asked.ExecuteScalarAsync(TestContext.Current.CancellationToken));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(0)]
    public async Task A_journal_that_is_older_than_the_books_is_refused(int openedAtStartMax)
    {
        using var folder = told.Copy();
        await using (var journal = new SqliteConnection($"Data Source={Path.Combine(folder.Path, "journal.db")};Pooling=False"))
        {
            await journal.OpenAsync(TestContext.Current.CancellationToken);
            await using var half = new SqliteCommand("DELETE FROM journal WHERE ordering > (SELECT MAX(ordering) / 2 FROM journal)", journal);
            Assert.InRange(await half.ExecuteNonQueryAsync(TestContext.Current.CancellationToken), 1, int.MaxValue);
        }
        var settings = new NodeSettings { DataFolder = folder.Path, OpenedAtStartMax = openedAtStartMax };
        var refused = await Assert.ThrowsAsync<UserError>(() => OwnNode.StartAsync(settings));
        Assert.Contains("It is an old copy", refused.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Host=127.0.0.1;Database=growr;Password=secret", "must not contain a password")]
    [InlineData("Host=db.example.org;Database=growr", "SSL Mode=VerifyFull")]
    [InlineData("Host=db.example.org;Database=growr;SSL Mode=Require", "SSL Mode=VerifyFull")]
    [InlineData("Host=127.0.0.1", "not a connection string")]
    [InlineData("Server of secrets", "not a connection string")]
    [InlineData("Host=127.0.0.1;Database=growr;Port=secret", "not a connection string")]
    public void What_is_no_database_to_trust_is_refused_without_repeating_secrets(string text, string message)
    {
        var refused = Assert.Throws<UserError>(() => DatabaseOption.Checked(text, mayHoldPassword: false));
        Assert.Contains(message, refused.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_password_may_come_from_the_environment() =>
        Assert.Contains("Password=secret", DatabaseOption.Checked("Host=127.0.0.1;Database=growr;Password=secret", mayHoldPassword: true), StringComparison.Ordinal);

    [Fact]
    public async Task A_database_that_is_not_there_is_told_in_one_line()
    {
        using var folder = new TestFolder();
        var refused = await InProcess.RunAsync("run", "--data", Path.Combine(folder.Path, "data"), "--database", "Host=127.0.0.1;Port=1;Database=growr;Username=growr");
        Assert.Contains("it cannot be reached", refused.Error(UserError.Failure), StringComparison.Ordinal);
    }

    private static BusinessDayCommands.OpenDays Day(GrowrNode node) => new(BusinessDay.IdOf(new TenantId("coop")), new CommandId("open"), ActorId.System, new DateOnly(2026, 1, 12));

    private static Task<CreditRecordView> BeginAsync(GrowrNode node, string person) =>
        node.Wallets.EnsureAsync(WalletGateway.IdOf(new TenantId("coop"), new ActorId(person)), new CommandId(person), new ActorId(person));

    /// <summary>What does not depend on which keys the loans got.</summary>
    private static string[] Figures(System.Text.Json.JsonElement report)
    {
        string[] fields = ["status", "contractAmount", "commitmentAmount", "repaidAmount", "outstandingAmount"];
        var loans = report.GetProperty("loans").EnumerateArray().Select(loan => string.Join(' ', fields.Select(field => loan.GetProperty(field).ToString()))).Order(StringComparer.Ordinal).ToArray();
        Assert.Equal(7, loans.Length);
        return loans;
    }
}
