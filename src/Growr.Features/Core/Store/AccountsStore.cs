using System.Collections.Concurrent;
using System.Data;
using System.Data.Common;
using System.Security.Cryptography;
using Growr.Node.Hosting;
using Growr.Node.Tenancy;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;

namespace Growr.Features.Core.Store;

/// <summary>
/// The file <c>accounts.db</c> of a data folder, or the tables of a PostgreSQL. Work is done in units that are stored
/// whole or not at all. A file has one writer: units that change something queue for it, because SQLite lets a second
/// writer sleep. A database that is away for a moment is waited for.
/// </summary>
/// <remarks>The busiest statements are plain SQL, since EF Core would take a quarter of a repayment's time.</remarks>
internal sealed class AccountsStore : IDisposable
{
    private readonly Database _database;
    private readonly SealingFence? _fence;
    private readonly DbContextOptions<AccountsDb> _options;
    private readonly PooledDbContextFactory<AccountsDb> _contexts;
    private readonly AccountsWriter _writer;
    private readonly SemaphoreSlim _losers = new(1);
    private readonly ConcurrentDictionary<TaskCompletionSource, bool> _running = new();
    private volatile bool _isDisposed;

    internal AccountsStore(Database database, DbContextOptions<AccountsDb> options, SealingFence? fence = null)
    {
        (_database, _options, _fence) = (database, options, fence);
        _contexts = new PooledDbContextFactory<AccountsDb>(options);
        _writer = new AccountsWriter(Pooled(new AccountsDb(options)), database);
    }

    /// <summary>Whether other processes change the same tables.</summary>
    public bool IsShared => _fence is not null && _database.Holder is null;

    /// <summary>The store in a file or a database; <see cref="MigrateAsync"/> comes before its first use.</summary>
    /// <param name="features">Whose tables it has.</param>
    /// <param name="folder">Where the file is.</param>
    /// <param name="database">Connection string of a PostgreSQL, instead of the file.</param>
    /// <param name="holder">By what the PostgreSQL knows this process: nothing is stored once it knows another one.
    /// Null where nobody else comes, and for members of a cluster.</param>
    /// <param name="fence">For a member of a cluster.</param>
    public static AccountsStore Of(NodeFeatures features,
        string folder, string? database = null, string? holder = null, SealingFence? fence = null)
    {
        if (database is not null)
        {
            var server = new PostgresDatabase(database, new() { Holder = holder });
            return new(server, AccountsDb.PostgreSql(features, server), fence);
        }
        var file = SqliteDatabase.Create(Path.Combine(folder, TenantTables.AccountsFile), OfFile);
        return new(file, AccountsDb.Sqlite(features, file.ConnectionString), fence);
    }

    /// <summary>Makes the tables, or brings them to the form of this version.</summary>
    public async Task MigrateAsync()
    {
        // These statements run once and change the settings of their connection, so they keep away from the pool.
        await using var db = OnServer(new AccountsDb(_options));
        if (!BeginMigration(db)) return;
        await using var turn = _database is PostgresDatabase server ? await server.HoldAsync(Locks.Tables) : null;
        await db.Database.MigrateAsync();
    }

    /// <summary>The same for a command that has a stopped node to itself.</summary>
    public void MigrateAlone()
    {
        using var db = OnServer(new AccountsDb(_options));
        if (BeginMigration(db)) db.Database.Migrate();
    }

    /// <returns>False if the tables are up to date.</returns>
    private bool BeginMigration(AccountsDb db)
    {
        if (_database.IsFile) SqliteDatabase.UseFullSync(db.Database.GetDbConnection());
        if (!db.Database.GetPendingMigrations().Any()) return false;
        // EF Core locks a file by a row in this table, waits for it without a limit, and leaves it behind when the
        // process is killed. The data folder has one process, so a lock that is there now belongs to a dead one.
        if (_database.IsFile) db.Database.ExecuteSqlRaw("DROP TABLE IF EXISTS \"__EFMigrationsLock\"");
        return true;
    }

    /// <summary>
    /// Does one unit of work. When somebody else changed the same rows, or took the same contact, meanwhile, or the
    /// database was away, it is done again on what is there then: it must not do anything outside, nor begin another
    /// unit.
    /// </summary>
    /// <exception cref="StorageException">The database cannot be read or written. Whether the unit was stored is found
    /// out by the same command, sent again.</exception>
    /// <exception cref="DbUpdateException">Others changed the same rows time and again.</exception>
    public Task<T> DoAsync<T>(Func<AccountsDb, Task<T>> work) => RunAsync(hasLost => TryAsync(work, hasLost));

    /// <summary>Reads rows by a prepared statement, as a unit of work of its own.</summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    public Task<List<T>> ReadAsync<T>(Sql query, Func<IDataRecord, T> read) =>
        RunAsync(_ => _database.ReadAsync(query, read));

    /// <summary>The same for a query that ends with a column, in which some values are looked for.</summary>
    /// <inheritdoc cref="ReadAsync"/>
    public async Task<HashSet<string>> AmongAsync(string query, IEnumerable<string> values)
    {
        var found = new HashSet<string>();
        foreach (var some in values.Chunk(ValuesAtOnce))
        {
            var places = string.Join(", ", some.Select((_, index) => $"@p{index + 1}"));
            found.UnionWith(await ReadAsync(new($"{query} IN ({places})", [.. some]), row => row.GetString(0)));
        }
        return found;
    }

    /// <summary>Reads on the caller's thread, for what is read once and then kept in memory.</summary>
    public T Read<T>(Func<DbConnection, T> read) => _database.Use(read);

    /// <summary>
    /// Stores prepared statements, all or none, in one commit with those of other callers. After a lost connection
    /// they are sent again, so running them twice must do no harm. They must not write what a data key has encrypted,
    /// since <see cref="SealingFence"/> would not see it.
    /// </summary>
    /// <exception cref="StorageException">Nobody knows whether they are stored.</exception>
    /// <exception cref="DbUpdateException">The database refuses a row, and has stored nothing.</exception>
    public async Task WriteAsync(params IReadOnlyList<Sql> statements)
    {
        if (statements.Count > 0 && await RunAsync(_ => ConflictOfAsync(statements)) is { } conflict)
            throw new DbUpdateException("The database has refused a row.", conflict);
    }

    // The same statements would meet the same conflict again, unless it was a deadlock.
    private async Task<Exception?> ConflictOfAsync(IReadOnlyList<Sql> statements)
    {
        try { await _writer.StoreAsync(statements); }
        catch (DbException fault) when (StorageFaults.Of(fault) == StorageFault.Conflict && !fault.IsTransient)
        {
            return fault;
        }
        return null;
    }

    /// <param name="work">One try; it is told whether an earlier one met a conflict.</param>
    private async Task<T> RunAsync<T>(Func<bool, Task<T>> work)
    {
        var ended = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _running[ended] = true;
        try
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            return await DoAgainAsync(work);
        }
        finally
        {
            _running.Remove(ended, out _);
            ended.SetResult();
        }
    }

    /// <summary>Changes or deletes rows without reading them.</summary>
    /// <inheritdoc cref="DoAsync"/>
    public Task ChangeAsync(Func<AccountsDb, Task> statement) => DoAsync(db =>
    {
        db.AtStoring(() => statement(db));
        return Task.FromResult(true);
    });

    /// <inheritdoc cref="Database.DropCache"/>
    public void DropCache() => _database.DropCache();

    /// <summary>Returns when all work has ended that runs now. Not to be awaited by such work.</summary>
    public Task SettleAsync() => Task.WhenAll(_running.Keys.Select(ended => ended.Task));

    /// <summary>When it returns, nothing is stored any more that an older data key has sealed.</summary>
    public async Task SealFromAsync(TenantId tenant, string key)
    {
        await SettleAsync();
        if (_fence is not null) await ChangeAsync(db => SealingFence.RaiseAsync(db, tenant, key));
    }

    private Task<T> DoAgainAsync<T>(Func<bool, Task<T>> work)
    {
        var (conflicts, isReadAgain) = (0, false);
        return Database.RetryAsync(async () =>
        {
            while (true)
                try { return await work(conflicts > 0); }
                catch (Exception fault) when (IsConflict(fault) && conflicts + 1 < TriesMax) { conflicts++; }
                // Another member has sealed it with a new key since it was read, and destroyed the old one.
                catch (CryptographicException) when (_fence is not null && !isReadAgain) { isReadAgain = true; }
        });
    }

    private static bool IsConflict(Exception fault) =>
        fault is DbUpdateConcurrencyException || StorageFaults.Of(fault) == StorageFault.Conflict;

    /// <param name="work">The unit.</param>
    /// <param name="hasLost">Whether others changed the same rows first. Then it takes its turn before it reads, so
    /// that those who lost do not lose to one another again.</param>
    private async Task<T> TryAsync<T>(Func<AccountsDb, Task<T>> work, bool hasLost)
    {
        await using var db = Db();
        if (hasLost && _database.IsFile)
        {
            var redone = default(T)!;
            await _writer.DoAloneAsync(db, async () => redone = await work(db));
            return redone;
        }
        if (hasLost) await _losers.WaitAsync();
        try
        {
            var outcome = await work(db);
            if (db.HasChanges)
                await (_database.IsFile ? _writer.StoreAsync(db) : db.StoreAsync(_database, _fence));
            return outcome;
        }
        finally
        {
            if (hasLost) _losers.Release();
        }
    }

    /// <summary>
    /// Refuses new work, and waits for work that uses the file. A request or a job can outlive its node, and must not
    /// open a file in a folder that the node has left.
    /// </summary>
    public void Dispose()
    {
        _isDisposed = true;
        if (_database.IsFile) SpinWait.SpinUntil(() => _running.IsEmpty, EndWithin);
        _losers.Dispose();
        _writer.Dispose();
        _database.Dispose();
    }

    internal AccountsDb Db()
    {
        var db = _contexts.CreateDbContext();
        db.Drop();      // contexts are used again, also after a unit that failed
        return OnServer(Pooled(db));
    }

    /// <summary>Gives a context a connection to the server that is in use now.</summary>
    private AccountsDb OnServer(AccountsDb db)
    {
        // EF Core closes it after each use. As its owner, it would also close one that has failed to open.
        if (_database is PostgresDatabase server)
            db.Database.SetDbConnection(server.NewClosedConnection(), contextOwnsConnection: false);
        return db;
    }

    private AccountsDb Pooled(AccountsDb db)
    {
        if (_database is SqliteDatabase file && db.Database.GetDbConnection() is SqliteConnection)
            db.Database.SetDbConnection(file.NewPooledConnection(), contextOwnsConnection: true);
        return db;
    }

    // Each try loses to somebody who succeeded, and who has lost waits for a turn, so a few are enough.
    private const int TriesMax = 8;

    // Each number of values is a statement that stays prepared.
    private const int ValuesAtOnce = 16;

    private static readonly TimeSpan EndWithin = TimeSpan.FromSeconds(10);

    // When another program has the file, such as a backup, it waits as long as the journal does.
    private static readonly DatabaseOptions OfFile =
        new() { Pooling = Pooling.Own, IdleMax = 2 * Environment.ProcessorCount + 2, TimeoutSeconds = 8 };
}
