using System.Data.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;
using Growr.Features.Operating;
using Growr.Node.Custody;
using Growr.Node.Hosting;
using Growr.Node.Tenancy;
using Growr.Node.Upgrades;
using Microsoft.Data.Sqlite;

namespace Growr.Features.Backups.Archives;

/// <summary>
/// A copy that is restored into a scratch folder, and checked there. The steps of a restore see nobody else in it, and
/// the node that it is meant for has stored nothing yet. Its keys stay in memory.
/// </summary>
internal sealed class StagedCopy : IDisposable
{
    private const string MoveReason = "The organization has moved to another node, or was restored from its own copy.";

    private readonly NodeFeatures _features;
    private readonly NodePlace _scratch;
    private readonly ArchiveCheck _check;
    private readonly KeyStore _secret;
    private readonly PersonKeyFiles _keys;
    private NodeSnapshot? _snapshot;

    private StagedCopy(NodeFeatures features, ArchiveCheck check, TenantId tenant, string scratch)
    {
        _features = features;
        _scratch = new(scratch);
        _check = check;
        _secret = check.Keys.OpenSecret();
        _keys = new(_secret, check.Keys);
        Tenant = tenant;
    }

    public TenantId Tenant { get; }

    public Organization Organization { get; private set; } = null!;

    /// <summary>Null unless the organization is at the host, and goes back to this copy.</summary>
    public PresentState? Present { get; set; }

    public string Did => _secret.DidOf(Tenant);

    public DbConnection Tables => Snapshot.Accounts.Connection;

    public DbConnection Journal => Snapshot.Journal.Connection;

    public bool HasCanonicalProofs => File.Exists(_scratch.In(ProofForms.MarkName));

    /// <summary>Whether it brings work that a node does only at its start, before it serves anybody.</summary>
    public bool NeedsStart => !HasCanonicalProofs || RepeatedErasures.In(_check.Restored) is not []
        || RepeatedMoves.In(_check.Restored) is not [];

    private NodeSnapshot Snapshot => _snapshot ??= new(_scratch, _check.Findings, only: Tenant);

    /// <param name="features">Declare what may travel.</param>
    /// <param name="check">Has the copy and its keys.</param>
    /// <param name="note">What the copy has said when its signature was checked.</param>
    /// <param name="scratch">A folder that is made here, and removed with the result.</param>
    /// <exception cref="UserError">It is damaged, or contains something that is not its own.</exception>
    public static StagedCopy Load(NodeFeatures features, ArchiveCheck check, BackupNote note, string scratch)
    {
        StagedCopy? copy = null;
        try
        {
            check.Keys.RequireFor(note);
            CopyKeys.RequireOwn(check.Keys, note.Organization!.Value);
            copy = new(features, check, note.Organization.Value, scratch);
            copy.Fill(note);
            return copy;
        }
        catch (Exception fault)
        {
            copy?.Dispose();
            if (IsOfContent(fault)) throw Refusal(check.Backup, fault);
            throw;
        }
    }

    /// <summary>Makes the rows and the entry those of an organization that has arrived at a host.</summary>
    /// <param name="hostKeys">The host's secret and ring, in memory. They get the organization's keys.</param>
    /// <param name="host">The host's tables, which are only read.</param>
    /// <param name="now">The moment of the arrival.</param>
    /// <returns>Why it cannot arrive there.</returns>
    public IReadOnlyList<string> Arrive(NodeKeys hostKeys, DbConnection host, DateTimeOffset now)
    {
        try
        {
            using var secret = hostKeys.OpenSecret();
            var custody = new PersonKeyFiles(secret, hostKeys);
            GiveKeysTo(custody);
            var outlasting = Present?.CarryInto(this, host) ?? [];
            var events = Journal.NewestOffset();
            var travelling = _features.TravellingTables().Select(table => table.Name).Concat(outlasting).ToHashSet();
            foreach (var step in _features.All<RestoreStep>().Where(step => travelling.Contains(step.Table)))
                step.Prepare(Tables, events);
            var data = new MovingData(_features, secret, custody, Journal)
            {
                Organization = WithNewBooks(Organization.Arrived(now)),
                Tables = Tables,
                Host = host,
                HadStopped = Organization.Move is not null,
                GoesBack = Present is not null,
                IsPresentDamaged = Present is { IsDamaged: true },
                Erased = [.. RepeatedErasures.In(_check.Restored).Select(erasure => erasure.Person)],
            };
            foreach (var kind in data.GoesBack ? _features.All<StoredKind>() : []) kind.Fate.CarryOver?.Invoke(data);
            foreach (var step in _features.All<ArrivalStep>()) step.Run(data);
            Present?.CarryAuditInto(this);
            Organization = data.Organization;
            return data.Clashes;
        }
        catch (Exception fault) when (IsOfContent(fault)) { throw Refusal(_check.Backup, fault); }
    }

    /// <summary>The note for undoing its arrival. Call it after <see cref="Arrive"/>.</summary>
    public UnfinishedArrival Arrival() => new(Tenant,
        [.. Tables.Rows("""SELECT "Id" FROM users WHERE "TenantId" <> @p1""", row => row.GetString(0), Tenant.Value)]);

    public bool SharesKey(KeyStore host, string name) => CopyKeys.Share(_secret, host, name);

    public void GiveKeysTo(PersonKeyFiles host) => host.Adopt(_keys, Tenant, _keys.Ring.SeedsOf(Tenant));

    /// <summary>The keys with which it was checked.</summary>
    public PersonKeyFiles Keys => _keys;

    public void GiveListsTo(ICustody host) => CopyKeys.AddLists(_check.Restored, host, person => Tables.Rows("""
        SELECT 1 FROM users WHERE "Id" = @p1 AND "TenantId" = @p2 UNION SELECT 1 FROM guests WHERE "Id" = @p1
        """, _ => true, person.Value, Tenant.Value) is not []);

    /// <summary>Its events, with the offsets that follow one. Call it once, and before <see cref="Rows"/>.</summary>
    public IEnumerable<RowBatch> EventsAfter(long offset) => NewOffsets.Renumber(_features, Events(), Tables, offset);

    /// <summary>The same with offsets that were reserved for them.</summary>
    public IEnumerable<RowBatch> EventsAt(IEnumerable<long> offsets) =>
        NewOffsets.Renumber(_features, Events(), Tables, last: 0, new Queue<long>(offsets));

    /// <summary>Its rows, with the investors and whatever else its arrival adds to the node's own.</summary>
    public IEnumerable<RowBatch> Rows(Func<string, bool>? ofTable = null) => Snapshot.Accounts
        .RowsOf(Tenant, _features.All<FeatureTable>().Where(table => ofTable?.Invoke(table.Name) != false)
            .Select(table => table.Name == "users" ? table with { Owner = TableOwner.Nobody } : table))
        .Select(part => RowBatch.In(part)!);

    public IEnumerable<RowBatch> Documents() => Snapshot.Documents.Parts(full: null)
        .Concat(Present?.DocumentsBeyond(Snapshot.Documents) ?? []).Select(part => RowBatch.In(part)!);

    public void Dispose()
    {
        _snapshot?.Dispose();
        _secret.Dispose();
        PrivateFile.RemoveFolder(_scratch.Folder);
    }

    private IEnumerable<RowBatch> Events() => Snapshot.OwnEvents().Select(part => RowBatch.In(part)!);

    private void Fill(BackupNote note)
    {
        var guard = new CopyGuard(_features, Tenant);
        var heads = Unpack(note, guard);
        Organization = guard.RequireOne(Snapshot.Organizations(), _secret);
        foreach (var table in _features.TravellingTables())
            if (Tables.Scalar($"SELECT 1 FROM {table.Name} WHERE ({table.ConditionFor(Tenant)}) IS NOT TRUE LIMIT 1")
                is not null)
                throw CopyGuard.Foreign($"A row of {table.Name}");
        Snapshot.FindGaps();
        var parts = heads.Append(CopyContent.EntryOf(Organization)).Concat(Snapshot.OwnEvents())
            .Concat(Snapshot.Accounts.RowsOf(Tenant, _features.TravellingTables()))
            .Concat(Snapshot.Documents.Parts(full: null));
        using var replay =
            new BookReplay(_features.Messages, _scratch, _check.Keys, _scratch.In("replay"), _check.Findings);
        foreach (var _ in _check.Progress.Over(_check.Over(parts, note, replay, guard), "Checking the content")) { }
    }

    /// <returns>The heads of its books.</returns>
    private List<ArchivePart> Unpack(BackupNote note, CopyGuard guard)
    {
        PrivateFolder.Create(_scratch.Folder);
        var room = DiskRoom.In(_scratch.Folder, _scratch.Folder);
        var heads = new List<ArchivePart>();
        using var file = new BackupFile(_check.Backup);
        using var loader = new NodeLoader(_features, _scratch, note);
        loader.Begin();
        var parts = _check.Readable(guard.Over(room.Over(file.Parts())), note);
        foreach (var part in _check.Progress.Over(parts, "Unpacking"))
            if (part.Table == RowBatch.Books) heads.Add(part);
            else loader.Add(part);
        if (file.Note.Hash != note.Hash) throw new InvalidDataException("It has changed while it was read.");
        loader.Commit();
        return heads;
    }

    // A quota and the consent to support were agreed with the former host. No copy may use the host's shared keys.
    private static Organization WithNewBooks(Organization organization) => organization with
    {
        BookEditions = [.. organization.BookEditions ?? [], Ids.NewRandom()],
        RestartReason = MoveReason,
        HasOwnKeys = true,
        Quota = null,
        SupportUntil = null,
        Version = organization.Version + 1,
    };

    // Readers trust the form of a node's own data, so a stranger's file can make them fail in any way.
    private static bool IsOfContent(Exception fault) => fault is SqliteException refused
        ? refused.SqliteErrorCode is not (SQLitePCL.raw.SQLITE_FULL or SQLitePCL.raw.SQLITE_IOERR)
        : fault is not (UserError or IOException or UnauthorizedAccessException or DbException
            or OperationCanceledException or OutOfMemoryException);

    private static UserError Refusal(BackupSource backup, Exception fault) => new(
        $"Nothing was loaded, because {backup.Name} is not a sound copy. "
        + $"{Printable.Text(fault.Message[..Math.Min(fault.Message.Length, 300)])} Use another copy.");
}
