using System.Threading.Channels;
using Growr.Actors.Feeds;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Replication;

namespace Growr.Actors.Swarm;

/// <summary>
/// One copy while it is open to one peer: stores what arrives, and lets any thread wait for it. What waits to be stored
/// is bounded by the requests that replication keeps in flight.
/// </summary>
internal sealed class BookExchange
{
    private static readonly ReplicationOptions Options = new() { ComparesLogs = true, OnlyGrows = true };

    private readonly PeerLine _line;
    private readonly DiscoveryKey _name;
    private readonly Channel<ReceivedAnswers> _arrived = Channel.CreateUnbounded<ReceivedAnswers>();
    private TaskCompletionSource _change = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private Exception? _failure;
    private volatile bool _isCompared;
    private volatile bool _isRejected;
    private long _receivedBytes;
    private ulong _remoteBlocks;

    public BookExchange(CoreKey book, PeerLine line)
    {
        (_line, _name) = (line, DiscoveryKey.Of(book));
        Lease = line.Network.Copies.Storage.Lease(book, line.Network.Copies.IsServed(book), Wake);
        Replica = new Replica(Lease);
    }

    public CopyLease Lease { get; }

    public Replica Replica { get; }

    /// <summary>How many have it open on this connection. Belongs to <see cref="LineBooks"/>.</summary>
    public int Users { get; set; }

    public bool IsOver => Volatile.Read(ref _failure) is not null;

    /// <summary>Bytes of all blocks that the peer has sent.</summary>
    public long ReceivedBytes => Volatile.Read(ref _receivedBytes);

    public void Start()
    {
        _line.Post((session, now) => session.Open(Replica, Options, now));
        _ = StoreAsync().ContinueWith(
            stored => End(stored.Exception!.GetBaseException()), CancellationToken.None,
            TaskContinuationOptions.OnlyOnFaulted, TaskScheduler.Default);
    }

    /// <returns>False if the peer does not serve the book.</returns>
    public async Task<bool> ComparedAsync(CancellationToken stop)
    {
        var told = Volatile.Read(ref _remoteBlocks);
        await UntilAsync(() => _isRejected || (_isCompared && Lease.Head.LengthBlocks >= told), stop);
        return !_isRejected;
    }

    /// <summary>Waits for a state of the copy. Unless it is patient, the peer must keep sending blocks.</summary>
    public async Task UntilAsync(Func<bool> isReached, CancellationToken stop, bool isPatient = false)
    {
        var (time, patience) = (_line.Network.Time, _line.Network.Patience);
        var (since, received) = (time.GetTimestamp(), ReceivedBytes);
        while (true)
        {
            var (change, failure) = (Volatile.Read(ref _change).Task, Volatile.Read(ref _failure));
            if (failure is BookConflictException) throw failure;
            if (!Lease.Copy.IsOver && isReached()) return;
            if (failure is not null) throw failure;
            if (Lease.Copy.IsOver) throw new PeerLostException($"Our copy of the book {Lease.Key} was dropped.");
            if (received != ReceivedBytes) (since, received) = (time.GetTimestamp(), ReceivedBytes);
            var left = patience - time.GetElapsedTime(since);
            if (!isPatient && left <= TimeSpan.Zero)
                throw new PeerLostException($"The peer does not send what we need of the book {Lease.Key}.");
            await change.WaitAsync(isPatient ? Timeout.InfiniteTimeSpan : left, time, stop)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            stop.ThrowIfCancellationRequested();
        }
    }

    /// <summary>The copy has changed, or what is wanted of it.</summary>
    public void Wake()
    {
        _line.Post((session, now) => session.CoreChanged(_name, now));
        Raise();
    }

    public void Hear(PeerEvent news)
    {
        switch ((news as PeerEvent.Replicated)?.Event ?? (object)news)
        {
            case ReplicationEvent.DataReceived data: _arrived.Writer.TryWrite(data.Answers); break;
            case ReplicationEvent.RemoteChanged remote: Volatile.Write(ref _remoteBlocks, remote.LengthBlocks); break;
            case ReplicationEvent.Compared:
                _isCompared = true;
                Raise();
                break;
            case ReplicationEvent.ConflictFound found:
                End(new BookConflictException(Lease.Key) { Evidence = found.Conflict });
                break;
            case ReplicationEvent.LongerLogSeen { Head.Fork: > 0 } cut:
                End(new BookConflictException(Lease.Key) { CutHead = cut.Head });
                break;
            case PeerEvent.CoreClosed or ReplicationEvent.CloseWanted:
                _isRejected = news is PeerEvent.CoreClosed { WasRejected: true };
                End(new PeerLostException($"The peer no longer serves the book {Lease.Key}."));
                break;
        }
    }

    /// <summary>Closes the channel. Those who wait get the first reason that was given.</summary>
    public void End(Exception reason)
    {
        // The close must be on its way before anybody can see the end, and open the book again.
        lock (_arrived)
        {
            if (!_arrived.Writer.TryComplete()) return;
            _line.Post((session, now) => session.CloseCore(_name, now));
            Volatile.Write(ref _failure, reason);
        }
        Raise();
    }

    private async Task StoreAsync()
    {
        while (await _arrived.Reader.WaitToReadAsync().ConfigureAwait(false))
            await _line.Network.Copies.OnDiskAsync(Store).ConfigureAwait(false);
    }

    private void Store()
    {
        var batch = new List<ReceivedAnswers>();
        while (_arrived.Reader.TryRead(out var answers)) batch.Add(answers);
        foreach (var (request, reason) in Lease.Copy.Store(batch))
            _line.Post((session, now) =>
            {
                if (!IsOver) session.Reject(_name, request, reason, now);
            });
        Interlocked.Add(ref _receivedBytes, batch.Sum(answers => answers.BlocksSizeBytes));
        batch.ForEach(answers => answers.Dispose());
        Lease.Copy.TellChange();
    }

    private void Raise() =>
        Interlocked.Exchange(ref _change, new(TaskCreationOptions.RunContinuationsAsynchronously)).SetResult();
}
