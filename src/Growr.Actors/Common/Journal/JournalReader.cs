using System.Data;
using System.Data.Common;
using System.Text.Json;
using Akka.Actor;
using Microsoft.Data.Sqlite;

namespace Growr.Actors.Common;

/// <summary>
/// Reads what an organization's entities stored, in its order, from an index by organization: what others store costs it nothing. One for a whole node, with the
/// watch that tells each organization's reader when there is more.
/// </summary>
public sealed class JournalReader
{
    private readonly Database _database;
    private readonly WireSerializer _wire;
    private readonly AwakeEntities _awake;
    private readonly HoleCheck? _holes;
    private readonly Lock _turn = new();
    private volatile bool _isIndexed;

    public JournalReader(ActorSystem system, Database database)
    {
        (_database, _wire, _awake) = (database, WireSerializer.In(system), AwakeEntities.In(system));
        _holes = system.Settings.Setup.Get<HoleCheck>() is { HasValue: true } found ? found.Value : null;
        Watch = system.ActorOf(Props.Create(() => new JournalWatch(this)));
    }

    /// <summary>Takes <see cref="JournalWatch.Follow"/>.</summary>
    internal IActorRef Watch { get; }

    /// <summary>Hears that an organization's books cannot get past an event.</summary>
    public Action<TenantId, Exception> Unreadable { get; init; } = (_, _) => { };

    /// <summary>Whether the operator has accepted that events of an entity are missing.</summary>
    internal bool IsHoleAccepted(EntityId entity) => _holes?.IsAccepted(entity) == true;

    /// <summary>Tells followers now of the events that are being gathered for a moment.</summary>
    public Task AnnounceAsync() => Watch.Ask(new JournalWatch.AnnounceNow());

    /// <summary>The next events of an organization, oldest first.</summary>
    /// <param name="tenant">Whose.</param>
    /// <param name="after">The offset of the last one that is known; 0 to begin with.</param>
    /// <param name="max">How many at most.</param>
    /// <exception cref="DbException">The database is away.</exception>
    public IReadOnlyList<StoredEvent> Read(TenantId tenant, long after, int max)
    {
        if (!IsThere())
            return [];
        using var connection = _database.Open();
        return connection.Rows(
            $"SELECT {Columns} FROM journal WHERE {_database.OwnerOf()} = @p1 AND ordering > @p2 "
            + $"ORDER BY ordering LIMIT {max}",
            EventOf, tenant.Value, after);
    }

    /// <summary>The events of one entity that are of some types, oldest first. The others are not decoded.</summary>
    /// <exception cref="DbException">The database is away.</exception>
    public IReadOnlyList<StoredEvent> ReadSome(EntityId entity, IEnumerable<WireType> types) =>
        ReadSome([entity], types);

    /// <summary>The same for several entities.</summary>
    /// <exception cref="DbException">The database is away.</exception>
    public IReadOnlyList<StoredEvent> ReadSome(IReadOnlyCollection<EntityId> entities, IEnumerable<WireType> types)
    {
        using var connection = _database.Open();
        var (among, names) = Among(connection, entities);
        var manifests = string.Join(", ", types.Select(type => $"'{type.Manifest}'"));
        return connection.Rows(
            $"SELECT {Columns} FROM journal WHERE persistence_id {among} AND manifest IN ({manifests}) "
            + "ORDER BY persistence_id, sequence_number", EventOf, names);
    }

    /// <summary>
    /// An entity's events of one type after a number, oldest first. Its newest event follows whatever its type, so
    /// that the caller knows where to read on.
    /// </summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    public IReadOnlyList<StoredEvent> ReadAfter<TEvent>(EntityId entity, long seq) where TEvent : IDomainEvent =>
        _database.Use(connection => connection.Rows(
            $"""
            SELECT {Columns} FROM journal WHERE persistence_id = @p1 AND sequence_number > @p2 AND (manifest = @p3
                OR sequence_number = (SELECT max(sequence_number) FROM journal WHERE persistence_id = @p1))
            ORDER BY sequence_number
            """,
            EventOf, $"{entity}", seq, _wire.Types.Of(typeof(TEvent)).Manifest));

    /// <summary>The events of some entities up to an offset, oldest first.</summary>
    /// <exception cref="DbException">The database is away.</exception>
    public IReadOnlyList<StoredEvent> ReadOf(IEnumerable<EntityId> entities, long upTo)
    {
        EntityId[] wanted = [.. entities];
        if (wanted is [] || upTo == 0) return [];
        using var connection = _database.Open();
        return ReadFrom(connection, wanted, upTo, EventOf);
    }

    /// <summary>The same without a running node.</summary>
    public static IReadOnlyList<StoredEvent> ReadFrom(
        DbConnection connection, WireTypes types, IEnumerable<EntityId> entities, long upTo) =>
        ReadFrom(connection, entities, upTo, row => EventOf(row, types));

    /// <summary>The events that meet an SQL condition, without a running node.</summary>
    public static List<StoredEvent> ReadWhere(
        DbConnection connection, WireTypes types, string where, ReadOnlySpan<object> values) =>
        connection.Rows($"SELECT {Columns} FROM journal WHERE {where}", row => EventOf(row, types), values);

    /// <summary>The offsets of the same events, which it does not decode.</summary>
    public static List<long> OffsetsWhere(DbConnection connection, string where, ReadOnlySpan<object> values) =>
        connection.Rows($"SELECT ordering FROM journal WHERE {where}", row => row.GetInt64(0), values);

    private static StoredEvent EventOf(IDataRecord row, WireTypes types) => new(
        row.GetInt64(0), EntityId.Parse(row.GetString(1)), row.GetInt64(2),
        (IDomainEvent)types.Named(row.GetString(3)).Read((byte[])row.GetValue(4)));

    private static List<StoredEvent> ReadFrom(
        DbConnection connection, IEnumerable<EntityId> entities, long upTo, Func<IDataRecord, StoredEvent> read)
    {
        var (among, names) = Among(connection, entities);
        // With the sum, no plan goes through the whole journal in its order.
        var events = connection.Rows(
            $"SELECT {Columns} FROM journal WHERE persistence_id {among} AND ordering + 0 <= @p2",
            read, names, upTo);
        return [.. events.OrderBy(one => one.Offset)];
    }

    /// <summary>Those entities that end with an event of one type, apart from later ones of another type.</summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    public List<EntityId> EndingWith<TLast, TIgnored>(IReadOnlyCollection<EntityId> entities)
        where TLast : IDomainEvent
        where TIgnored : IDomainEvent => entities.Count == 0 ? [] : _database.Use(connection =>
    {
        var (among, names) = Among(connection, entities);
        return connection.Rows(
            $"""
            SELECT persistence_id FROM journal AS one WHERE persistence_id {among} AND manifest = @p2 AND NOT EXISTS (
                SELECT 1 FROM journal
                WHERE persistence_id = one.persistence_id AND sequence_number > one.sequence_number AND manifest <> @p3)
            """,
            row => EntityId.Parse(row.GetString(0)),
            names, _wire.Types.Of(typeof(TLast)).Manifest, _wire.Types.Of(typeof(TIgnored)).Manifest);
    });

    /// <summary>The number of each entity's newest event; 0 before its first.</summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    public List<(EntityId Entity, long Version)> VersionsOf(IReadOnlyCollection<EntityId> entities) =>
        entities.Count == 0 ? [] : _database.Use(connection => connection.Rows(
            $"""
            SELECT wanted.value,
                coalesce((SELECT max(sequence_number) FROM journal WHERE persistence_id = wanted.value), 0)
            FROM {(connection is SqliteConnection ? "json_each(@p1) AS wanted" : "unnest(@p1) AS wanted(value)")}
            """,
            row => (EntityId.Parse(row.GetString(0)), row.GetInt64(1)),
            Among(connection, entities).Names));

    /// <summary>The condition that an entity is among some, and its first parameter.</summary>
    private static (string Among, object Names) Among(DbConnection connection, IEnumerable<EntityId> entities)
    {
        var names = entities.Select(id => id.ToString()).ToArray();
        return connection is SqliteConnection
            ? ("IN (SELECT value FROM json_each(@p1))", JsonSerializer.Serialize(names))
            : ("= ANY(@p1)", names);
    }

    private StoredEvent EventOf(IDataRecord row)
    {
        var (id, seq) = (EntityId.Parse(row.GetString(1)), row.GetInt64(2));
        var known = _awake.Recall(id, seq);
        var @event = known?.Event ?? (IDomainEvent)_wire.FromBinary((byte[])row.GetValue(4), row.GetString(3));
        return new StoredEvent(row.GetInt64(0), id, seq, @event) { State = known?.State };
    }

    private const string Columns = "ordering, persistence_id, sequence_number, manifest, message";

    /// <summary>The offset of the newest event of all organizations; 0 before the first.</summary>
    public long NewestOffset() => _database.NewestOffset();

    /// <summary>Which organizations stored something after an offset, none without one, and the newest offset.</summary>
    internal (IReadOnlyCollection<TenantId> Tenants, long Newest) GrownSince(long? offset)
    {
        var newest = _database.NewestOffset();
        if (offset is not { } seen || newest <= seen)
            return ([], newest);
        using var connection = _database.Open();
        return (
            [
                .. connection
                    .Rows(
                        "SELECT persistence_id FROM journal WHERE ordering > @p1 AND ordering <= @p2",
                        row => EntityId.Parse(row.GetString(0)).Tenant,
                        seen,
                        newest
                    )
                    .Distinct(),
            ],
            newest
        );
    }

    // The journal makes its table when it is first used.
    private bool IsThere()
    {
        if (_isIndexed)
            return true;
        lock (_turn)
        {
            if (_isIndexed || _database.NewestOffset() == 0)
                return _isIndexed;
            using var connection = _database.OpenForWriting();
            connection.MakeIndex("journal_organization", $"journal (({_database.OwnerOf()}), ordering)");
            return _isIndexed = true;
        }
    }
}

/// <summary>One event as the journal has it.</summary>
/// <param name="Offset">Its place in the whole journal; grows, with gaps.</param>
/// <param name="Entity">Whose it is.</param>
/// <param name="Seq">Its number within the entity, from 1.</param>
/// <param name="Event">What happened.</param>
public sealed record StoredEvent(long Offset, EntityId Entity, long Seq, IDomainEvent Event)
{
    /// <summary>The state that it led to, if its entity has just told that.</summary>
    internal object? State { get; init; }
}
