using System.Data.Common;
using Growr.Actors.Common;
using Growr.Features.Core.Store;
using Growr.Host.Run;
using Growr.Host.Tests.Support;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;

namespace Growr.Host.Tests.Node.Databases;

/// <summary>SQLite reports the setting fullfsync on every system, although only macOS needs it.</summary>
public sealed class FullSyncTests : IDisposable
{
    private readonly TestFolder _folder = new();

    private string FilePath => Path.Combine(_folder.Path, "test.db");

    public void Dispose() => _folder.Dispose();

    [Theory, InlineData(Pooling.Driver), InlineData(Pooling.None), InlineData(Pooling.Own)]
    public async Task Every_connection_to_a_file_flushes_the_cache_of_the_drive(Pooling pooling)
    {
        using var file = new SqliteDatabase(FilePath, new() { Pooling = pooling });
        await using var opened = await file.OpenAsync();
        await using var writer = file.OpenForWriting();
        Assert.True(SyncsFully(opened));
        Assert.True(SyncsFully(writer));
        Assert.True(file.Use(SyncsFully));
    }

    [Fact]
    public async Task Migrations_flush_the_cache_of_the_drive()
    {
        var commits = new CommitRecorder();
        var file = SqliteDatabase.Create(FilePath, new() { Pooling = Pooling.Own });
        var options = AccountsDb.Sqlite(Composition.Features, file.ConnectionString);
        var recorded = new DbContextOptionsBuilder<AccountsDb>(options).AddInterceptors(commits);
        using var store = new AccountsStore(file, recorded.Options);
        await store.MigrateAsync();
        Assert.True(Assert.Single(commits.FullSyncSettings));
    }

    private static bool SyncsFully(DbConnection connection) => connection.Scalar("PRAGMA fullfsync") is 1L;

    private sealed class CommitRecorder : DbTransactionInterceptor
    {
        public HashSet<bool> FullSyncSettings { get; } = [];

        public override Task TransactionCommittedAsync(
            DbTransaction transaction, TransactionEndEventData eventData, CancellationToken cancellationToken = default)
        {
            FullSyncSettings.Add(SyncsFully(eventData.Context!.Database.GetDbConnection()));
            return Task.CompletedTask;
        }
    }
}
