using System.Data.Common;
using Growr.Actors.Feeds;
using Growr.Features.Core.Store;
using Growr.Node.Clustering;
using Growr.Node.Documents;
using Growr.Node.Hosting;
using Growr.Node.Tenancy;
using Growr.Node.Upgrades;

namespace Growr.Features.Backups.Archives;

/// <summary>Writes the parts of an archive into an empty folder and either store, with the tables of this release.
/// </summary>
internal sealed class NodeLoader(NodeFeatures features, NodePlace node, BackupNote note) : IDisposable
{
    private readonly Dictionary<string, TableLoader> _databases = [];

    /// <summary>Has the tables of the features.</summary>
    public DbConnection Tables => Accounts.Connection;

    private TableLoader Events => Open(NodeFolder.JournalName);

    private TableLoader Accounts => Open(TenantTables.AccountsFile);

    // In files, what was a cluster becomes a single node.
    private bool IsCluster => note.IsCluster && node.Database is not null;

    public void Begin()
    {
        JournalTable.Make(Events.Connection);
        AccountsDb.MakeTables(features, Tables);
        if (node.Database is not null) Claim();
    }

    public void Add(ArchivePart part)
    {
        if (RowBatch.In(part) is { } batch) Add(batch);
        else if (IsCluster && part.Name == OrganizationFile.FileName)
            OrganizationRows.MakeTable(Tables, OrganizationFile.Parse(part.Content));
        else PrivateFile.Write(node, part);
    }

    public void Finish()
    {
        JournalTable.Finish(Events.Connection, note.OffsetsUsed);
        FirstRelease.ForgetSubjects(Tables, note.OldestRelease);
        using var cores = RocksCoreStorage.Open(node.In(NodeFolder.CoresName));
        cores.RequireRelease(Releases.Format);
    }

    public void Commit()
    {
        foreach (var database in _databases.Values) database.Commit();
    }

    public void Dispose()
    {
        foreach (var database in _databases.Values) database.Dispose();
    }

    private void Claim()
    {
        DatabaseClaim.MakeTable(Tables, note.Node);
        ReleaseRow.Raise(Tables, Releases.Present);
        PrivateFile.Write(node, new(NodeFolder.DatabaseMark, []));
        if (!IsCluster) return;
        MemberRows.MakeTable(Tables);
        BookCommits.MakeTable(Tables);
        DocumentRows.MakeTable(Tables, []);
        SharedTables.MakeSealingTable(Tables);
        PrivateFile.Write(node, new(NodeFolder.ClusterMark, []));
    }

    public void Add(RowBatch batch)
    {
        switch (batch.Table)
        {
            case RowBatch.Books:
            case RowBatch.Commits when !IsCluster: break;
            case RowBatch.Events: Events.Add(batch); break;
            case RowBatch.Documents:
                foreach (var row in batch.Rows) AddDocument(batch.Owner, (string)row[0]!, (byte[])row[1]!);
                break;
            case DeletionRows.Table or DeletionRows.Editions:
                DeletionRows.MakeTables(Events.Connection);
                Events.Add(batch);
                break;
            case DeletionFence.Names:
                foreach (var database in _databases.Values)
                {
                    DeletionFence.MakeTable(database.Connection);
                    database.Add(batch);
                }
                break;
            default: Accounts.Add(batch); break;
        }
    }

    private void AddDocument(string owner, string hash, byte[] file)
    {
        if (IsCluster) DocumentRows.Write(Tables, owner, hash, DocumentStore.Parse(file, hash));
        else PrivateFile.Write(node, new($"{NodeFolder.DocumentsName}/{owner}/{hash}.json", file));
    }

    private TableLoader Open(string file)
    {
        if (_databases.TryGetValue(node.Database ?? file, out var open)) return open;
        if (node.Database is { } server) return _databases[server] = new(new PostgresDatabase(server));
        PrivateFile.Write(node, new(file, []));
        return _databases[file] = new(new SqliteDatabase(node.In(file)));
    }
}
