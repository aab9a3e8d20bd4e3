using System.Collections.Immutable;
using Akka.Configuration;
using Akka.Persistence;
using Akka.Persistence.Sql;
using Akka.Persistence.Sql.Config;
using Akka.Persistence.Sql.Journal;
using Akka.Persistence.Sql.Journal.Dao;

namespace Growr.Actors.Common;

/// <summary>
/// The journal of Akka.Persistence.Sql, with its tables, its rows and its readers, but a writer of our own: the plugin builds the SQL of each batch anew, which
/// was a quarter of what an application for a loan costs.
/// </summary>
public sealed class JournalWriter : SqlWriteJournal
{
    private readonly ByteArrayJournalSerializer _rows;
    private readonly JournalQueue _queue;

    public JournalWriter(Config config) : base(config)
    {
        var journal = new JournalConfig(config.WithFallback(SqlPersistence.DefaultJournalConfiguration));
        _rows = new ByteArrayJournalSerializer(journal, Context.System.Serialization, journal.PluginConfig.TagSeparator, Ids.NewRandom());
        _queue = new JournalQueue(new JournalDatabase(journal.ConnectionString, journal.ProviderName).OpenForWriting, config.GetString(SqlJournal.HolderKey),
            Context.System.Settings.Setup.Get<HomeSetup>() is { HasValue: true, Value: var setup } ? setup.Fence : null);
    }

    public override Task<long> ReadHighestSequenceNrAsync(string persistenceId, long fromSequenceNr, CancellationToken cancellationToken) => _queue.HighestAsync(persistenceId);

    protected override async Task<IImmutableList<Exception>> WriteMessagesAsync(IEnumerable<AtomicWrite> messages, CancellationToken cancellationToken)
    {
        var written = _rows.Serialize(messages, TimeProvider.System.GetUtcNow().Ticks);
        await _queue.WriteAsync([.. written.Where(one => one.IsSuccess).SelectMany(one => one.Success.Value)]);
        return [.. written.Select(one => one.Failure.Value)];
    }

    protected override void PostStop()
    {
        _queue.Dispose();
        base.PostStop();
    }
}
