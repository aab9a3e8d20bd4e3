using System.Data.Common;
using Growr.Actors.Common;
using Growr.Host.Tests.Support;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Tests.Node.Databases;

/// <summary>What the options of a <see cref="Database"/> do in SQLite and in PostgreSQL.</summary>
public sealed class DialectTests(PostgresServer server) : IDisposable
{
    private readonly TestFolder _folder = new();

    private string FilePath => Path.Combine(_folder.Path, "test.db");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_file_syncs_each_commit_although_another_of_its_users_does_not()
    {
        using var durable = SqliteDatabase.Create(FilePath);
        using var relaxed = durable.With(new() { IsDurable = false });
        Assert.Equal(1L, InChange(relaxed, "PRAGMA synchronous"));
        Assert.Equal(2L, InChange(durable, "PRAGMA synchronous"));
    }

    [Theory, InlineData(true), InlineData(false)]
    public void Only_secure_deletion_removes_a_row_from_the_bytes_of_the_file(bool isSecure)
    {
        using var file = new SqliteDatabase(FilePath, DatabaseOptions.Unpooled with { DeletesSecurely = isSecure });
        InChange(file, "CREATE TABLE people AS SELECT 'Achieng Odhiambo' AS name");
        InChange(file, "DELETE FROM people");
        Assert.Equal(!isSecure, File.ReadAllText(FilePath).Contains("Odhiambo", StringComparison.Ordinal));
    }

    [Fact]
    public void A_damaged_file_is_replaced_only_where_that_is_allowed()
    {
        var damage = new string('x', 8192);
        File.WriteAllText(FilePath, damage);
        using var precious = new SqliteDatabase(FilePath, new() { IsDurable = false });
        Assert.Throws<StorageException>(() => precious.Has("loans"));
        Assert.Equal(damage, File.ReadAllText(FilePath));
        using var cache = precious.With(precious.Options with { ReplacesDamagedFile = true });
        Assert.Equal((false, 1), (cache.Has("loans"), cache.Generation));
    }

    [Fact]
    public void A_connection_to_a_replaced_file_does_not_return_to_the_pool()
    {
        using var file = new SqliteDatabase(FilePath, new() { Pooling = Pooling.Own, ReplacesDamagedFile = true });
        InChange(file, "CREATE TABLE loans (id text)");
        file.Use(_ => Assert.Throws<StorageException>(
            () => file.Change(_ => throw new SqliteException("", SQLitePCL.raw.SQLITE_CORRUPT))));
        Assert.False(file.Has("loans"));
    }

    [Theory, Requires(Need.PostgreSql)]
    [InlineData("local", true, "on"), InlineData("remote_write", true, "on")]
    [InlineData("off", true, "on"), InlineData("remote_apply", true, "remote_apply"), InlineData("on", false, "off")]
    public async Task A_server_commits_as_durably_as_asked(string tuned, bool isDurable, string expected)
    {
        using var database = new PostgresDatabase(await TunedAsync(tuned), new() { IsDurable = isDurable });
        Assert.Equal(expected, InChange(database, Durability));
        Assert.Equal([expected], await database.ReadAsync(new(Durability), row => row.GetString(0)));
    }

    [Theory, Requires(Need.PostgreSql), InlineData(null), InlineData("first")]
    public async Task Accounts_are_durable_on_a_server_that_is_tuned_for_speed(string? holder)
    {
        using var store = await TestStore.OpenAsync("", await TunedAsync("off"), holder);
        await store.DoAsync(db => db.Database.ExecuteSqlRawAsync("CREATE TABLE growr_node AS SELECT 'first' holder"));
        List<string> seen = [];
        await store.ChangeAsync(async db => seen = await db.Database.SqlQueryRaw<string>(Durability).ToListAsync());
        Assert.Equal(["on"], seen);
    }

    [Theory, Requires(Need.PostgreSql)]
    [InlineData(Pooling.Driver, true), InlineData(Pooling.Own, true), InlineData(Pooling.None, false)]
    public async Task Only_an_unpooled_session_ends_after_its_use(Pooling pooling, bool isReused)
    {
        using var database = new PostgresDatabase(await server.NewDatabaseAsync(), new() { Pooling = pooling });
        Assert.Equal(isReused, database.Use(SessionOf) == database.Use(SessionOf));
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task A_kept_connection_that_was_cut_is_replaced()
    {
        using var database = new PostgresDatabase(await server.NewDatabaseAsync(), new() { Pooling = Pooling.Own });
        var first = database.UseNow(SessionOf);
        Cut(database, first);
        Assert.NotEqual(first, database.UseNow(SessionOf));
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task A_change_that_is_cut_before_its_commit_is_repeated_and_stored_once()
    {
        using var database = new PostgresDatabase(await server.NewDatabaseAsync());
        InChange(database, "CREATE TABLE tries (number integer)");
        var tries = 0;
        database.Change(connection =>
        {
            connection.Run("INSERT INTO tries VALUES (@p1)", ++tries);
            if (tries == 1) Cut(database, SessionOf(connection));
            connection.Run("SELECT 1");
        });
        Assert.Equal([2], database.Use(connection => connection.Rows("TABLE tries", row => row.GetInt32(0))));
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task A_change_whose_commit_gets_no_answer_is_not_repeated()
    {
        using var database = new PostgresDatabase(await server.NewDatabaseAsync());
        var tries = 0;
        Assert.Throws<StorageException>(() => database.Change(connection =>
        {
            if (++tries == 1) Cut(database, SessionOf(connection));
        }));
        Assert.Equal(1, tries);
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task Each_kind_of_lock_keeps_an_older_release_waiting()
    {
        using var database = new PostgresDatabase(await server.NewDatabaseAsync());
        Assert.False(database.Change(Locks.Keys, _ => IsFree("7404, 2")));
        Assert.False(database.Change(new(Locks.Closed, "coop"), _ => IsFree("7408, hashtext('coop')")));
        await using (await database.HoldAsync(Locks.Tables)) Assert.False(IsFree("7404, 4"));
        await using (await database.HoldBrieflyAsync(Locks.FundingAddresses)) Assert.False(IsFree("7404, 10"));
        Assert.True(IsFree("7404, 2"));

        bool IsFree(string number) => (bool)InChange(database, $"SELECT pg_try_advisory_xact_lock({number})")!;
    }

    [Fact]
    public void Locks_keep_the_numbers_that_released_programs_use() => Assert.Superset(
        new HashSet<string>
        {
            "Claim 444301539186", "Homes 7402", "Joining 7403", "MemberNames 7405", "Closed 7408", "Lists 7420",
            "People 7421", "Release 7404, 0", "Organizations 7404, 1", "Keys 7404, 2", "Sealing 7404, 3",
            "Tables 7404, 4", "Deletions 7404, 8", "Members 7404, 9", "FundingAddresses 7404, 10",
        },
        typeof(Locks).GetFields().Select(one => $"{one.Name} {one.GetValue(null)}").ToHashSet());

    private async Task<string> TunedAsync(string commits) =>
        $"{await server.NewDatabaseAsync()};Options=-c synchronous_commit={commits}";

    private static object? InChange(Database database, string statement) =>
        database.Change(null, connection => connection.Scalar(statement));

    private static int SessionOf(DbConnection connection) => (int)connection.Scalar("SELECT pg_backend_pid()")!;

    private static void Cut(Database database, int session)
    {
        using var other = database.Open();
        other.Run("SELECT pg_terminate_backend(@p1, 60000)", session);
    }

    private const string Durability = "SELECT current_setting('synchronous_commit') AS \"Value\"";
}
