using System.Diagnostics.CodeAnalysis;
using Growr.Actors.Feeds;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Hypercore.Replication;

namespace Growr.Actors.Swarm;

/// <summary>The books of one connection: those that its peer may open, and the copies that we fill from it.</summary>
internal sealed class LineBooks(PeerLine line, ICoreCatalog published, BookCopies copies) : ICoreCatalog
{
    private readonly Lock _gate = new();
    private readonly List<(DiscoveryKey Name, ICoreReader Core)> _allowed = [];
    private readonly Dictionary<DiscoveryKey, CopyLease> _served = [];
    private readonly Dictionary<CoreKey, BookExchange> _visited = [];
    private string? _whyEnded;

    public bool TryFind(DiscoveryKey discoveryKey, [NotNullWhen(true)] out ICoreReader? core)
    {
        if (published.TryFind(discoveryKey, out core)) return true;
        lock (_gate) core = _allowed.Find(one => one.Name == discoveryKey).Core ?? Serve(discoveryKey);
        return core is not null;
    }

    public IDisposable Allow(ICoreReader core)
    {
        var entry = (Name: DiscoveryKey.Of(core.Key), SharedCores.ForPeers(core));
        lock (_gate) _allowed.Add(entry);
        return new Undo(_gate, () =>
        {
            _allowed.Remove(entry);
            if (!_allowed.Exists(one => one.Name == entry.Name))
                line.Post((session, now) => session.CloseCore(entry.Name, now));
        });
    }

    public async Task<IVisitedBook?> OpenAsync(CoreKey book, CancellationToken stop)
    {
        var (exchange, visited) = await copies.OnDiskAsync(() => Join(book));
        var isServed = false;
        try { isServed = await exchange.ComparedAsync(stop); }
        finally
        {
            if (!isServed) visited.Dispose();
        }
        return isServed ? visited : null;
    }

    /// <summary>Takes news about copies, which the feeds must not hear; false for all other.</summary>
    public bool TryHear(PeerEvent news)
    {
        var core = (news as PeerEvent.Replicated)?.Core ?? (news as PeerEvent.CoreOpened)?.Core
            ?? (news as PeerEvent.CoreClosed)?.Core;
        if (core is not CopyLease lease) return false;
        lock (_gate)
        {
            if (_visited.TryGetValue(lease.Key, out var exchange) && exchange.Lease == lease) exchange.Hear(news);
            else if (news is PeerEvent.CoreClosed or PeerEvent.Replicated { Event: ReplicationEvent.CloseWanted }
                && _served.GetValueOrDefault(DiscoveryKey.Of(lease.Key)) == lease)
                StopServing(DiscoveryKey.Of(lease.Key));
        }
        return true;
    }

    public void End(string why)
    {
        lock (_gate)
        {
            _whyEnded = why;
            foreach (var exchange in _visited.Values) exchange.End(new PeerLostException(why));
            foreach (var name in _served.Keys.ToList()) StopServing(name);
        }
    }

    private (BookExchange, VisitedBook) Join(CoreKey book)
    {
        lock (_gate)
        {
            if (_whyEnded is { } why) throw new PeerLostException(why);
            var copy = new BookCopy(copies.Storage.Lease(book));
            if (!_visited.TryGetValue(book, out var exchange) || exchange.IsOver || exchange.Lease.Copy.IsOver)
            {
                exchange?.End(new PeerLostException($"Our copy of the book {book} was dropped."));
                _visited[book] = exchange = new BookExchange(book, line);
                exchange.Start();
            }
            exchange.Users++;
            return (exchange, new VisitedBook(exchange, copy, copies, new Undo(_gate, () => Leave(book, exchange))));
        }
    }

    private void Leave(CoreKey book, BookExchange exchange)
    {
        if (--exchange.Users > 0) return;
        exchange.End(new PeerLostException($"The book {book} was closed."));
        exchange.Lease.Dispose();
        if (_visited.GetValueOrDefault(book) == exchange) _visited.Remove(book);
    }

    private CopyLease? Serve(DiscoveryKey name)
    {
        StopServing(name);
        return _whyEnded is null && copies.LeaseServed(name, Changed) is { } lease ? _served[name] = lease : null;

        void Changed() => line.Post((session, now) =>
        {
            bool isDropped;
            lock (_gate) isDropped = _served.GetValueOrDefault(name)?.Copy.IsOver == true && StopServing(name);
            if (isDropped) session.CloseCore(name, now);
            else session.CoreChanged(name, now);
        });
    }

    private bool StopServing(DiscoveryKey name)
    {
        if (_served.Remove(name, out var lease)) lease.Dispose();
        return lease is not null;
    }

    private sealed class Undo(Lock gate, Action undo) : IDisposable
    {
        private Action? _undo = undo;

        public void Dispose()
        {
            lock (gate) Interlocked.Exchange(ref _undo, null)?.Invoke();
        }
    }
}
