using System.Collections.Immutable;
using Akka.Actor;
using Akka.Configuration;
using Akka.Persistence;
using Akka.Persistence.Sql;
using Akka.Persistence.Sql.Config;
using Akka.Persistence.Sql.Journal;
using Akka.Persistence.Sql.Journal.Dao;

namespace Growr.Actors.Common;

/// <summary>
/// The journal of Akka.Persistence.Sql, with its tables, its rows and its readers, but a writer of our own: the plugin builds the SQL of each batch anew, which
/// was a quarter of what an application for a loan costs. Entities are replayed by plain SQL, too: the plugin's first
/// query takes seconds to compile.
/// </summary>
public sealed class JournalWriter : SqlWriteJournal
{
    private readonly ByteArrayJournalSerializer _rows;
    private readonly JournalQueue _queue;
    private readonly AwakeEntities _awake = AwakeEntities.In(Context.System);
    private readonly Database _database;
    private readonly TimeProvider _clock;
    private readonly HoleCheck? _holes;

    public JournalWriter(Config config) : base(config)
    {
        var journal = new JournalConfig(config.WithFallback(SqlPersistence.DefaultJournalConfiguration));
        _rows = new ByteArrayJournalSerializer(journal, Context.System.Serialization, journal.PluginConfig.TagSeparator, Ids.NewRandom());
        var setup = Context.System.Settings.Setup.Get<JournalSetup>().Value;
        (_database, _clock) = (setup.Database, setup.Clock);
        _holes = Context.System.Settings.Setup.Get<HoleCheck>() is { HasValue: true } found ? found.Value : null;
        _queue = new JournalQueue(_database.OpenForWriting, _database as PostgresDatabase, setup.Homes);
    }

    /// <summary>Starts the journal, which otherwise starts with the first entity.</summary>
    public static Task StartAsync(ActorSystem system) =>
        Persistence.Instance.Apply(system).JournalFor(null).Ask(new Started(), TimeSpan.FromMinutes(2));

    public override async Task ReplayMessagesAsync(
        IActorContext context, string persistenceId, long fromSequenceNr, long toSequenceNr, long max,
        Action<IPersistentRepresentation> recoveryCallback)
    {
        var serialization = context.System.Serialization;
        var next = Math.Max(fromSequenceNr, 1);
        // SQLite answers on the caller's thread, which may be the journal's.
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        for (var left = max; left > 0; left -= ReplayedMax)
        {
            var rows = await _database.ReadAsync(
                new(Replay, persistenceId, next, toSequenceNr, Math.Min(left, ReplayedMax)),
                row => (row.GetInt64(0), (byte[])row.GetValue(1), row.GetInt32(2), row.GetString(3)));
            foreach (var (number, message, serializer, manifest) in rows)
            {
                if (number != next) _holes?.RequireAccepted(EntityId.Parse(persistenceId));
                var @event = serialization.Deserialize(message, serializer, manifest);
                recoveryCallback(new Persistent(@event, number, persistenceId));
                next = number + 1;
            }
            if (rows.Count < ReplayedMax) return;
        }
    }

    public override Task<long> ReadHighestSequenceNrAsync(string persistenceId, long fromSequenceNr, CancellationToken cancellationToken) => _queue.HighestAsync(persistenceId);

    protected override async Task<IImmutableList<Exception>> WriteMessagesAsync(IEnumerable<AtomicWrite> messages, CancellationToken cancellationToken)
    {
        var written = _rows.Serialize(messages, _clock.GetUtcNow().Ticks);
        var rows = written.Where(one => one.IsSuccess).SelectMany(one => one.Success.Value).ToList();
        foreach (var row in rows) _awake.Compare(row.PersistenceId, row.Message);
        await _queue.WriteAsync(rows);
        return [.. written.Select(one => one.Failure.Value)];
    }

    protected override bool ReceivePluginInternal(object message)
    {
        if (message is not Started) return base.ReceivePluginInternal(message);
        Sender.Tell(message);
        return true;
    }

    protected override void PostStop()
    {
        _queue.Dispose();
        base.PostStop();
    }

    private const int ReplayedMax = 1_000;

    // PostgreSQL keeps a plan that it made for an empty journal. Only the unique index can compare these pairs.
    private const string Replay = """
        SELECT sequence_number, message, identifier, manifest FROM journal
        WHERE (persistence_id, sequence_number) >= (@p1, @p2) AND (persistence_id, sequence_number) <= (@p1, @p3)
        ORDER BY persistence_id, sequence_number LIMIT @p4
        """;

    private sealed record Started : INoSerializationVerificationNeeded;
}
