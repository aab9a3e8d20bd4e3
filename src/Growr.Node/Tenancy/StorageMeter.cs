using System.Data.Common;
using Akka.Actor;
using Akka.Event;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Node.Documents;

namespace Growr.Node.Tenancy;

/// <summary>Measures what one organization stores. Each event is read once, also across restarts.</summary>
internal sealed class StorageMeter(TenantId tenant, TenantTables tables, IDocuments documents, ActorSystem system)
{
    private readonly Lock _lock = new();
    private Task<long>? _bytes;
    private DateTimeOffset _measuredAt;
    private long _offset;
    private long _eventBytes;
    private long _storedBytes;

    private CheckpointStore? Checkpoints => CheckpointStore.In(system);

    private EntityId Owner => new(tenant, "storage", "meter");

    /// <summary>The last measurement, or a new one if that is too old. One runs at a time.</summary>
    public Task<long> BytesAsync(DateTimeOffset now, TimeSpan ageMax)
    {
        lock (_lock)
        {
            if (_bytes is null || _bytes.IsFaulted || (_bytes.IsCompleted && (now - _measuredAt).Duration() >= ageMax))
                (_bytes, _measuredAt) = (Task.Run(Measure), now);
            return _bytes;
        }
    }

    private long Measure()
    {
        if (_offset == 0 && Checkpoints?.Find(Owner) is { } found && found.Read(Part, typeof(long)) is long bytes)
            (_offset, _eventBytes, _storedBytes) = (found.Mark.Offset, bytes, bytes);
        var (added, newest) = tables.Events.Use(connection => connection.SizeAfter(tenant, _offset));
        (_eventBytes, _offset) = (_eventBytes + added, newest);
        if (_eventBytes - _storedBytes > UnstoredBytesMax && Checkpoints is { } store)
            Keep(store);
        var accounts = tables.Accounts.Use(connection =>
            connection.Rows(Accounts, row => row.GetInt64(0), tenant.Value, PersonBytes, AuditEntryBytes)[0]);
        return _eventBytes + accounts + documents.BytesOf(tenant);
    }

    private void Keep(CheckpointStore store)
    {
        try
        {
            var mark = JournalMark.At(store.Database.Journal, _offset);
            store.Begin(Owner).Store(mark, new Dictionary<string, object> { [Part] = _eventBytes });
            _storedBytes = _eventBytes;
        }
        catch (Exception fault) when (fault is DbException or CheckpointException)
        {
            Logging.GetLogger(system, typeof(StorageMeter))
                .Warning(fault, "The size of {0} is measured again after the next start", tenant);
        }
    }

    private const string Part = "events";
    private const long UnstoredBytesMax = 100_000;

    private const string Accounts = """
        SELECT (SELECT COUNT(*) FROM users WHERE "TenantId" = @p1) * @p2
            + (SELECT COALESCE(MAX("Seq"), 0) FROM audit WHERE "TenantId" = @p1) * @p3
            + (SELECT CAST(COALESCE(SUM("Bytes"), 0) AS BIGINT) FROM attachments WHERE "TenantId" = @p1)
        """;

    // These rows differ little in size, and counting them takes an index only.
    private const long PersonBytes = 1_000;
    private const long AuditEntryBytes = 300;
}
