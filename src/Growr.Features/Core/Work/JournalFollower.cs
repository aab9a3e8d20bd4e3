using System.Collections.Concurrent;
using Growr.Features.Core.Store;

namespace Growr.Features.Core.Work;

/// <summary>
/// Turns the events of each organization into rows of tables, once: the rows are stored together with how far the
/// journal was read.
/// </summary>
/// <param name="node">Whose journal.</param>
/// <param name="store">Has the tables.</param>
/// <param name="name">Tells followers apart.</param>
internal sealed class JournalFollower(GrowrNode node, AccountsStore store, string name)
{
    // Events that gave no row are not worth a commit.
    private readonly ConcurrentDictionary<TenantId, long> _read = [];

    /// <param name="tenant">Whose events.</param>
    /// <param name="read">Says what is to be stored for some events; null for nothing.</param>
    /// <returns>Whether the journal may have more.</returns>
    public async Task<bool> NextAsync(
        TenantId tenant, Func<IReadOnlyList<StoredEvent>, Task<Func<AccountsDb, Task>?>> read)
    {
        var stored = await store.DoAsync(db => FollowerRow.ReadAsync(db, tenant, name));
        if (node.Journal.Read(tenant, Math.Max(stored, _read.GetValueOrDefault(tenant)), EventsPerRead)
            is not [.., var last] events)
            return false;
        var change = await read(events);
        if ((change is not null || last.Offset - stored > UnstoredMax) && !await store.DoAsync(async db =>
            {
                // A former home in a cluster may have been quicker.
                if (!await FollowerRow.MoveAsync(db, tenant, name, stored, last.Offset))
                    return false;
                await (change?.Invoke(db) ?? Task.CompletedTask);
                return true;
            }))
            return true;
        _read[tenant] = last.Offset;
        return events.Count == EventsPerRead;
    }

    private const int EventsPerRead = 500;
    private const int UnstoredMax = 5_000;
}

/// <summary>How far some work has come for an organization.</summary>
internal sealed class FollowerRow
{
    public required string TenantId { get; init; }
    public required string Name { get; init; }

    /// <summary>An offset of the journal; for reminders the number of a day; for providers an instant.</summary>
    public long Offset { get; set; }

    public static async Task<long> ReadAsync(AccountsDb db, TenantId tenant, string name) =>
        (await db.Followers.FindAsync(tenant.Value, name))?.Offset ?? 0;

    /// <returns>False if it is no longer where it was.</returns>
    public static async Task<bool> MoveAsync(AccountsDb db, TenantId tenant, string name, long from, long to)
    {
        if (await ReadAsync(db, tenant, name) != from)
            return false;
        (await db.Followers.FindAsync(tenant.Value, name)
            ?? db.Followers.Add(new() { TenantId = tenant.Value, Name = name }).Entity).Offset = to;
        return true;
    }
}
