using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Hypercore.Log;
using Growr.Node.Jobs;

namespace Growr.Node.Running;

/// <summary>
/// A node with many organizations is ready before their books are open. A request, a callback or a woken job opens its
/// own organization at once, and this job opens the others, a few at a time. Only then do the other jobs search
/// through all organizations, so that those that are asked for do not wait behind them.
/// </summary>
internal sealed class OpeningJob(GrowrNode node) : Job<TenantId>("opening")
{
    // Each waits for disk and journal; more would wait for each other longer than anybody is given.
    private static readonly ParallelOptions SomeAtATime = new() { MaxDegreeOfParallelism = 16 };

    private readonly ConcurrentDictionary<TenantId, bool> _untried = [];
    private readonly Lock _turn = new();
    private Task? _sharing;

    /// <summary>Whether some organization has not had its turn.</summary>
    public bool IsUnderWay => !_untried.IsEmpty;

    public override bool RunsInDoubt => true;

    public override bool WaitsForOpening => false;

    public override int KeysAtOnceMax => 2;

    public override TimeSpan FindEvery => Timeout.InfiniteTimeSpan;

    /// <summary>Opens the books at the start of the node, unless they can wait.</summary>
    /// <param name="newest">The offset of the journal's newest event, before anybody wrote another one.</param>
    /// <exception cref="UserError">The journal is an old copy.</exception>
    public async Task BeginAsync(long newest)
    {
        // A member compares its books with the database, and a restored node with what its peers hold.
        if (node.Organizations.Count > node.Settings.OpenedAtStartMax && node.Homes is null && !node.IsRestored
            && IsNoCoreAhead(newest))
        {
            foreach (var (tenant, books) in node.Books)
            {
                _untried[tenant] = true;
                books.Write(node, isClosed: true);
            }
            return;
        }
        await Parallel.ForEachAsync(node.Books, SomeAtATime, async (books, _) =>
            await (node.Homes?.Books.OpenAsync(books.Key, books.Value.Cores) ?? books.Value.Cores.OpenAsync()));
        if (node.Homes is not null) return;
        var written = node.Books.Where(one => !node.Guard.IsGoingBack(one.Key)).Select(one => one.Value.WrittenTo);
        node.Folder.RequireNewestJournal(newest, written.DefaultIfEmpty().Max());
        foreach (var books in node.Books.Values)
            books.Write(node);
    }

    /// <summary>The node is ready. When it returns, all books can be read, and the job starts their writers.</summary>
    /// <returns>Stops the job when it is disposed.</returns>
    /// <exception cref="IOException">A core cannot be opened.</exception>
    public async Task<IAsyncDisposable> WarmUpAsync()
    {
        if (IsUnderWay)
        {
            await ShareAsync();
            foreach (var books in node.Books.Values)
                node.Announce(books);
        }
        return node.Get<Scheduler>().Start(IsUnderWay ? [this] : []);
    }

    /// <summary>A peer that asks in the first seconds must not be told that a book is unknown.</summary>
    [SuppressMessage("Usage", "VSTHRD002", Justification = "The protocol finds cores without await.")]
    public void WaitUntilShared()
    {
        if (IsUnderWay) Task.WaitAny([ShareAsync()], GrowrNode.Deadline);
    }

    public override Task<IEnumerable<TenantId>> FindAsync() => Found(_untried.Keys);

    public override async Task<Next> RunAsync(TenantId key, CancellationToken stop)
    {
        try { await node.OpenAsync(key).WaitAsync(stop); }
        finally
        {
            // One that fails is tried again, but holds up nobody.
            if (_untried.TryRemove(key, out _) && !IsUnderWay) node.Get<Scheduler>().EndOpening();
        }
        return Next.Done;
    }

    // A stopped organization is opened too, so that its books are written as far as they can be.
    protected override TenantId? OwnerOf(TenantId key) => null;

    private Task ShareAsync()
    {
        lock (_turn)
            return _sharing ??= Task.Run(async () =>
            {
                // One at a time, because those that requests wait for go through the same catalog.
                foreach (var books in node.Books.Values)
                    await books.Cores.OpenAsync();
            });
    }

    /// <summary>
    /// An old journal must be found before any organization writes, because new events would hide the gap for all.
    /// This needs no keys. It also looks at books that were given up, so a start that finds anything looks closer.
    /// </summary>
    private bool IsNoCoreAhead(long newest)
    {
        var cores = node.Folder.Cores;
        try { return cores.Keys.All(key => BookWriter.OffsetOf(cores.Open(key)) <= newest); }
        catch (CoreDamagedException) { return false; }
    }
}
