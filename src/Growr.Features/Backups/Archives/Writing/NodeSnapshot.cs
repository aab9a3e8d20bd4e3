using System.Data.Common;
using System.Globalization;
using System.Text;
using System.Text.Json;
using Growr.Actors.Common.Checkpoints;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Node.Clustering;
using Growr.Node.Databases;
using Growr.Node.Hosting;
using Growr.Node.Tenancy;
using Growr.Node.Upgrades;

namespace Growr.Features.Backups.Archives;

/// <summary>
/// Reads the data of a node, running or not, as the parts of an archive. Whatever refers to something is read before
/// it, so that nothing leads nowhere: events, then accounts, organizations and documents.
/// </summary>
internal sealed class NodeSnapshot : IDisposable
{
    private readonly NodePlace _node;
    private readonly Findings _findings;
    private readonly TableSnapshot _events;
    private readonly TenantId? _only;
    private TableSnapshot? _accounts;

    /// <param name="node">Where its data is.</param>
    /// <param name="findings">Gets the damage of the databases.</param>
    /// <param name="server">
    /// A transaction of PostgreSQL that is read in place of a new one. It is disposed here.
    /// </param>
    /// <param name="only">The organization whose events and documents are read; null for all.</param>
    public NodeSnapshot(NodePlace node, Findings findings, DbConnection? server = null, TenantId? only = null)
    {
        _only = only;
        (_node, _findings) = (node, findings);
        _events = node.Database is null
            ? TableSnapshot.OfFile(node.In(NodeFolder.JournalName), findings)
            : _accounts = server is null ? TableSnapshot.OfServer(node.Database, findings) : new(server, findings);
    }

    public TableSnapshot Journal => _events;

    public TableSnapshot Accounts =>
        _accounts ??= TableSnapshot.OfFile(_node.In(TenantTables.AccountsFile), _findings);

    private bool IsCluster => _events.Tables.Contains("growr_organization");

    private Dictionary<string, GrowingTable> Growing => field ??= GrowingTable.Names.ToDictionary(
        name => name, name => new GrowingTable(name, name == GrowingTable.Audit ? Accounts : _events));

    public DocumentSnapshot Documents =>
        field ??= new(_node.In(NodeFolder.DocumentsName), IsCluster ? _events : null, _only);

    private AttachmentSnapshot Attachments => field ??= new(Accounts);

    private string IsOwn => _only is { } tenant
        ? $"{JournalQueries.OwnerOf(_events.IsFile)} = {TableSnapshot.Literal(tenant.Value)}"
        : "true";

    /// <summary>Takes the snapshot, and completes a note with what the databases say.</summary>
    /// <exception cref="UserError">The database is not this node's.</exception>
    public BackupNote Take(BackupNote note)
    {
        var events = Number(RowBatch.Events, JournalQueries.NewestOffsetQuery(IsOwn));
        if (!_events.IsFile) RequireOwnDatabase(note.Node);
        _ = Accounts.Tables;
        return note with
        {
            Events = events,
            IsPostgreSql = !_events.IsFile,
            IsCluster = IsCluster,
            OffsetsUsed = _events.IsFile
                ? Number("sqlite_sequence", "SELECT seq FROM sqlite_sequence WHERE name = 'journal'")
                : Number(RowBatch.Events, $"SELECT COALESCE(pg_sequence_last_value({JournalTable.Sequence}), 0)"),
            OldestRelease = _events.Texts("growr_node", "SELECT to_jsonb(t) ->> 'release' FROM growr_node t")
                is [not "" and var oldest] ? Version.Parse(oldest) : note.OldestRelease ?? ReleaseOfJournal(),
        };
    }

    public ArchiveIndex Index() =>
        new([.. Growing.Values.SelectMany(table => table.Ends)], Documents.Sizes) { Attachments = Attachments.Ids };

    public bool HasOnlyGrownSince(ArchiveIndex full) => Growing.Values.All(table => table.HasOnlyGrownSince(full));

    public IEnumerable<ArchivePart> Events(IEnumerable<string> manifests) => _events.Parts(RowBatch.Events,
        "persistence_id", [$"manifest IN ({string.Join(", ", manifests.Select(TableSnapshot.Literal))})"]);

    /// <summary>Everything, or everything except the history that a full archive contains.</summary>
    public IEnumerable<ArchivePart> Parts(NodeFeatures features, Progress progress, ArchiveIndex? full = null)
    {
        var files = Files().ToList();
        if (full is null)
        {
            _events.CheckFile(progress);
            Accounts.CheckFile(progress);
        }
        FindGaps();
        return files
            .Concat(NodeTables.SelectMany(table => PartsOf(_events, table, "NULL")))
            .Concat(PartsOf(_events, RowBatch.Events, "persistence_id"))
            .Concat(FeatureTables(features).Where(table => table.Name != MemberFiles.AttachmentRow.Table)
                .SelectMany(table => PartsOf(Accounts, table.Name, OwnerOf(table.Owner))))
            .Concat(Attachments.Parts(full))
            .Concat(Documents.Parts(full));

        IEnumerable<ArchivePart> PartsOf(TableSnapshot database, string table, string ownerOf) =>
            database.Parts(table, ownerOf, full is null ? null : Growing.GetValueOrDefault(table)?.AddedSince(full));
    }

    public IEnumerable<ArchivePart> OwnEvents() => _events.Parts(RowBatch.Events, "persistence_id", [IsOwn]);

    /// <exception cref="InvalidDataException">The list cannot be read.</exception>
    public IReadOnlyList<Organization> Organizations()
    {
        var list = Files().FirstOrDefault(file => file.Name == OrganizationFile.FileName);
        try { return list is null ? [] : OrganizationFile.Parse(list.Content); }
        catch (JsonException fault) { throw new InvalidDataException($"{list!.Name} cannot be read.", fault); }
    }

    public void FindGaps()
    {
        // The database counts the events of each entity, because their number has no limit.
        foreach (var entity in _events.Texts(RowBatch.Events, JournalQueries.IncompleteQuery(IsOwn)))
            _findings.Add(entity.Split('/')[0], JournalHoles.Finding, entity);
    }

    public void Dispose()
    {
        _events.Dispose();
        _accounts?.Dispose();
    }

    private Version? ReleaseOfJournal() =>
        _events.IsFile ? JournalRelease.Of((int)Number(RowBatch.Events, JournalRelease.Query)) : null;

    public IEnumerable<ArchivePart> Files()
    {
        var shared = new Dictionary<string, string>();
        if (IsCluster)
            shared[OrganizationFile.FileName] = $"[{string.Join(',', _events.Texts("growr_organization",
                "SELECT content FROM growr_organization WHERE content <> '' ORDER BY place"))}]";
        if (_events.Texts("growr_restore", SharedPause.Query) is [var restored, ..])
            shared[NodeFolder.RestoredName] = restored;
        foreach (var name in (string[])[OrganizationFile.FileName, ProofForms.MarkName, NodeFolder.RestoredName])
            if (shared.TryGetValue(name, out var text)) yield return new(name, Encoding.UTF8.GetBytes(text));
            else if (PrivateFile.Find(_node.In(name)) is { } content) yield return new(name, content);
    }

    /// <summary>After a step back from a newer release, its tables are saved too.</summary>
    private IEnumerable<FeatureTable> FeatureTables(NodeFeatures features)
    {
        var known = features.All<FeatureTable>();
        var applied = Accounts.Texts("__EFMigrationsHistory", """SELECT "MigrationId" FROM "__EFMigrationsHistory" """);
        if (applied.TrueForAll(FeatureModel.MigrationsOf(features).ContainsKey)) return known;
        var others = Accounts.Tables.Where(table =>
            !NotOfFeatures.Any(start => table.StartsWith(start, StringComparison.Ordinal)));
        return known.UnionBy(others.Select(table => new FeatureTable(table, TableOwner.Nobody)), table => table.Name);
    }

    private static string OwnerOf(TableOwner owner) =>
        owner.Column == TableOwner.Organization.Column ? "\"TenantId\""
        : owner == AccountsFeature.OfPeople ? """(SELECT "TenantId" FROM users WHERE "Id" = t."UserId")"""
        : "NULL";

    private void RequireOwnDatabase(string node)
    {
        if (_events.Texts("growr_node", "SELECT key FROM growr_node") is not [var key])
            throw new UserError("The database does not contain the data of a node. Name the database that the node "
                + "uses.");
        if (key != node)
            throw new UserError("The database belongs to a node with another key. Name its data folder with --data, "
                + "in a cluster its key with --key-file, or another database.");
    }

    private long Number(string table, string query) =>
        _events.Texts(table, query) is [var number] ? long.Parse(number, CultureInfo.InvariantCulture) : 0;

    private static readonly string[] NodeTables =
        [DeletionRows.Table, DeletionRows.Editions, DeletionFence.Names, RowBatch.Commits];

    private static readonly string[] NotOfFeatures =
        ["growr_", "sqlite_", "__EF", CheckpointTables.Prefix, RowBatch.Events, RowBatch.Commits, "open_steps"];
}
