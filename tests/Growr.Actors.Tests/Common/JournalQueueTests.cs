using Akka.Persistence.Sql.Journal.Types;
using Growr.Actors.Common;
using Growr.Actors.Tests.Support;
using Microsoft.Data.Sqlite;

namespace Growr.Actors.Tests.Common;

public sealed class JournalQueueTests : IDisposable
{
    private readonly TempFolder _folder = new();
    private readonly string _file;
    private readonly List<SqliteConnection> _opened = [];
    private readonly JournalQueue _queue;

    public JournalQueueTests()
    {
        _file = SqliteDatabase.Create(_folder.File("journal.db")).ConnectionString + ";Pooling=False";
        Execute("""
            CREATE TABLE journal (ordering INTEGER PRIMARY KEY AUTOINCREMENT, created INTEGER, deleted INTEGER, persistence_id TEXT, sequence_number INTEGER,
              message BLOB, tags TEXT, manifest TEXT, identifier INTEGER, writer_uuid TEXT, UNIQUE (persistence_id, sequence_number))
            """);
        _queue = new JournalQueue(Open);
    }

    [Fact]
    public async Task A_second_writer_of_an_entity_is_refused_and_who_writes_beside_it_is_not()
    {
        await _queue.WriteAsync([Row("a", 1)]);
        Task[] writes;
        using (var other = Open())
        using (other.BeginTransaction())
        {
            // While another has the file, these three wait, and go in together.
            writes = [_queue.WriteAsync([Row("b", 1)]), _queue.WriteAsync([Row("a", 1), Row("a", 2)]), _queue.WriteAsync([Row("c", 1), Row("c", 2)])];
        }
        await Assert.ThrowsAsync<SqliteException>(() => writes[1]);
        await Task.WhenAll(writes[0], writes[2]);
        var numbers = await Task.WhenAll(((string[])["a", "b", "c", "d"]).Select(_queue.HighestAsync));
        Assert.Equal([1, 1, 2, 0], numbers);
    }

    [Fact]
    public async Task A_connection_that_was_lost_is_opened_again()
    {
        await _queue.WriteAsync([Row("a", 1)]);
        _opened[^1].Close();
        await _queue.WriteAsync([Row("a", 2)]);
        Assert.Equal(2, await _queue.HighestAsync("a"));
    }

    [Fact]
    public async Task Nobody_waits_until_the_database_was_looked_for_once_for_each_other_writer()
    {
        using var areWaiting = new ManualResetEventSlim();
        var looked = 0;
        using var queue = new JournalQueue(() =>
        {
            looked++;
            areWaiting.Wait(Patience.Time);
            throw new TimeoutException("Nobody answers.");
        });
        var writes = Enumerable.Range(1, 50).Select(number => queue.WriteAsync([Row("a", number)])).ToList();
        areWaiting.Set();
        foreach (var write in writes) await Assert.ThrowsAsync<TimeoutException>(() => write);
        Assert.InRange(looked, 2, 4);
    }

    [Fact]
    public async Task What_was_handed_in_before_the_end_is_stored()
    {
        var writes = Enumerable.Range(1, 250).Select(number => _queue.WriteAsync([Row("a", number)])).ToList();
        _queue.Dispose();
        await Task.WhenAll(writes);
        await Assert.ThrowsAsync<ObjectDisposedException>(() => _queue.WriteAsync([Row("a", 251)]));
        Assert.Equal(250L, Execute("SELECT count(*) FROM journal"));
    }

    public void Dispose()
    {
        _queue.Dispose();
        _folder.Dispose();
    }

    private SqliteConnection Open()
    {
        var connection = new SqliteConnection(_file);
        connection.Open();
        _opened.Add(connection);
        return connection;
    }

    private object? Execute(string sql)
    {
        using var connection = Open();
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        return command.ExecuteScalar();
    }

    private static JournalRow Row(string id, long number) => new() { PersistenceId = id, SequenceNumber = number, Manifest = "m", Identifier = 1, Message = [1] };
}
