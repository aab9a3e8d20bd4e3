using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;

namespace Growr.Host.Tests.Support;

/// <summary>A database of checkpoints without a node.</summary>
/// <param name="server">Connection string of a PostgreSQL; null for a file that goes with the test.</param>
internal sealed class TestCheckpoints(string? server = null) : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("growr-checkpoints-");

    public CheckpointTables Database => field ??= new(server is null
        ? new SqliteDatabase(Path.Combine(_folder.FullName, "journal.db"))
        : new PostgresDatabase(server));

    public void Dispose()
    {
        Database.Dispose();
        _folder.Delete(recursive: true);
    }
}
