using System.Collections.Concurrent;
using Growr.Features.Core.Store;

namespace Growr.Features.Core.Work;

/// <summary>
/// Turns the events of each organization into rows of tables, once: the rows are stored together with how far the
/// journal was read.
/// </summary>
/// <param name="node">Whose journal.</param>
/// <param name="store">Has the tables.</param>
/// <param name="cursor">How far it has read. Its feature declares it with <see cref="Mark.Cursor"/>.</param>
internal sealed class JournalFollower(GrowrNode node, AccountsStore store, Mark<long> cursor)
{
    // Events that gave no row are not worth a commit.
    private readonly ConcurrentDictionary<TenantId, long> _read = [];

    /// <param name="tenant">Whose events.</param>
    /// <param name="read">Says what is to be stored for some events; null for nothing.</param>
    /// <returns>Whether the journal may have more.</returns>
    public async Task<bool> NextAsync(
        TenantId tenant, Func<IReadOnlyList<StoredEvent>, Task<Func<AccountsDb, Task>?>> read)
    {
        var stored = await cursor.ReadAsync(store, tenant);
        if (node.Journal.Read(tenant, Math.Max(stored ?? 0, _read.GetValueOrDefault(tenant)), EventsPerRead)
            is not [.., var last] events)
            return false;
        var change = await read(events);
        if ((change is not null || last.Offset - (stored ?? 0) > UnstoredMax) && !await store.DoAsync(async db =>
            {
                // A former home in a cluster may have been quicker.
                if (!await cursor.MoveAsync(db, tenant, stored, last.Offset))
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
