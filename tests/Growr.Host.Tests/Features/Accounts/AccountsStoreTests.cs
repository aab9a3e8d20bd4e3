using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Host.Run;
using Growr.Host.Tests.Support;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Tests.Features.Accounts;

public sealed class AccountsStoreTests(PostgresServer server)
{
    [Fact]
    public async Task Migrations_make_exactly_the_tables_of_the_model()
    {
        using var folder = new TestFolder();
        using var store = await TestStore.OpenAsync(folder.Path);
        await using var migrated = store.Db();
        await using var modelled = new AccountsDb(AccountsDb.Sqlite(Composition.Features, $"Data Source={Path.Combine(folder.Path, "model.db")}"));
        await modelled.Database.EnsureCreatedAsync();
        Assert.Equal(await TablesAsync(modelled), await TablesAsync(migrated));
        await modelled.Database.CloseConnectionAsync();
        SqliteConnection.ClearPool((SqliteConnection)modelled.Database.GetDbConnection());
    }

    [Fact]
    public async Task A_second_start_finds_the_tables_as_they_are()
    {
        using var folder = new TestFolder();
        (await TestStore.OpenAsync(folder.Path)).Dispose();
        (await TestStore.OpenAsync(folder.Path)).Dispose();
    }

    [Fact]
    public async Task Work_that_has_begun_is_stored_before_the_file_is_closed()
    {
        using var folder = new TestFolder();
        var store = await TestStore.OpenAsync(folder.Path);
        var work = store.DoAsync(async db =>
        {
            await Wait.UntilAsync(() => store.DoAsync(_ => Task.FromResult(true)).IsFaulted);
            db.AtStoring(() => db.Users.ExecuteDeleteAsync());
            return true;
        });
        store.Dispose();
        Assert.True(await work);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_start_does_not_wait_for_the_lock_of_one_that_was_killed(bool isFirst)
    {
        using var folder = new TestFolder();
        if (!isFirst) (await TestStore.OpenAsync(folder.Path)).Dispose();
        await using (var file = new SqliteConnection($"Data Source={Path.Combine(folder.Path, "accounts.db")};Pooling=False"))
        {
            await file.OpenAsync();
            // As EF Core leaves it.
            await using var locked = new SqliteCommand("""
                CREATE TABLE IF NOT EXISTS "__EFMigrationsLock" ("Id" INTEGER NOT NULL CONSTRAINT "PK___EFMigrationsLock" PRIMARY KEY, "Timestamp" TEXT NOT NULL);
                INSERT INTO "__EFMigrationsLock" VALUES (1, '2026-01-12 09:00:00+00:00')
                """, file);
            await locked.ExecuteNonQueryAsync();
        }
        using var store = await TestStore.OpenAsync(folder.Path).WaitAsync(TimeSpan.FromSeconds(60));
        Assert.Equal(0, await store.DoAsync(db => db.Users.CountAsync()));
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task Migrations_make_exactly_the_tables_of_the_model_in_PostgreSQL()
    {
        var (one, other) = (await server.NewDatabaseAsync(), await server.NewDatabaseAsync());
        using var store = await TestStore.OpenAsync("", one);
        await using var migrated = store.Db();
        await using var modelled = new AccountsDb(AccountsDb.PostgreSql(Composition.Features, other));
        await modelled.Database.EnsureCreatedAsync();
        Assert.Equal(await PostgreSqlTablesAsync(modelled), await PostgreSqlTablesAsync(migrated));
    }

    private static async Task<List<string>> PostgreSqlTablesAsync(AccountsDb db) => await db.Database.SqlQuery<string>($"""
        SELECT table_name || ' ' || column_name || ' ' || data_type || ' ' || is_nullable AS "Value" FROM information_schema.columns WHERE table_schema = 'public' AND table_name <> '__EFMigrationsHistory'
        UNION ALL SELECT indexdef FROM pg_indexes WHERE schemaname = 'public' AND tablename <> '__EFMigrationsHistory'
        ORDER BY 1
        """).ToListAsync();

    private static async Task<string[]> TablesAsync(AccountsDb db)
    {
        var tables = new List<string>();
        foreach (var table in (string[])["users", "sessions", "refresh_tokens", "locks", "dispatches", "recovery_codes", "audit", "social_accounts", "commands", "identities", "subjects",
            "api_keys", "webhooks", "webhook_messages", "help_requests", "join_requests", "sent_messages",
            "followers", "rails", "rail_items", "texts", "delivery_reports", "reversal_requests", "notes",
            "lender_pictures"])
        {
            var columns = await db.Database.SqlQuery<string>($"SELECT name || ' ' || type || ' ' || \"notnull\" || ' ' || pk AS Value FROM pragma_table_info({table})").ToListAsync();
            tables.AddRange(columns.Order(StringComparer.Ordinal).Select(column => $"{table}: {column}"));
            var indexes = await db.Database.SqlQuery<string>($"SELECT name || ' ' || \"unique\" AS Value FROM pragma_index_list({table}) WHERE origin = 'c'").ToListAsync();
            tables.AddRange(indexes.Order(StringComparer.Ordinal).Select(index => $"{table}: {index}"));
        }
        return [.. tables];
    }
}
