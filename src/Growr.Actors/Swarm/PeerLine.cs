using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using System.Net;
using Growr.Hypercore;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Hypercore.Replication;

namespace Growr.Actors.Swarm;

/// <summary>
/// Joins tasks to the <see cref="PeerStage"/> of one connection. Any thread posts work for the session; the stage does
/// all that waits in one turn, so that it shares a frame.
/// </summary>
[SuppressMessage("Usage", "CA2213", Justification = "The token has no timer, and is read after the end.")]
internal sealed class PeerLine : IPeerLine
{
    [ThreadStatic]
    private static PeerLine? _gathering;

    private readonly ConcurrentQueue<Action<PeerSession, Instant>> _posted = new();
    private readonly TaskCompletionSource<bool> _connected = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly CancellationTokenSource _closed = new();
    private volatile Action? _wake;
    private string? _whyEnded;
    private bool _isAwake = true;

    public PeerLine(PeerNetwork network, bool isVisit)
    {
        (Network, IsVisit) = (network, isVisit);
        (Calls, Books) = (new LineCalls(this), new LineBooks(this, network.Published, network.Copies));
    }

    public PeerNetwork Network { get; }

    /// <summary>Whether we have dialled, and so ask.</summary>
    public bool IsVisit { get; }

    public LineCalls Calls { get; }

    public LineBooks Books { get; }

    public PublicKey PeerKey { get; private set; }

    public IPEndPoint Endpoint { get; set; } = new(IPAddress.None, 0);

    public CancellationToken Closed => _closed.Token;

    /// <summary>True when the peer has proven its key; false if the line ended before.</summary>
    public Task<bool> Connected => _connected.Task;

    public string? WhyEnded => Volatile.Read(ref _whyEnded);

    public Task<CallAnswer> CallAsync(string method, ReadOnlyMemory<byte> json, CancellationToken stop) =>
        Calls.CallAsync(method, json, stop);

    public IDisposable Allow(ICoreReader core) => Books.Allow(core);

    public Task<IVisitedBook?> OpenAsync(CoreKey book, CancellationToken stop) => Books.OpenAsync(book, stop);

    public void Dispose() => End("The connection was closed.");

    public void Post(Action<PeerSession, Instant> work)
    {
        if (WhyEnded is not null) return;
        _posted.Enqueue(work);
        if (_gathering != this) Wake();
    }

    /// <summary>
    /// Runs what arrived together, each up to its first wait, and then sends what that has posted in one frame. With a
    /// thread and a frame for each call, most of the time goes into waking threads.
    /// </summary>
    public void RunTogether(List<Action> due)
    {
        _gathering = this;
        foreach (var one in due) one();
        _gathering = null;
        if (!_posted.IsEmpty) Wake();
    }

    /// <summary>The stage has started. It calls <see cref="TryWork"/> whenever it is woken.</summary>
    public void Begin(PeerSession session, Action wake)
    {
        if (IsVisit) session.Calls.Open(LineCalls.Protocol);
        else session.Calls.Accept(protocol => protocol == LineCalls.Protocol && Network.Calls is not null);
        _wake = wake;
        wake();
    }

    /// <returns>False if the stage is to hang up.</returns>
    public bool TryWork(PeerSession session, Instant now)
    {
        Interlocked.Exchange(ref _isAwake, false);
        while (WhyEnded is null && _posted.TryDequeue(out var work)) work(session, now);
        return WhyEnded is null;
    }

    /// <returns>False if the connection's actor is to hear it.</returns>
    public bool TryHear(PeerEvent news)
    {
        if (news is PeerEvent.Violated violated && !Blame.IsAbsence(violated.Reason)) Network.Calls?.Dropped(this);
        if (news is not PeerEvent.Connected connected) return Books.TryHear(news);
        PeerKey = connected.RemoteStaticKey;
        _connected.TrySetResult(true);
        return false;
    }

    /// <summary>The stage has stopped.</summary>
    public void Stopped(PeerEnding ending)
    {
        _wake = null;
        End(ending switch
        {
            PeerEnding.Violated { Reason: var reason } when Blame.IsAbsence(reason) => "The peer does not answer.",
            PeerEnding.Violated violated => $"The peer broke the protocol: {violated.Reason}.",
            PeerEnding.Failed failed => $"The connection failed: {failed.Message}",
            _ => "The peer closed the connection.",
        });
    }

    public void End(string why)
    {
        if (Interlocked.CompareExchange(ref _whyEnded, why, null) is not null) return;
        _ = _closed.CancelAsync();
        _connected.TrySetResult(false);
        Books.End(why);
        Wake();
    }

    private void Wake()
    {
        if (!Interlocked.Exchange(ref _isAwake, true)) _wake?.Invoke();
    }
}
