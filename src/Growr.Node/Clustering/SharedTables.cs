using System.Data.Common;
using System.Text;
using Growr.Actors.Common;
using Growr.Node.Custody;
using Growr.Node.Documents;
using Growr.Node.Running;

namespace Growr.Node.Clustering;

/// <summary>
/// The tables that members share instead of files. When a node of one process becomes the first member of a cluster,
/// what it has in files is brought into them once, all of it or nothing. The files stay as they were,
/// but for those of keys: no erasure would reach them.
/// </summary>
internal static class SharedTables
{
    /// <summary>Says which keys belong to a database. Like the keys themselves, it is in no backup of data.</summary>
    public const string PairTable = "growr_custody";

    /// <summary>Whether a database has them: then the files of a node count no more.</summary>
    public static bool AreIn(Database database) => database.Use(connection => connection.Has(Organizations));

    /// <summary>Makes the tables where there are none, and fills them.</summary>
    /// <param name="database">Has organizations, documents and accounts.</param>
    /// <param name="keys">Has the wrapped keys. It may be the same.</param>
    /// <param name="folder">The data folder of this member.</param>
    /// <exception cref="UserError">Something of a former node is missing or damaged, or the keys belong to another
    /// database.</exception>
    public static void Make(Database database, Database keys, string folder)
    {
        var id = database.Change(
            Locks.Tables,
            connection =>
            {
                // While there is much to bring, this connection waits for longer than a member usually may.
                connection.Run("SET LOCAL idle_in_transaction_session_timeout = 0");
                if (IdIn(connection) is { } known)
                    return known;
                RequireFormerFiles(connection, folder);
                var made = Ids.NewRandom();
                BringKeys(keys, folder, made);
                // They are there after a restore, which has put the keys into the folder.
                if (!connection.Has(Organizations))
                {
                    OrganizationRows.MakeTable(connection, new OrganizationFile(folder).Read());
                    DocumentRows.MakeTable(connection, DocumentsIn(folder));
                    MakeSealingTable(connection);
                }
                connection.Run($"CREATE TABLE {PairTable} (id text PRIMARY KEY)");
                connection.Run($"INSERT INTO {PairTable} VALUES (@p1)", made);
                return made;
            }
        );
        RequirePair(keys, id);
        CustodyFile.DestroyAll(CustodyOf(folder));
    }

    /// <summary>The keys of a cluster; null where those in the folder of a node count.</summary>
    /// <param name="database">Connection string of the one with everything else.</param>
    /// <param name="keysDatabase">The same for the one with the keys; null where they are in the same.</param>
    /// <exception cref="UserError">The keys are in another database.</exception>
    public static CustodyRows? KeysOf(string database, string? keysDatabase)
    {
        if (new PostgresDatabase(database).Use(IdIn) is not { } id)
            return null;
        var keys = new PostgresDatabase(keysDatabase ?? database);
        RequirePair(keys, id);
        return new CustodyRows(keys);
    }

    private static string? IdIn(DbConnection connection) =>
        connection.Has(PairTable) ? connection.Rows($"SELECT id FROM {PairTable}", row => row.GetString(0))[0] : null;

    private static void RequirePair(Database keys, string id) =>
        keys.Change(connection =>
        {
            if (PairOf(connection) is not { } pair || pair.Id != id)
                throw new UserError(
                    "The keys of this cluster are in another database. Name the one that all members use with "
                        + $"--keys-database or {NodeSettings.KeysDatabaseVariable}."
                );
            if (!pair.IsUsed)
                connection.Run(
                    $"UPDATE {CustodyRows.TableName} SET version = {Used} WHERE name = @p1",
                    CustodyRows.Pair
                );
        });

    /// <summary>
    /// Until the other tables are there nobody uses the keys, so what a cut has left of them is made again.
    /// </summary>
    private static void BringKeys(Database keys, string folder, string id) =>
        keys.Change(connection =>
        {
            if (PairOf(connection) is { IsUsed: true })
                throw new UserError(
                    "The database for keys contains those of another cluster. Name an empty one with "
                        + $"--keys-database or {NodeSettings.KeysDatabaseVariable}."
                );
            connection.Run($"DROP TABLE IF EXISTS {CustodyRows.TableName}");
            CustodyRows.MakeTable(connection, KeysIn(folder).Append((CustodyRows.Pair, Encoding.UTF8.GetBytes(id))));
        });

    private static (string Id, bool IsUsed)? PairOf(DbConnection connection) =>
        !connection.Has(CustodyRows.TableName)
            ? null
            : connection
                .Rows(
                    $"SELECT content, version FROM {CustodyRows.TableName} WHERE name = @p1",
                    row => ((string, bool)?)(Encoding.UTF8.GetString((byte[])row.GetValue(0)), row.GetInt64(1) == Used),
                    CustodyRows.Pair
                )
                .SingleOrDefault();

    /// <summary>A member that is new must not begin with nothing where there is a node already.</summary>
    private static void RequireFormerFiles(DbConnection connection, string folder)
    {
        if (File.Exists(Path.Combine(folder, OrganizationFile.FileName)) || Directory.Exists(CustodyOf(folder)))
            return;
        // Restored from a cluster that had no keys of people yet.
        if (File.Exists(Path.Combine(folder, NodeFolder.RestoredName)))
            return;
        if (connection.NewestOffset() > 0)
            throw new UserError(
                "The database belongs to a node whose organizations and keys are in its data folder. Start the "
                    + "member with that folder first, and then the others."
            );
    }

    private static IEnumerable<(string Name, byte[] Content)> KeysIn(string folder) =>
        Directory.Exists(CustodyOf(folder))
            ? Directory
                .EnumerateFiles(CustodyOf(folder), "*.json", SearchOption.AllDirectories)
                .Select(path => (NameOf(CustodyOf(folder), path), File.ReadAllBytes(path)))
            : [];

    private static IEnumerable<(string Tenant, string Hash, SignedDocument Document)> DocumentsIn(string folder)
    {
        var place = Path.Combine(folder, NodeFolder.DocumentsName);
        return Directory.Exists(place)
            ? Directory.EnumerateFiles(place, "*.json", SearchOption.AllDirectories).Select(Read)
            : [];

        (string, string, SignedDocument) Read(string path)
        {
            var hash = Path.GetFileNameWithoutExtension(path);
            try
            {
                var document = DocumentStore.Parse(File.ReadAllBytes(path), path).Checked(hash, path);
                return (Path.GetFileName(Path.GetDirectoryName(path)!), hash, document);
            }
            catch (InvalidDataException damaged)
            {
                throw new UserError($"{damaged.Message} Restore it from a backup, or move it to another folder.");
            }
        }
    }

    private static string CustodyOf(string folder) => Path.Combine(folder, NodeFolder.CustodyName);

    private static string NameOf(string folder, string path) => Path.GetRelativePath(folder, path).Replace('\\', '/');

    private const string Organizations = "growr_organization";
    private const int Used = 2;

    /// <summary>Has the oldest data key of each organization that still counts.</summary>
    public static void MakeSealingTable(DbConnection connection) =>
        connection.Run("CREATE TABLE IF NOT EXISTS growr_sealing (tenant text PRIMARY KEY, oldest integer NOT NULL)");
}
