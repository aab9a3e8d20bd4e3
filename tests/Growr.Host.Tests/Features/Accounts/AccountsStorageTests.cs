using System.Data.Common;
using Growr.Actors.Common;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Host.Tests.Backup.Moving;
using Growr.Host.Tests.Support;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;

namespace Growr.Host.Tests.Features.Accounts;

/// <summary>Units of work when others write too, and when the database is full or away.</summary>
public sealed class AccountsStorageTests(PostgresServer server)
{
    [Theory, Requires(Need.PostgreSql)]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Many_who_change_one_row_at_once_all_succeed(bool isServer)
    {
        using var folder = new TestFolder();
        using var store = await TestStore.OpenAsync(folder.Path, isServer ? await server.NewDatabaseAsync() : null);
        await Task.WhenAll(Enumerable.Range(0, 48).Select(_ => Task.Run(() => AddAsync(store))));
        Assert.Equal(48, await store.DoAsync(async db => (await db.Locks.SingleAsync()).Tries));
    }

    [Fact]
    public async Task A_full_disk_is_reported_as_a_fault_of_storage_and_what_is_stored_stays()
    {
        using var folder = new TestFolder();
        (await TestStore.OpenAsync(folder.Path)).Dispose();
        var disk = new Disk();
        using var store = TestStore.OfFile(folder.Path, disk);
        await AddAsync(store);
        disk.IsFull = true;
        var full = await Assert.ThrowsAsync<StorageException>(() =>
            store.DoAsync(db =>
            {
                db.Locks.AddRange(Enumerable.Range(0, 2000).Select(number => new LockRow { Door = $"{number:D200}" }));
                return Task.FromResult(true);
            })
        );
        Assert.Equal(
            SQLitePCL.raw.SQLITE_FULL,
            Assert.IsType<SqliteException>(full.GetBaseException()).SqliteErrorCode
        );
        disk.IsFull = false;
        await AddAsync(store);
        Assert.Equal(2, await store.DoAsync(async db => (await db.Locks.SingleAsync()).Tries));
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task A_unit_waits_for_a_server_that_is_restarted()
    {
        await using var own = new PostgresServer();
        using var store = await TestStore.OpenAsync("", await own.NewDatabaseAsync());
        await AddAsync(store);
        await own.StopAsync();
        var waiting = Enumerable.Range(0, 8).Select(_ => AddAsync(store)).ToList();
        await own.ContinueAsync();
        await Task.WhenAll(waiting);
        Assert.Equal(9, await store.DoAsync(async db => (await db.Locks.SingleAsync()).Tries));
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task A_server_that_stays_away_is_reported_as_a_fault_of_storage()
    {
        await using var own = new PostgresServer();
        using var store = await TestStore.OpenAsync("", await own.NewDatabaseAsync());
        await own.StopAsync();
        await Assert.ThrowsAsync<StorageException>(() => AddAsync(store));
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task Commits_that_follow_each_other_use_their_receipts_again()
    {
        await using var host = new TestHost(await server.NewDatabaseAsync());
        var store = (await host.StartAsync()).Get<AccountsStore>();
        for (var commit = 0; commit < 40; commit++) await AddAsync(store);
        var lanes = store.Read(connection => connection.Scalar($"SELECT count(*) FROM {Receipts.Table}"));
        // The jobs of the start commit beside them.
        Assert.InRange((long)lanes!, 1, 20);
    }

    private static Task<int> AddAsync(AccountsStore store) =>
        store.DoAsync(async db =>
        {
            var row = await db.Locks.FindAsync("door");
            if (row is null)
                db.Locks.Add(row = new LockRow { Door = "door" });
            row.Version++;
            return ++row.Tries;
        });

    /// <summary>Gives the file no more pages than it has.</summary>
    private sealed class Disk : DbConnectionInterceptor
    {
        public bool IsFull { get; set; }

        public override Task ConnectionOpenedAsync(
            DbConnection connection,
            ConnectionEndEventData eventData,
            CancellationToken cancellationToken = default
        )
        {
            using var limit = connection.CreateCommand();
            limit.CommandText = $"PRAGMA max_page_count = {(IsFull ? 1 : 1_000_000)}";
            limit.ExecuteNonQuery();
            return Task.CompletedTask;
        }
    }
}
