using System.Data.Common;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;
using Growr.Node.Clustering;
using Growr.Node.Databases;
using Growr.Node.Running;
using Npgsql;

namespace Growr.Host.Books;

/// <summary>The node whose books a command looks after: where its key and its organizations are.</summary>
/// <param name="Folder">Its data folder, as a full path.</param>
/// <param name="KeyFile">Null for the key in the folder.</param>
/// <param name="Database">Connection string of its cluster; null for a node with its organizations in a file.</param>
internal sealed record BookOwner(string Folder, string? KeyFile = null, string? Database = null)
{
    /// <exception cref="IOException">The file is missing, or is not a key.</exception>
    public KeyStore OpenKeys() => KeyStore.OpenFile(NodeFolder.KeyFileOf(Folder, KeyFile));

    /// <exception cref="UserError">The database cannot be used, or does not belong to the key.</exception>
    public IReadOnlyList<Organization> Organizations(KeyStore keys)
    {
        if (Database is null)
            return new OrganizationFile(Folder).Read();
        if (!Read(MemberRows.HasTable))
            throw new UserError("The database does not belong to a cluster. Name the one that the members use.");
        var known = Read(connection => connection.Rows("SELECT key FROM growr_node", row => row.GetString(0)));
        return known.Contains(keys.Writer("identity").KeyPair.PublicKey.ToHex())
            ? new OrganizationRows(new PostgresDatabase(Database)).Read()
            : throw new UserError("The database belongs to members with another key. Name their file with --key-file.");
    }

    /// <exception cref="UserError">The database cannot be used.</exception>
    public T Read<T>(Func<DbConnection, T> read)
    {
        try
        {
            ServerMark.Recall(Folder, Database);
            return new PostgresDatabase(Database!).UseNow(read);
        }
        catch (NpgsqlException fault)
        {
            throw DatabaseClaim.Unusable(fault);
        }
    }
}
