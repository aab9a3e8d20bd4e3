using System.Data.Common;
using Growr.Actors.Common;
using Growr.Actors.Tests.Support;
using Microsoft.Data.Sqlite;

namespace Growr.Actors.Tests.Common;

public sealed class JournalConnectionTests
{
    [Fact]
    public void Who_reads_in_a_transaction_does_not_wait_for_who_writes()
    {
        using var folder = new TempFolder();
        var file = SqliteDatabase.Create(Path.Combine(folder.Path, "journal.db")).ConnectionString + ";Default Timeout=1;Pooling=False";
        using var writer = new SqliteConnection(file);
        writer.Open();
        Execute(writer, "CREATE TABLE events (number INTEGER); INSERT INTO events VALUES (1)");
        using var writing = writer.BeginTransaction();
        Execute(writer, "INSERT INTO events VALUES (2)", writing);

        using DbConnection reader = new JournalConnection(file);
        reader.Open();
        using var reading = reader.BeginTransaction();
        Assert.Equal(1L, Execute(reader, "SELECT count(*) FROM events", reading));
        writing.Commit();
    }

    [Fact]
    public void The_plugin_flushes_the_cache_of_the_drive()
    {
        using var folder = new TempFolder();
        using var connection = new JournalConnection($"Data Source={folder.Path}/journal.db;Pooling=False");
        connection.Open();
        Assert.Equal(1L, Execute(connection, "PRAGMA fullfsync"));
    }

    private static object? Execute(DbConnection connection, string sql, DbTransaction? within = null)
    {
        using var command = connection.CreateCommand();
        (command.CommandText, command.Transaction) = (sql, within);
        return command.ExecuteScalar();
    }
}
