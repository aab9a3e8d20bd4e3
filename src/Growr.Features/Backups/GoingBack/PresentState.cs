using System.Data.Common;
using System.Runtime.Serialization;
using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;
using Growr.Features.Operating;
using Growr.Node.Custody;
using Growr.Node.Documents;
using Growr.Node.Hosting;
using Growr.Node.Tenancy;

namespace Growr.Features.Backups.Archives;

/// <summary>
/// The copy that was kept when an organization stopped to go back. What must not go back is taken from it and not from
/// the node, so a load that is interrupted can begin again.
/// </summary>
internal sealed class PresentState : IDisposable
{
    private readonly NodeFeatures _features;
    private readonly Organization _organization;
    private readonly NodePlace _scratch;
    private readonly NodeKeys _keys;
    private readonly KeyStore _secret;

    public PresentState(GrowrNode node, Organization organization, string kept, string scratch)
    {
        _features = node.Features;
        _organization = organization;
        _scratch = new(scratch);
        _keys = HandedCopy.KeysIn(kept, node.Keys);
        PrivateFolder.Create(scratch);
        using var file = new BackupFile(HandedCopy.ArchiveIn(kept));
        using var loader = new NodeLoader(_features, _scratch, file.Note);
        loader.Begin();
        var documentsStay = _features.Staying(Storage.Documents) is not [];
        foreach (var part in file.Parts().Where(part => documentsStay || part.Table != RowBatch.Documents))
            loader.Add(part);
        loader.Commit();
        IsDamaged = file.Note.IsDamaged;
        _secret = _keys.OpenSecret();
        Keys = new(_secret, _keys);
    }

    public bool IsDamaged { get; }

    public PersonKeyFiles Keys { get; }

    /// <summary>The audit log stays in its place, unless it must be hashed with keys that the organization gets now.
    /// </summary>
    public string? UntouchedTable => _organization.HasOwnKeys ? GrowingTable.Audit : null;

    private TenantId Tenant => _organization.Id;

    /// <summary>
    /// Makes the keys of a backup the newest ones, so that its check finds who was erased since. A key that was
    /// destroyed does not come back, and one that is damaged or was lost does.
    /// </summary>
    public NodeKeys Update(NodeKeys earlier)
    {
        var at = (earlier.At > _keys.At ? earlier.At : _keys.At).AddSeconds(1);
        var updated = new NodeKeys(at, earlier.Node, new(earlier.Files))
        {
            Erasures = [.. earlier.Erasures.Union(_keys.Erasures)],
        };
        updated.Put(RepeatedErasures.ListName, [.. RepeatedErasures.In(earlier).Union(RepeatedErasures.In(_keys))]);
        updated.Put(RepeatedMoves.ListName, [.. RepeatedMoves.In(earlier), .. RepeatedMoves.In(_keys)]);
        var destroyed = _keys.Erasures.Select(erasure => erasure.Person).ToHashSet();
        using var secret = updated.OpenSecret();
        var keys = new PersonKeyFiles(secret, updated);
        keys.Ring.Complete(Keys.Ring, Tenant);
        var people = keys.PeopleOf(Tenant).ToHashSet();
        foreach (var person in people.Where(destroyed.Contains)) keys.DestroyOf(Tenant, person);
        var staying = _features.Staying(Storage.Keys);
        keys.AdoptPeople(Keys, Tenant, holder =>
            (people.Contains(holder) || staying.Contains(StoredKind.OfKey(holder))) && Keys.AreSound(Tenant, holder));
        return updated;
    }

    /// <param name="copy">Gets the events and tables that stay.</param>
    /// <param name="host">Has the tables that no copy contains.</param>
    /// <returns>The names of those tables.</returns>
    public IReadOnlyList<string> CarryInto(StagedCopy copy, DbConnection host)
    {
        copy.Journal.Run("ATTACH @p1 AS present", _scratch.In(NodeFolder.JournalName));
        copy.Tables.Run("ATTACH @p1 AS present", _scratch.In(TenantTables.AccountsFile));
        foreach (var kind in _features.Staying(Storage.Events))
            foreach (var entity in copy.Journal.Rows(
                "SELECT DISTINCT persistence_id FROM present.journal WHERE persistence_id GLOB @p1",
                row => row.GetString(0), $"{Tenant}/{kind}/*"))
                CarryEvents(copy.Journal, entity);
        var names = _features.Staying(Storage.Table);
        var travelling = _features.TravellingTables().Select(table => table.Name).Intersect(names).ToList();
        foreach (var table in travelling.Except([GrowingTable.Audit])) Replace(copy.Tables, table);
        var staying = _features.All<FeatureTable>().IntersectBy(names.Except(travelling), table => table.Name);
        var loader = new TableLoader(copy.Tables);
        foreach (var part in new TableSnapshot(host, new()).RowsOf(Tenant, staying)) loader.Add(RowBatch.In(part)!);
        return names;
    }

    /// <summary>Call it last, because the holds of a restore begin at the backup's last entry.</summary>
    public void CarryAuditInto(StagedCopy copy)
    {
        if (UntouchedTable is null) Replace(copy.Tables, GrowingTable.Audit);
    }

    /// <summary>The sound documents that stay, and that a backup lacks.</summary>
    public IEnumerable<ArchivePart> DocumentsBeyond(DocumentSnapshot backup)
    {
        var kept = new DocumentStore(_scratch.In(NodeFolder.DocumentsName));
        return RowBatch.Parts(RowBatch.Documents, ["hash", "file"],
            from hash in kept.HashesOf(Tenant)
            where !backup.Sizes.ContainsKey($"{Tenant}/{hash}")
            let document = FindSound(hash)
            where document is not null
            select (Tenant.Value, new object?[] { hash, DocumentStore.BytesOf(document) }));

        // Going back is the remedy for damage, so it must leave that behind.
        SignedDocument? FindSound(string hash)
        {
            try { return kept.Find(Tenant, hash); }
            catch (InvalidDataException) { return null; }
        }
    }

    public void Dispose() => _secret.Dispose();

    private static void Replace(DbConnection tables, string table)
    {
        var isOfPeople = tables.Rows(
            "SELECT 1 FROM pragma_table_info(@p1) WHERE name = 'UserId'", _ => true, table) is not [];
        tables.Run($"""
            DELETE FROM main.{table} {Unless("main", "present")};
            INSERT OR REPLACE INTO main.{table} SELECT * FROM present.{table} {Unless("present", "main")};
            """);

        string Unless(string has, string lacks) => isOfPeople
            ? $"""WHERE "UserId" NOT IN (SELECT "Id" FROM {has}.users EXCEPT SELECT "Id" FROM {lacks}.users)"""
            : "";
    }

    // The backup stands in for a damaged event. If it is too old for that, all later events are lost too.
    private void CarryEvents(DbConnection journal, string entity)
    {
        var present = EventsOf(journal, "present", entity);
        var earlier = EventsOf(journal, "main", entity);
        var isSame = true;
        var seq = 1L;
        for (; ; seq++)
        {
            var old = earlier.GetValueOrDefault(seq);
            if (present.GetValueOrDefault(seq) is not { } kept)
            {
                if (old is null || !isSame) break;
                continue;
            }
            if (old is not null && old.AsSpan().SequenceEqual(kept)) continue;
            isSame = false;
            journal.Run($"""
                INSERT OR REPLACE INTO main.journal ({EventColumns})
                SELECT {EventColumns} FROM present.journal WHERE persistence_id = @p1 AND sequence_number = @p2
                """, entity, seq);
        }
        journal.Run("DELETE FROM main.journal WHERE persistence_id = @p1 AND sequence_number >= @p2", entity, seq);
    }

    /// <returns>Those that can be read, by their numbers.</returns>
    private Dictionary<long, byte[]> EventsOf(DbConnection journal, string schema, string entity) => journal.Rows(
            $"SELECT sequence_number, manifest, message FROM {schema}.journal WHERE persistence_id = @p1",
            row => (Seq: row.GetInt64(0), Manifest: row.GetString(1), Json: (byte[])row.GetValue(2)), entity)
        .Where(stored => CanRead(stored.Manifest, stored.Json))
        .ToDictionary(stored => stored.Seq, stored => stored.Json);

    private bool CanRead(string manifest, byte[] json)
    {
        try { return _features.Messages.Named(manifest).Read(json) is IDomainEvent; }
        catch (SerializationException) { return false; }
    }

    private const string EventColumns = $"sequence_number, {MovingData.EventColumns}";
}
