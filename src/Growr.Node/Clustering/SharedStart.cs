using System.Data.Common;
using Growr.Actors.Books;
using Growr.Actors.Common;

namespace Growr.Node.Clustering;

/// <summary>
/// The newest offset at a cold start of the cluster, for as long as it waits for its witnesses. Members that start
/// meanwhile wait from there too, or they would publish what the first one holds back.
/// </summary>
internal static class SharedStart
{
    /// <summary>A member calls this before it counts as running, so whoever finds it running finds its pause.</summary>
    /// <returns>Null if other members run, and do not wait.</returns>
    public static PublicationPause? Join(Database database, string member, long newest) =>
        database.Change(Locks.Tables, connection =>
        {
            connection.Run("CREATE TABLE IF NOT EXISTS growr_start (events bigint NOT NULL)");
            var isCold = !MemberRows.HasTable(connection)
                || !MemberRows.Read(connection).Exists(other => other.IsRunning && other.Name != member);
            if (isCold && Find(connection) is null)
                connection.Run("INSERT INTO growr_start VALUES (@p1)", newest);
            return Find(connection);
        });

    /// <summary>Whether a member has ended the wait for all.</summary>
    public static bool IsOver(Database database) => database.Use(Find) is null;

    public static void End(Database database) => database.Change(Locks.Tables, connection =>
    {
        connection.Run("DELETE FROM growr_start");
    });

    private static PublicationPause? Find(DbConnection connection) => connection
        .Rows("SELECT events FROM growr_start", row => new PublicationPause(row.GetInt64(0))).FirstOrDefault();
}
