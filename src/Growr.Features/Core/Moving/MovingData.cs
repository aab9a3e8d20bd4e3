using System.Data.Common;
using System.Runtime.Serialization;
using System.Text;
using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Growr.Node.Custody;
using Growr.Node.Hosting;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Core;

/// <summary>
/// One organization's data while its copy is written, or arrives. Features change it here, where they see nobody else's
/// rows and no node runs. The host is the node that it leaves, or the one at which it arrives.
/// </summary>
internal sealed class MovingData(NodeFeatures features, KeyStore secret, PersonKeyFiles custody, DbConnection journal)
{
    /// <summary>What is copied of an event, besides its number.</summary>
    public const string EventColumns =
        "created, deleted, persistence_id, message, tags, manifest, identifier, writer_uuid";

    private const int EventsPerRead = 500;

    private readonly List<string> _clashes = [];

    public required Organization Organization { get; set; }

    /// <summary>A scratch SQLite with the tables of this release, and only the rows that travel.</summary>
    public required DbConnection Tables { get; init; }

    /// <summary>
    /// The host's tables, which are only read. Those of an old host can be of an earlier release. Those of a new one
    /// still have the rows of the same organization, if the copy replaces it.
    /// </summary>
    public required DbConnection Host { get; init; }

    /// <summary>True at an arrival if the organization had stopped for its move before the copy was made.</summary>
    public bool HadStopped { get; init; }

    /// <summary>
    /// True if the organization is at this host, and goes back to the copy. <see cref="Tables"/> then also has the
    /// schema <c>present</c>, with the rows of a copy that was made when it stopped.
    /// </summary>
    public bool GoesBack { get; init; }

    /// <summary>True if damage keeps something from being carried over.</summary>
    public bool IsPresentDamaged { get; init; }

    /// <summary>Leaves out events that cannot be read. The check of a copy reports them.</summary>
    public bool SkipsDamage { get; init; }

    /// <summary>
    /// Erased people whom earlier copies may contain. A leaving step adds those who belong to the node, the copy's keys
    /// list them, and the arrival of an earlier copy gets them from those keys.
    /// </summary>
    public HashSet<ActorId> Erased { get; init; } = [];

    public TenantId Tenant => Organization.Id;

    public NodeFeatures Features => features;

    /// <summary>The host's secret, with the organization's seeds.</summary>
    public KeyStore Secret => secret;

    /// <summary>The host's data keys, with the keys of the organization and its people.</summary>
    public PersonKeyFiles Custody => custody;

    public AccountKeys Keys => field ??= new(secret, custody.Ring, new KeyOwners(
        tenant => tenant == Tenant ? Organization : null, tenant => CarriedAnswers.Read(Tables, tenant)));

    public IReadOnlyList<string> Clashes => _clashes;

    /// <summary>Gives a reason why the organization cannot arrive. All are listed, and nothing is loaded.</summary>
    public void Clash(string sentence) => _clashes.Add(sentence);

    /// <summary>Changes <see cref="Tables"/> through their rows.</summary>
    public void Change(Action<AccountsDb> change)
    {
        using var db = new AccountsDb(AccountsDb.Sqlite(features, Tables.ConnectionString));
        db.Database.SetDbConnection(Tables);
        db.Database.AutoTransactionBehavior = AutoTransactionBehavior.Never;
        change(db);
        db.SaveChanges();
    }

    /// <summary>Streams its events of some kinds of entity, or of all, oldest first.</summary>
    public IEnumerable<StoredEvent> Events(params string[] kinds) =>
        EventsWhere(string.Join(" OR ", kinds.DefaultIfEmpty("%").Select(IsOfKind)));

    /// <summary>The same for one type of event. The others are not decoded.</summary>
    public IEnumerable<(EntityId Entity, T Event)> Events<T>() where T : IDomainEvent =>
        EventsWhere($"manifest = '{features.Messages.Of(typeof(T)).Manifest}'")
            .Select(stored => (stored.Entity, (T)stored.Event));

    public IEnumerable<T> EventsOf<T>(EntityId entity) =>
        JournalReader.ReadFrom(journal, features.Messages, [entity], long.MaxValue).Select(stored => (T)stored.Event);

    public IEnumerable<EntityId> Entities(string kind) =>
        EventsWhere($"sequence_number = 1 AND {IsOfKind(kind)}").Select(stored => stored.Entity);

    /// <summary>Streams the stored JSON of all its events.</summary>
    public IEnumerable<string> EventTexts() => Pages(
        after => journal.MessagesWhere(Next("true"), Tenant.Value, after),
        stored => stored.Offset).Select(stored => Encoding.UTF8.GetString(stored.Json));

    /// <summary>
    /// When it goes back, adds the present events of one type that the backup lacks to the end of their entities.
    /// </summary>
    public void Repeat<T>(Func<EntityId, T, bool> isMeant) where T : IDomainEvent
    {
        var type = features.Messages.Of(typeof(T));
        var lost = journal.Rows("""
            SELECT ordering, persistence_id, message FROM present.journal WHERE manifest = @p1
                AND (persistence_id, message) NOT IN
                    (SELECT persistence_id, message FROM main.journal WHERE manifest = @p1)
            ORDER BY ordering
            """, row => (row.GetInt64(0), row.GetString(1), (byte[])row.GetValue(2)), type.Manifest);
        foreach (var (offset, id, json) in lost)
            if (EntityId.TryParse(id, out var entity) && ReadIfSound(type.Manifest, json) is T happened
                && isMeant(entity, happened))
                journal.Run($"""
                    INSERT INTO main.journal (sequence_number, {EventColumns})
                    SELECT (SELECT max(sequence_number) + 1 FROM main.journal WHERE persistence_id = @p2),
                        {EventColumns} FROM present.journal WHERE ordering = @p1
                    """, offset, id);
    }

    /// <summary>Null for an event that is damaged.</summary>
    private IDomainEvent? ReadIfSound(string manifest, byte[] json)
    {
        try { return features.Messages.Named(manifest).Read(json) as IDomainEvent; }
        catch (SerializationException) { return null; }
    }

    private static string IsOfKind(string kind) => $"persistence_id LIKE '%/{kind}/%'";

    private IEnumerable<StoredEvent> EventsWhere(string condition) => Pages(
        after => ReadAfter(condition, after), stored => stored.Offset).Select(stored => stored.Event)
        .OfType<StoredEvent>();

    private List<(long Offset, StoredEvent? Event)> ReadAfter(string condition, long after)
    {
        try
        {
            return JournalReader.ReadWhere(journal, features.Messages, Next(condition), [Tenant.Value, after])
                .ConvertAll(stored => (stored.Offset, (StoredEvent?)stored));
        }
        catch (SerializationException) when (SkipsDamage)
        {
            return JournalReader.OffsetsWhere(journal, Next(condition), [Tenant.Value, after])
                .ConvertAll(offset => (offset, ReadIfSound(offset)));
        }
    }

    private StoredEvent? ReadIfSound(long offset)
    {
        try { return JournalReader.ReadWhere(journal, features.Messages, "ordering = @p1", [offset])[0]; }
        catch (SerializationException) { return null; }
    }

    private string Next(string condition) => $"{JournalQueries.OwnerOf(journal is SqliteConnection)} = @p1 "
        + $"AND ordering > @p2 AND ({condition}) ORDER BY ordering LIMIT {EventsPerRead}";

    private IEnumerable<T> Pages<T>(Func<long, List<T>> readAfter, Func<T, long> offsetOf)
    {
        if (!journal.Has("journal")) yield break;
        for (var after = 0L; ;)
        {
            var events = readAfter(after);
            foreach (var stored in events) yield return stored;
            if (events.Count < EventsPerRead) yield break;
            after = offsetOf(events[^1]);
        }
    }
}
