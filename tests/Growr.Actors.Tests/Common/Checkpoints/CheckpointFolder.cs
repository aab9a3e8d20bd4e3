using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Actors.Tests.Support;

namespace Growr.Actors.Tests.Common.Checkpoints;

/// <summary>A journal that a test writes itself, and the checkpoints beside it.</summary>
internal sealed class CheckpointFolder : IDisposable
{
    public CheckpointFolder(IEnumerable<JournalEntry> entries)
    {
        Journal = SqliteDatabase.Create(Folder.File("journal.db"));
        Database = new CheckpointTables(Journal);
        using var connection = Journal.OpenForWriting();
        using var transaction = connection.BeginTransaction();
        connection.Run("""
            CREATE TABLE journal (ordering INTEGER PRIMARY KEY AUTOINCREMENT, persistence_id TEXT,
                sequence_number INTEGER, manifest TEXT, message BLOB, identifier INTEGER, created INTEGER,
                deleted INTEGER, tags TEXT, writer_uuid TEXT, UNIQUE (persistence_id, sequence_number))
            """);
        foreach (var (id, seq, @event, _, offset) in entries)
        {
            var type = NodeTypes.All.Of(@event.GetType());
            connection.Run("INSERT INTO journal VALUES (@p1, @p2, @p3, @p4, @p5, 7401, 0, FALSE, NULL, NULL)",
                offset, $"{id}", seq, type.Manifest, type.Write(@event));
        }
        transaction.Commit();
    }

    public TempFolder Folder { get; } = new();
    public Database Journal { get; }
    public CheckpointTables Database { get; private set; }

    /// <summary>As after a start: with nothing in memory.</summary>
    public CheckpointStore NewStore() => new(Database);

    public long Count(string rows) =>
        Database.Use(connection => connection.Rows($"SELECT count(*) FROM {rows}", row => row.GetInt64(0)))[0];

    public void Change(string statement) => Database.Change(new("any"), connection => connection.Run(statement));

    public void ChangeJournal(string statement)
    {
        using var connection = Journal.OpenForWriting();
        connection.Run(statement);
    }

    /// <summary>Fills the file with nonsense from a place on.</summary>
    public void Overwrite(int from)
    {
        Database.Dispose();
        var bytes = File.ReadAllBytes(Folder.File(CheckpointTables.FileName));
        bytes.AsSpan(from).Fill(7);
        File.WriteAllBytes(Folder.File(CheckpointTables.FileName), bytes);
        Database = new CheckpointTables(Journal);
    }

    public void Dispose()
    {
        Database.Dispose();
        Journal.Dispose();
        Folder.Dispose();
    }
}
