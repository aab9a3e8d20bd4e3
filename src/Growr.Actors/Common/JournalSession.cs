using System.Data;
using System.Data.Common;
using Akka.Persistence.Sql.Journal.Types;

namespace Growr.Actors.Common;

/// <summary>An open connection to the journal's database, with the statements that write events.</summary>
internal sealed class JournalSession : IDisposable
{
    private readonly DbConnection _connection;
    private readonly DbCommand _insert;
    private readonly DbCommand _highest;
    private readonly DbCommand? _asked;
    private readonly string? _holder;
    private readonly HomeFence? _homes;

    /// <param name="connection">Open.</param>
    /// <param name="holder">See <see cref="JournalDatabase.Holder"/>.</param>
    /// <param name="homes">For a member of a cluster: whose events it may store.</param>
    public JournalSession(DbConnection connection, string? holder = null, HomeFence? homes = null)
    {
        (_connection, _holder, _homes) = (connection, holder, homes);
        if (holder is not null) _asked = Command(JournalDatabase.HolderQuery);
        if (homes is not null) HomeFence.Guard(connection);
        _insert = Command("""
            INSERT INTO journal (created, deleted, persistence_id, sequence_number, message, tags, manifest, identifier, writer_uuid)
            VALUES (@created, FALSE, @persistence_id, @sequence_number, @message, @tags, @manifest, @identifier, @writer_uuid)
            """, ("created", DbType.Int64), ("persistence_id", DbType.String), ("sequence_number", DbType.Int64), ("message", DbType.Binary), ("tags", DbType.String),
            ("manifest", DbType.String), ("identifier", DbType.Int32), ("writer_uuid", DbType.String));
        _highest = Command("SELECT MAX(sequence_number) FROM journal WHERE persistence_id = @persistence_id", ("persistence_id", DbType.String));
    }

    /// <summary>Stores rows, all or none.</summary>
    /// <param name="rows">Events in their order.</param>
    /// <param name="persistenceIds">Whose newest events are asked for, null where none is.</param>
    /// <returns>Their numbers, with these rows; 0 where there is none.</returns>
    /// <exception cref="FencedException">An organization among them lives on another member.</exception>
    public long[] Do(IReadOnlyCollection<JournalRow> rows, IReadOnlyList<string?> persistenceIds)
    {
        _homes?.EnsureStored(rows.Select(row => EntityId.Parse(row.PersistenceId).Tenant));
        // Whoever asks for the newest event is about to read them all: from here on nobody else adds any.
        _homes?.Take(_connection, Slots(persistenceIds.OfType<string>()));
        // Does nothing after the first time. The query is not prepared: PostgreSQL would keep the plan that it made for
        // an empty journal, which reads all rows.
        _insert.Prepare();
        _asked?.Prepare();
        using var transaction = _connection.BeginTransaction();
        (_insert.Transaction, _highest.Transaction) = (transaction, transaction);
        if (_asked is not null)
        {
            _asked.Transaction = transaction;
            if (_asked.ExecuteScalar() as string != _holder)
                throw new InvalidOperationException("Another growr process uses this database now.");
        }
        _homes?.Enter(_connection, Slots(rows.Select(row => row.PersistenceId)));
        foreach (var row in rows)
        {
            Set(_insert, row.Timestamp, row.PersistenceId, row.SequenceNumber, row.Message, row.Tags, row.Manifest, row.Identifier, row.WriterUuid);
            _insert.ExecuteNonQuery();
        }
        var numbers = new long[persistenceIds.Count];
        for (var i = 0; i < numbers.Length; i++)
        {
            if (persistenceIds[i] is not { } id) continue;
            Set(_highest, id);
            numbers[i] = _highest.ExecuteScalar() as long? ?? 0;
        }
        transaction.Commit();
        return numbers;
    }

    public void Dispose()
    {
        _insert.Dispose();
        _highest.Dispose();
        _asked?.Dispose();
        _connection.Dispose();
    }

    private static IEnumerable<int> Slots(IEnumerable<string> persistenceIds) =>
        persistenceIds.Select(id => EntityExtractor.ShardOf(EntityId.Parse(id).Tenant));

    private static void Set(DbCommand command, params ReadOnlySpan<object?> values)
    {
        for (var i = 0; i < values.Length; i++) command.Parameters[i].Value = values[i] ?? DBNull.Value;
    }

    private DbCommand Command(string text, params ReadOnlySpan<(string Name, DbType Type)> parameters)
    {
        var command = _connection.CreateCommand();
        (command.CommandText, command.CommandTimeout) = (text, TimeoutSeconds);
        foreach (var (name, type) in parameters)
        {
            var parameter = command.CreateParameter();
            (parameter.ParameterName, parameter.DbType) = (name, type);
            command.Parameters.Add(parameter);
        }
        return command;
    }

    // Sooner than those who wait for the journal give it up.
    private const int TimeoutSeconds = 8;
}
