using Growr.Actors.Common;
using Growr.Node.Documents;

namespace Growr.Node.Tenancy;

/// <summary>Measures what one organization stores. Each event is read once.</summary>
internal sealed class StorageMeter(TenantId tenant, TenantTables tables, IDocuments documents)
{
    private readonly Lock _lock = new();
    private Task<long>? _bytes;
    private DateTimeOffset _measuredAt;
    private long _offset;
    private long _eventBytes;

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
        var events = $"""
            SELECT COALESCE(SUM(length(message)), 0), COALESCE(MAX(ordering), @p2)
            FROM journal WHERE {tables.OwnerOf()} = @p1 AND ordering > @p2
            """;
        var (added, newest) = tables.Events.Use(connection =>
            connection.Rows(events, row => (row.GetInt64(0), row.GetInt64(1)), tenant.Value, _offset)[0]);
        (_eventBytes, _offset) = (_eventBytes + added, newest);
        var accounts = tables.Accounts.Use(connection =>
            connection.Rows(Accounts, row => row.GetInt64(0), tenant.Value, PersonBytes, AuditEntryBytes)[0]);
        return _eventBytes + accounts + documents.BytesOf(tenant);
    }

    private const string Accounts = """
        SELECT (SELECT COUNT(*) FROM users WHERE "TenantId" = @p1) * @p2
            + (SELECT COALESCE(MAX("Seq"), 0) FROM audit WHERE "TenantId" = @p1) * @p3
        """;

    // These rows differ little in size, and counting them takes an index only.
    private const long PersonBytes = 1_000;
    private const long AuditEntryBytes = 300;
}
