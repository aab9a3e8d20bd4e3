using System.Data.Common;
using Growr.Actors.Common;
using Growr.Node.Custody;
using Growr.Node.Hosting;
using Growr.Node.Running;

namespace Growr.Node.Tenancy;

/// <summary>
/// The note that an organization is being added to a node. Its data goes to several files or databases, and it
/// is listed last. If the note is left and the organization is not listed, the next start removes what was stored. The
/// note lies among the keys, which the members of a cluster share.
/// </summary>
/// <param name="Tenant">The organization.</param>
/// <param name="Investors">The accounts that come with it, and belong to the node.</param>
internal sealed record UnfinishedArrival(TenantId Tenant, string[] Investors)
{
    /// <summary>The folder in which a copy is checked.</summary>
    public const string ScratchName = "arrival.unfinished";

    private const string Name = "arriving.json";

    public void Begin(ICustody custody) => custody.Change(keys => keys.Write(Name, this));

    public static UnfinishedArrival? In(ICustody custody) => custody.Read<UnfinishedArrival>(Name)?.Content;

    public static void End(ICustody custody) => custody.Change(keys =>
    {
        keys.Destroy(Name);
        return true;
    });

    /// <summary>Removes what an interrupted arrival has left. It can be repeated.</summary>
    public static void Clear(NodeFolder folder, NodeFeatures features)
    {
        var scratch = Path.Combine(folder.Path, ScratchName);
        if (Directory.Exists(scratch)) Directory.Delete(scratch, recursive: true);
        // A member that is still loading settles its own arrival.
        TrySettle(folder, features);
    }

    /// <summary>Ends the note, and removes the organization's data unless it is listed.</summary>
    /// <returns>False while its transaction is open in PostgreSQL.</returns>
    public static bool TrySettle(NodeFolder folder, NodeFeatures features)
    {
        if (In(folder.PersonKeys.Custody) is null) return true;
        if (!folder.Journal.IsFile) return TryInTurn(folder.Journal, _ => Settle(folder, features));
        Settle(folder, features);
        return true;
    }

    /// <summary>Runs a long transaction of PostgreSQL once, unless an arrival is being loaded or settled.</summary>
    /// <exception cref="DbException">Nobody knows whether it is stored.</exception>
    public static bool TryInTurn(Database server, Action<DbConnection> work) =>
        server.With(PostgresDatabase.Unlimited).ChangeNow(null, connection =>
        {
            if (connection.Scalar($"SELECT pg_try_advisory_xact_lock({Locks.Arrival})") is not true) return false;
            // It is idle while keys are stored, but a member that is cut off must not keep the lock for ever.
            connection.Run("SET LOCAL idle_in_transaction_session_timeout = '1h'");
            work(connection);
            return true;
        });

    private static void Settle(NodeFolder folder, NodeFeatures features)
    {
        if (In(folder.PersonKeys.Custody) is not { } left) return;
        (folder.Organizations as OrganizationRows)?.Refresh();
        if (folder.Organizations.Find(left.Tenant) is null) left.Undo(folder, features);
        End(folder.PersonKeys.Custody);
    }

    /// <summary>Removes the documents and keys of an organization that is not listed.</summary>
    public void RemoveFiles(NodeFolder folder)
    {
        RemoveDocuments(folder);
        folder.PersonKeys.Remove(Tenant);
    }

    public void RemoveDocuments(NodeFolder folder)
    {
        var documents = Path.Combine(folder.Path, NodeFolder.DocumentsName, Tenant.Value);
        if (Directory.Exists(documents)) Directory.Delete(documents, recursive: true);
    }

    private void Undo(NodeFolder folder, NodeFeatures features)
    {
        var tables = new TenantTables(folder.Journal, folder.Path, features.All<FeatureTable>());
        foreach (var database in tables.All)
            database.Change(Locks.Deletions, connection =>
            {
                if (!database.IsFile) connection.Run(PostgresDatabase.NoTimeLimits);
                new RowPurge(tables).RunAtOnce(database, connection, Tenant);
            });
        foreach (var investor in Investors)
            tables.Accounts.Change(connection => connection.Run("""DELETE FROM users WHERE "Id" = @p1""", investor));
        RemoveFiles(folder);
    }
}
