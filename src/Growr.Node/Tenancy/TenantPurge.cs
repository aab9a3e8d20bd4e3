using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Actors.Identity.Sessions;
using Growr.Node.Documents;
using Growr.Node.Running;

namespace Growr.Node.Tenancy;

/// <summary>Removes what a node has of a deleted organization. Every step can be done again.</summary>
internal sealed class TenantPurge(GrowrNode node, NodeFolder folder, TenantTables tables)
{
    private readonly DeletionFence _fence = new(tables);
    private bool _isFenced;

    /// <summary>What each member of a cluster does for itself.</summary>
    public async Task ClearProcessAsync(TenantId tenant)
    {
        await node.DropBooksAsync(tenant);
        // The first member of a cluster still has the files from when it was alone.
        (folder.Documents as DocumentStore ?? new DocumentStore(PathOf(NodeFolder.DocumentsName))).Delete(tenant);
        if (folder.Organizations is not OrganizationFile)
            new OrganizationFile(folder.Path).Remove(tenant, _ => true);
        if (!_isFenced)
            _fence.Install();
        _isFenced = true;
    }

    /// <summary>What one member does for all.</summary>
    public async Task ClearSharedAsync(TenantId tenant, CancellationToken stop)
    {
        var books = node.Tenancy.Deletions.BooksOf(tenant).Select(name => folder.Keys.Writer(name).CoreKey).ToList();
        _fence.Install(); // there may be new tables since the start
        _fence.Close([tenant.Value, .. books.Select(book => book.ToHex())]);
        await EndSessionsAsync(tenant, stop);
        await new RowPurge(tables).RunAsync(tenant, books, stop);
        // Last, so that nobody finds a row whose key is gone.
        folder.PersonKeys.DestroyAll(tenant);
    }

    /// <summary>A release before 1.2.0 leaves them behind when it deletes.</summary>
    public bool HasCheckpoints(TenantId tenant) => tables.Checkpoints.Use(connection =>
        CheckpointTables.TablesIn(connection).Exists(table =>
            connection.Rows($"SELECT 1 FROM {table} WHERE tenant = @p1 LIMIT 1", _ => true, tenant.Value) is not []));

    /// <summary>Ends event streams, and clears the keys of signed-in people from memory.</summary>
    private async Task EndSessionsAsync(TenantId tenant, CancellationToken stop)
    {
        if (node.Settings.Http is null || !tables.Accounts.Has("sessions"))
            return;
        var sessions = tables.Accounts.Use(connection => connection.Rows(
            """SELECT "Id" FROM sessions WHERE "TenantId" = @p1 AND "EndedAt" IS NULL""",
            row => SessionGateway.IdOf(tenant, row.GetString(0)), tenant.Value));
        await Parallel.ForEachAsync(sessions, stop, async (session, _) => await node.Sessions.EndAsync(session));
    }

    private string PathOf(string name) => Path.Combine(folder.Path, name);
}
