using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Core.Work;

/// <summary>
/// A job whose work waits as rows in a table. A run collects new rows, takes a batch of those that are due, and works
/// on them. The work must delete each row or store its next time; otherwise the row is taken again at once.
/// </summary>
/// <typeparam name="TKey">Each key is a queue of its own.</typeparam>
/// <typeparam name="TRow">It has the column <c>DueAt</c>, which is null while the row waits for no time.</typeparam>
internal abstract class DueQueue<TKey, TRow>(string name, int batchMax, AccountsStore store, TimeProvider clock)
    : Job<TKey>(name) where TKey : notnull where TRow : class
{
    protected AccountsStore Store => store;

    protected DateTimeOffset Now => clock.GetUtcNow();

    public override async Task<Next> RunAsync(TKey key, CancellationToken stop)
    {
        var (hasMore, now) = (await CollectAsync(key, stop), Now);
        var first = await store.DoAsync(db => Rows(db, key).Select(row => EF.Property<DateTimeOffset?>(row, DueAt))
            .Where(at => at != null).OrderBy(at => at).FirstOrDefaultAsync(stop));
        if (first is null || first > now)
            return hasMore ? Next.Now : first is { } later ? Next.At(later) : Next.OnEvent;
        var due = await store.DoAsync(db => Rows(db, key).AsNoTracking()
            .Where(row => EF.Property<DateTimeOffset?>(row, DueAt) <= now).Take(batchMax).ToListAsync(stop));
        if (due is not [])
            await WorkAsync(key, due, stop);
        return Next.Now;
    }

    /// <summary>Makes rows due, usually by a <see cref="JournalFollower"/>.</summary>
    /// <returns>Whether there may be more to collect.</returns>
    protected virtual Task<bool> CollectAsync(TKey key, CancellationToken stop) => Task.FromResult(false);

    /// <summary>The rows of a key, in the order in which the due ones are taken.</summary>
    protected abstract IOrderedQueryable<TRow> Rows(AccountsDb db, TKey key);

    protected abstract Task WorkAsync(TKey key, List<TRow> due, CancellationToken stop);

    /// <summary>Stores what comes next for a row, unless it has changed since it was read.</summary>
    /// <param name="read">The row as it was taken.</param>
    /// <param name="next">Sets its next time, or removes it.</param>
    /// <param name="anyway">Runs first, and also for a row that has changed.</param>
    /// <returns>The stored row; null if it had changed or was gone.</returns>
    protected Task<T?> StoreNextAsync<T>(T read, Action<AccountsDb, T> next, Action<T>? anyway = null)
        where T : class, IVersionedRow => store.DoAsync(async db =>
    {
        if (await db.FindAsync<T>(read.PrimaryKey()) is not { } row)
            return null;
        var isUnchanged = row.Version == read.Version;
        anyway?.Invoke(row);
        if (isUnchanged)
            next(db, row);
        if (isUnchanged || anyway is not null)
            row.Version++;
        return isUnchanged ? row : null;
    });

    private const string DueAt = nameof(DueAt);
}

/// <summary>A row of a queue that others can change while it is worked on.</summary>
internal interface IVersionedRow
{
    long Version { get; set; }

    object[] PrimaryKey();
}
