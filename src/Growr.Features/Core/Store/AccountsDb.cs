using System.Data.Common;
using Growr.Node.Hosting;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.EntityFrameworkCore.Migrations;
using Microsoft.EntityFrameworkCore.Storage.ValueConversion;

namespace Growr.Features.Core.Store;

/// <summary>
/// The tables of all features. Only types every database has: texts, whole numbers, bytes and truth values, with
/// instants as milliseconds and enumerations as their upper-snake names. So the tables are the same in SQLite and PostgreSQL.
/// </summary>
internal sealed class AccountsDb(DbContextOptions<AccountsDb> options) : DbContext(options)
{
    private readonly NodeFeatures _features = options.FindExtension<FeatureModel>()!.Features;
    private readonly List<Func<Task>> _statements = [];

    public DbSet<AuditRow> Audit => Set<AuditRow>();

    public static DbContextOptions<AccountsDb> Sqlite(NodeFeatures features, string connectionString) =>
        Options(features, new DbContextOptionsBuilder<AccountsDb>().UseSqlite(connectionString));

    public static DbContextOptions<AccountsDb> PostgreSql(NodeFeatures features, string connectionString) =>
        Options(features, new DbContextOptionsBuilder<AccountsDb>().UseNpgsql(connectionString));

    /// <summary>For contexts that are given their connections by <see cref="PostgresDatabase.NewClosedConnection"/>.
    /// </summary>
    public static DbContextOptions<AccountsDb> PostgreSql(NodeFeatures features, PostgresDatabase server) =>
        Options(features, new DbContextOptionsBuilder<AccountsDb>().UseNpgsql().AddInterceptors(new Opening(server)));

    /// <summary>Runs migrations within the caller's transaction.</summary>
    /// <param name="features">Whose tables are made.</param>
    /// <param name="connection">To the database.</param>
    /// <param name="after">The last migration that the database has; null if it is empty.</param>
    public static void MakeTables(NodeFeatures features, DbConnection connection, string? after = null)
    {
        using var db = new AccountsDb(connection is SqliteConnection
            ? Sqlite(features, connection.ConnectionString) : PostgreSql(features, connection.ConnectionString));
        connection.Run(
            db.GetService<IMigrator>().GenerateScript(after, options: MigrationsSqlGenerationOptions.NoTransactions));
    }

    /// <summary>The same for the tables that an earlier release has made in PostgreSQL.</summary>
    public static void UpgradeTables(NodeFeatures features, DbConnection connection)
    {
        const string History = $"\"{HistoryRepository.DefaultTableName}\"";
        var applied = connection.Has(History)
            ? connection.Rows($"SELECT \"MigrationId\" FROM {History}", row => row.GetString(0))
            : [];
        MakeTables(features, connection, after: applied.Max(StringComparer.Ordinal));
    }

    /// <summary>The columns, keys and indexes of all tables.</summary>
    public static IEnumerable<ITable> TablesOf(NodeFeatures features)
    {
        using var db = new AccountsDb(Sqlite(features, "Data Source=:memory:"));
        return db.Model.GetRelationalModel().Tables;
    }

    private static DbContextOptions<AccountsDb> Options(
        NodeFeatures features, DbContextOptionsBuilder<AccountsDb> database) => (DbContextOptions<AccountsDb>)database
        // Migrations are written by hand for every database alike; a test compares what they make with the model.
        .ConfigureWarnings(warnings => warnings.Ignore(RelationalEventId.PendingModelChangesWarning))
        .Options.WithExtension(new FeatureModel(features));

    /// <summary>Whether there is anything to store.</summary>
    public bool HasChanges => _statements.Count > 0 || ChangeTracker.HasChanges();

    /// <summary>Adds a statement that changes or deletes rows without reading them. It runs when the unit of work is stored, before its other changes, and is part of it.</summary>
    public void AtStoring(Func<Task> statement) => _statements.Add(statement);

    /// <summary>Forgets all changes: nothing of them is stored.</summary>
    public void Drop()
    {
        _statements.Clear();
        ChangeTracker.Clear();
    }

    /// <summary>Stores all changes or none.</summary>
    /// <param name="server">Its database.</param>
    /// <param name="fence">For a member of a cluster.</param>
    /// <exception cref="StorageException">The commit failed: nobody knows whether they are stored.</exception>
    public async Task StoreAsync(Database server, SealingFence? fence)
    {
        await using var transaction = await Database.BeginTransactionAsync();
        using var receipt = server.BeginReceipt(Database.GetDbConnection());
        // A process that freezes or loses power now keeps others from these rows, and from replacing keys, for as long.
        var settings = $"{PostgresDatabase.DurableCommits}; "
            + $"SET LOCAL idle_in_transaction_session_timeout = '{(fence is null ? 25 : 5)}s'; {receipt?.Statement}";
        if (server.Holder is not { } holder) await Database.ExecuteSqlRawAsync(settings);
        else await RequireHolderAsync(holder, settings);
        if (fence is not null) await fence.EnterAsync(this);
        await SendAsync();
        try
        {
            await transaction.CommitAsync();
            receipt?.Confirm();
        }
        catch (Exception fault) when (StorageFaults.Of(fault) is not null) { throw new StorageException(fault); }
    }

    /// <summary>Makes the changes part of a transaction of somebody else, who commits it, or sends them once more when it came to nothing.</summary>
    public async Task StoreInAsync(DbConnection connection, DbTransaction transaction)
    {
        var own = Database.GetDbConnection();
        Database.SetDbConnection(connection);
        try
        {
            await Database.UseTransactionAsync(transaction);
            await SendAsync();
        }
        finally
        {
            await Database.UseTransactionAsync(null);
            Database.SetDbConnection(own, contextOwnsConnection: true);
        }
    }

    // The settings share the round trip of the question. Their text changes, and EF Core would compile each one.
    private async Task RequireHolderAsync(string holder, string settings)
    {
        await using var query = Database.GetDbConnection().CreateCommand();
        query.CommandText = $"{PostgresDatabase.HolderQuery}; {settings}";
        if (await query.ExecuteScalarAsync() as string != holder)
            throw new StorageException(new InvalidOperationException("Another process has taken the database."));
    }

    private async Task SendAsync()
    {
        Database.AutoSavepointsEnabled = false;
        foreach (var statement in _statements) await statement();
        await SaveChangesAsync(acceptAllChangesOnSuccess: false);
    }

    protected override void OnModelCreating(ModelBuilder modelBuilder)
    {
        foreach (var table in _features.All<TableForm>()) table.Apply(modelBuilder);
    }

    protected override void ConfigureConventions(ModelConfigurationBuilder configurationBuilder)
    {
        configurationBuilder.Properties<DateTimeOffset>().HaveConversion<InstantConverter>();
        foreach (var column in _features.All<ColumnForm>()) column.Apply(configurationBuilder);
    }

    private sealed class Opening(PostgresDatabase server) : DbConnectionInterceptor
    {
        public override async ValueTask<InterceptionResult> ConnectionOpeningAsync(
            DbConnection connection, ConnectionEventData eventData, InterceptionResult result,
            CancellationToken cancellationToken = default)
        {
            await server.OpenAsync(connection, cancellationToken);
            return InterceptionResult.Suppress();
        }
    }

    private sealed class InstantConverter()
        : ValueConverter<DateTimeOffset, long>(at => at.ToUnixTimeMilliseconds(), stored => DateTimeOffset.FromUnixTimeMilliseconds(stored));
}
