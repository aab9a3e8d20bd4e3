using System.Data.Common;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Node.Clustering;
using Growr.Node.Hosting;
using Growr.Node.Storage;
using Microsoft.Data.Sqlite;

namespace Growr.Node.Tenancy;

/// <summary>Where the rows of organizations are: in three files of SQLite, or in one PostgreSQL.</summary>
internal sealed class TenantTables
{
    public const string AccountsFile = "accounts.db";

    public TenantTables(JournalDatabase journal, string folder, IEnumerable<FeatureTable> ofFeatures)
    {
        (Events, OfFeatures) = (new SqlDatabase(journal), [.. ofFeatures]);
        var file = new SqliteConnectionStringBuilder { DataSource = Path.Combine(folder, AccountsFile) };
        Accounts = journal.IsFile ? new SqlDatabase(JournalDatabase.Sqlite(file.ToString())) : Events;
        file.DataSource = Path.Combine(folder, CheckpointDatabase.FileName);
        Checkpoints = journal.IsFile ? new SqlDatabase(JournalDatabase.Sqlite(file.ToString())) : Events;
    }

    /// <summary>Has the journal.</summary>
    public SqlDatabase Events { get; }

    /// <summary>Has people, sessions, letters and the audit log.</summary>
    public SqlDatabase Accounts { get; }

    /// <summary>Has what can be made again from the others.</summary>
    public SqlDatabase Checkpoints { get; }

    /// <summary>The tables of <see cref="Accounts"/>.</summary>
    public IReadOnlyList<FeatureTable> OfFeatures { get; }

    public IEnumerable<SqlDatabase> All => new[] { Events, Accounts, Checkpoints }.Distinct();

    /// <summary>The organization in a persistence ID, written as the journal's index has it.</summary>
    public string OwnerOf(string column = "persistence_id") =>
        Events.IsFile ? $"substr({column}, 1, instr({column}, '/') - 1)" : $"split_part({column}, '/', 1)";
}

/// <summary>Plain SQL on SQLite or PostgreSQL, over a connection that lasts for one piece of work.</summary>
internal sealed class SqlDatabase(JournalDatabase database)
{
    private readonly SharedDatabase? _server = database.IsFile ? null : new SharedDatabase(database.ConnectionString);

    public bool IsFile => database.IsFile;

    /// <exception cref="StorageException">The database cannot be used.</exception>
    public T Use<T>(Func<DbConnection, T> use)
    {
        if (_server is not null)
            return _server.Read(use);
        try
        {
            using var connection = new SqliteConnection($"{database.ConnectionString};Pooling=False");
            connection.Open();
            return use(connection);
        }
        catch (SqliteException fault) when (StorageFaults.Of(fault) is not null)
        {
            throw new StorageException(fault);
        }
    }

    /// <summary>One transaction, while no other member deletes. SQLite overwrites what it deletes.</summary>
    /// <inheritdoc cref="Use"/>
    public T Change<T>(Func<DbConnection, T> change) =>
        _server is not null
            ? _server.Change(SharedTurn.Deletions, change)
            : Use(connection =>
            {
                connection.Run("PRAGMA secure_delete = ON");
                using var transaction = connection.BeginTransaction();
                var done = change(connection);
                transaction.Commit();
                return done;
            });

    /// <inheritdoc cref="Change{T}"/>
    public void Change(Action<DbConnection> change) =>
        Change(connection =>
        {
            change(connection);
            return true;
        });

    /// <summary>Tables are made when they are first needed.</summary>
    public bool Has(string table) => Use(connection => connection.Has(table));
}
