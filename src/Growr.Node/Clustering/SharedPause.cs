using Growr.Actors.Books;
using Growr.Actors.Common;

namespace Growr.Node.Clustering;

/// <summary>Only one member has the restored folder, but the public books must wait on all of them.</summary>
internal static class SharedPause
{
    /// <summary>Finds the offsets of the restores within the last hour, the earliest first.</summary>
    public const string Query = "SELECT events FROM growr_restore WHERE at > now() - interval '1 hour' ORDER BY events";

    /// <param name="database">Of the cluster.</param>
    /// <param name="own">The pause of this member's folder, which is passed on to the others.</param>
    /// <returns>A pause if a member with a restored folder has started within the last hour.</returns>
    public static PublicationPause? Join(Database database, PublicationPause? own) =>
        database.Change(Locks.Tables, connection =>
        {
            connection.Run(
                "CREATE TABLE IF NOT EXISTS growr_restore (events bigint NOT NULL, at timestamptz NOT NULL)");
            if (own is not null)
                connection.Run("INSERT INTO growr_restore VALUES (@p1, now())", own.Restored);
            return connection.Rows(Query, row => new PublicationPause(row.GetInt64(0))).FirstOrDefault();
        });

    /// <summary>This member still waits for witnesses, so members that start within an hour must wait too.</summary>
    public static void Renew(Database database) => database.Change(Locks.Tables, connection =>
    {
        connection.Run("UPDATE growr_restore SET at = now() WHERE at = (SELECT max(at) FROM growr_restore)");
        return true;
    });
}
