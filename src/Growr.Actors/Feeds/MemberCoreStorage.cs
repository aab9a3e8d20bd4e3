using System.Collections.Concurrent;
using Growr.Actors.Common;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Actors.Feeds;

/// <summary>
/// The cores of one member of a cluster: those on its disk, where books that the cluster writes change only as was
/// agreed in PostgreSQL. A core that is opened has all of that before anybody reads it.
/// </summary>
/// <param name="local">The cores on the disk; this storage owns them.</param>
/// <param name="keys">The key store that all members have.</param>
/// <param name="commits">What was agreed; this storage owns it.</param>
/// <param name="ownerOf">The organization whose book stands in the core of a name; null for other cores.</param>
/// <param name="sharedNames">Names of user data that a book must have wherever it goes on.</param>
public sealed class MemberCoreStorage(
    ICoreStorage local,
    KeyStore keys,
    BookCommits commits,
    Func<string, TenantId?> ownerOf,
    params IReadOnlyList<string> sharedNames
) : ICoreStorage, IDeletesCores
{
    private readonly ConcurrentDictionary<CoreKey, FencedCore> _open = new();
    private readonly ConcurrentDictionary<CoreKey, OwnBook> _books = new();
    private readonly ConcurrentDictionary<CoreKey, (TenantId Tenant, string Why)> _old = new();

    // Fetched, without news since, and not opened yet.
    private readonly ConcurrentDictionary<CoreKey, bool> _fetched = new();

    // The books that are not kept here, each with whether its length is still to be asked for.
    private readonly ConcurrentDictionary<CoreKey, bool> _leftOut = new();

    // Before any core is opened: from then on nothing is missed.
    private long _moment = commits.ChangedSince(long.MaxValue).Moment;

    public IReadOnlyList<CoreKey> Keys => local.Keys;

    public HeardLengths Heard { get; init; } = new();

    internal BookCommits Commits => commits;

    /// <summary>How many blocks of a copy were seen in the database.</summary>
    public static ulong AgreedLengthOf(ICoreReader copy) => FencedCore.LastOf(copy).LengthBlocks;

    /// <exception cref="IOException">The database is away, or the disk refuses.</exception>
    /// <inheritdoc/>
    public ICoreStore Open(CoreKey key)
    {
        var core = Fenced(key);
        if (!_fetched.TryRemove(key, out _))
            core.CatchUp();
        return core;
    }

    public bool TryFind(DiscoveryKey discoveryKey, out ICoreStore? core)
    {
        core = local.TryFind(discoveryKey, out var found) ? Open(found!.Key) : null;
        return core is not null;
    }

    /// <summary>
    /// Why nothing of an organization may be written: its books go further than the database. Null for an organization
    /// whose opened books are in order.
    /// </summary>
    public string? WhyNotWritten(TenantId tenant) =>
        _old.FirstOrDefault(book => book.Value.Tenant == tenant).Value.Why;

    /// <summary>
    /// Copies on this disk that the database once had and has no more. Only of books whose names nobody has asked the
    /// key store for: ask for those of all organizations first, deleted ones included.
    /// </summary>
    /// <exception cref="IOException">The database is away.</exception>
    public IReadOnlyList<ICoreReader> Forgotten() =>
    [
        .. local.Keys.Where(key => BookOf(key) is null).Select(local.Open)
            .Where(copy => AgreedLengthOf(copy) > 0 && commits.Newest(copy.Key) is null),
    ];

    /// <summary>This member keeps no copy of a book, and follows only its length.</summary>
    /// <param name="book">Its name was asked of the key store.</param>
    /// <param name="heldBlocks">The length of the copy that was here.</param>
    public void LeaveOut(CoreKey book, ulong heldBlocks = 0)
    {
        Heard.Raise(book, heldBlocks);
        _leftOut[book] = true;
    }

    /// <summary>
    /// Asks for the lengths of the books that were left out or changed since the last call, in one statement. A book
    /// that is shorter than it once was stops its organization on this member.
    /// </summary>
    /// <exception cref="IOException">The database is away, or the disk refuses.</exception>
    public void HearLengths()
    {
        var due = _leftOut.Where(book => book.Value && !_open.ContainsKey(book.Key)).Select(book => book.Key).ToList();
        foreach (var (key, length) in due.Zip(due is [] ? [] : commits.LengthsOf(due)))
        {
            // An open book is compared as a whole, and may have been read before this length was written.
            if (_open.ContainsKey(key) || !_leftOut.TryUpdate(key, false, true)) continue;
            Heard.Raise(key, length);
            if (BookOf(key) is { } book && Heard.Of(key) > length)
                Note(book, FencedCore.Explain(book, Heard.Of(key), length));
        }
        Heard.Save();
    }

    void IDeletesCores.Delete(CoreKey key)
    {
        ((IDeletesCores)local).Delete(key);
        _open.TryRemove(key, out _);
        _old.TryRemove(key, out _);
        _leftOut.TryRemove(key, out _);
        Heard.Forget(key);
        _fetched.TryRemove(key, out _);
    }

    public void Dispose()
    {
        commits.Dispose();
        local.Dispose();
    }

    /// <summary>The open books that were changed since the last call, and are not here as they are now.</summary>
    /// <exception cref="IOException">The database is away.</exception>
    internal IReadOnlyList<CoreKey> FindNews()
    {
        var (moment, changed) = commits.ChangedSince(_moment);
        foreach (var found in changed)
            _leftOut.TryUpdate(found.Core, true, false);
        HearLengths();
        _moment = moment;
        var news = changed
            .Where(found => _open.TryGetValue(found.Core, out var core) && core.Last.Number != found.Number)
            .Select(found => found.Core).ToList();
        // The follower's command reaches no core that is not opened yet, so opening it must look again.
        foreach (var key in news)
            _fetched.TryRemove(key, out _);
        return news;
    }

    /// <summary>
    /// Catches books up on a thread of their own, one after the other. One statement brings the first changes of all,
    /// which is everything for small ones.
    /// </summary>
    /// <returns>For each book, a task that fails as <see cref="Open"/> would.</returns>
    internal Dictionary<CoreKey, Task> Fetch(IReadOnlyList<CoreKey> books)
    {
        var first = new Lazy<Dictionary<CoreKey, AskedChanges>>(() => AskFor(books));
        var fetches = books.ToDictionary(key => key, key => new Task(() => Fetch(key, first)));
        if (books is [_, ..])
            _ = Task.Factory.StartNew(
                () => fetches.Values.ToList().ForEach(fetch => fetch.RunSynchronously(TaskScheduler.Default)),
                default, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        return fetches;
    }

    /// <summary>What this cluster writes into a core; null for a core of others.</summary>
    internal OwnBook? BookOf(CoreKey key)
    {
        if (_books.TryGetValue(key, out var book))
            return book;
        // The key store knows a core once somebody has asked for its name.
        if (!keys.TryGetWriter(key, out var writer) || writer.Name is not { } name || ownerOf(name) is not { } tenant)
            return null;
        return _books[key] = new OwnBook(writer, name, tenant, EntityExtractor.ShardOf(tenant));
    }

    internal string? WhyOld(CoreKey key) => _old.TryGetValue(key, out var book) ? book.Why : null;

    /// <summary>Remembers why a book may not be written, or that it may.</summary>
    internal void Note(OwnBook book, string? why)
    {
        if (why is null)
            _old.TryRemove(book.Writer.CoreKey, out _);
        else
            _old[book.Writer.CoreKey] = (book.Tenant, why);
    }

    internal Dictionary<string, ReadOnlyMemory<byte>> SharedData(ICoreReader core)
    {
        var data = new Dictionary<string, ReadOnlyMemory<byte>>();
        foreach (var name in sharedNames.Append(FeedContinuity.AnotherHeadName))
            if (core.TryGetUserData(name, out var value))
                data[name] = value;
        return data;
    }

    private FencedCore Fenced(CoreKey key) => _open.GetOrAdd(key, opened => new FencedCore(local.Open(opened), this));

    private void Fetch(CoreKey key, Lazy<Dictionary<CoreKey, AskedChanges>> first)
    {
        try { Fenced(key).CatchUp(first.Value.GetValueOrDefault(key)); }
        catch
        {
            _fetched.TryRemove(key, out _);
            throw;
        }
    }

    private Dictionary<CoreKey, AskedChanges> AskFor(IReadOnlyList<CoreKey> books)
    {
        var wanted = new List<(CoreKey Core, long Number, ulong HeldBlocks)>();
        foreach (var key in books)
            try
            {
                var core = Fenced(key);
                wanted.Add((key, core.Last.Number, core.Head.LengthBlocks));
                _fetched[key] = true;
            }
            catch (CoreDamagedException) { }     // its own fetch meets the damage again, and the others go on
        var answers = commits.From(wanted);
        return wanted.Select((one, place) => (one.Core, new AskedChanges(one.Number, answers[place]))).ToDictionary();
    }
}

/// <summary>A book that the cluster writes.</summary>
/// <param name="Writer">Signs it.</param>
/// <param name="Name">Under which its key was made.</param>
/// <param name="Tenant">Whose it is.</param>
/// <param name="Slot">Whose home writes it.</param>
internal sealed record OwnBook(FeedWriter Writer, string Name, TenantId Tenant, int Slot);
