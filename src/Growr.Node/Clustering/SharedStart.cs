using Growr.Actors.Books;
using Growr.Actors.Common;

namespace Growr.Node.Clustering;

/// <summary>
/// The newest offset at the first start of a member after which no witness has answered. Members that start later wait
/// from there too, or they would publish what the first one holds back.
/// </summary>
internal static class SharedStart
{
    public static PublicationPause Join(Database database, long newest) => database.Change(Locks.Tables, connection =>
    {
        connection.Run("CREATE TABLE IF NOT EXISTS growr_start (events bigint NOT NULL)");
        connection.Run("INSERT INTO growr_start SELECT @p1 WHERE NOT EXISTS (SELECT 1 FROM growr_start)", newest);
        return connection.Rows("SELECT events FROM growr_start", row => new PublicationPause(row.GetInt64(0)))[0];
    });

    public static void End(Database database) => database.Change(Locks.Tables, connection =>
    {
        connection.Run("DELETE FROM growr_start");
    });
}
