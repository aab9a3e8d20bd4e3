using Growr.Actors.Common;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Growr.Node.Running;

/// <summary>The idle connections to a journal, which would outlive their node.</summary>
internal static class JournalPool
{
    public static void Clear(JournalDatabase journal, string? database)
    {
        if (database is not null)
        {
            using var connection = new NpgsqlConnection(database);
            NpgsqlConnection.ClearPool(connection);
        }
        else
        {
            journal.InUse?.End();
            using var connection = new SqliteConnection(journal.ConnectionString);
            SqliteConnection.ClearPool(connection);
        }
    }
}
