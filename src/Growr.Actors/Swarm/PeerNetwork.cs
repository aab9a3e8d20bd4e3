using System.Net;
using System.Net.Sockets;
using Akka.Actor;
using Akka.Event;
using Growr.Hypercore;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Replication;

namespace Growr.Actors.Swarm;

/// <summary>The gateway to a swarm that makes and takes visits. Each visit is a connection's actor below it.</summary>
public sealed class PeerNetwork : IPeerNetwork
{
    private readonly SwarmSettings _settings;
    private volatile IPeerCalls? _calls;

    /// <summary>Starts the swarm.</summary>
    public PeerNetwork(ActorSystem system, SwarmSettings settings, IActorRef feeds, BookCopies copies)
    {
        (_settings, Copies, Log) = (settings, copies, Logging.GetLogger(system, typeof(PeerNetwork)));
        Swarm = system.ActorOf(SwarmActor.Props(settings with { Network = this }, feeds), "swarm");
    }

    /// <summary>Takes <see cref="SwarmCommands"/>.</summary>
    public IActorRef Swarm { get; }

    public PublicKey OwnKey => _settings.Identity.PublicKey;

    internal BookCopies Copies { get; }

    internal ILoggingAdapter Log { get; }

    internal IPeerCalls? Calls => _calls;

    internal ICoreCatalog Published => _settings.Published;

    internal TimeProvider Time => _settings.Time;

    /// <summary>How long a dial may take, and how long a peer may send nothing of a book that we wait for.</summary>
    internal TimeSpan Patience { get; set; } = ProtocolLimits.CallTime;

    public void AnswerWith(IPeerCalls? calls) => _calls = calls;

    public Task<IPeerLine> DialAsync(IPEndPoint address, CancellationToken stop) => VisitAsync(
        async (line, ended) => Swarm.Tell(new Dialled(await PeerDialerActor.Connect(address, ended), address, line)),
        stop);

    public Task<IPeerLine> DialAsync(PublicKey peer, CancellationToken stop) => VisitAsync(async (line, ended) =>
    {
        var visit = new DiscoveryActor.Use(node => node.Visit(peer, line));
        if (await Swarm.Ask<object>(visit, ended) is SwarmReplies.NoDiscovery none) line.End(none.Message);
    }, stop);

    public void Announce(CoreKey topic)
    {
        if (_settings.Discovery is { IsReachableByKey: true }) Swarm.Tell(new DiscoveryWishes.AnnounceTopic(topic));
    }

    public async Task<IReadOnlyList<PublicKey>> FindAsync(CoreKey topic, CancellationToken stop)
    {
        TaskCompletionSource<IReadOnlyList<PublicKey>> found = new(TaskCreationOptions.RunContinuationsAsynchronously);
        var search = new DiscoveryActor.Use(node => node.Search(topic, found.SetResult));
        try
        {
            if (await Swarm.Ask<object>(search, Patience, stop) is SwarmReplies.NoDiscovery) return [];
            return [.. (await found.Task.WaitAsync(Patience, Time, stop)).Where(peer => peer != OwnKey)];
        }
        // Discovery has failed meanwhile, and reports that itself.
        catch (Exception late) when (late is TimeoutException or AskTimeoutException) { return []; }
    }

    /// <summary>To the swarm, which owns the socket from then on.</summary>
    internal sealed record Dialled(Socket Socket, IPEndPoint Peer, PeerLine Line);

    private async Task<IPeerLine> VisitAsync(Func<PeerLine, CancellationToken, Task> dial, CancellationToken stop)
    {
        var line = new PeerLine(this, isVisit: true);
        using var patience = new CancellationTokenSource(Patience, Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, patience.Token);
        try
        {
            await dial(line, either.Token);
            if (await line.Connected.WaitAsync(either.Token)) return line;
        }
        catch (SocketException refused) { line.End($"The peer was not reached: {refused.Message}."); }
        catch (OperationCanceledException) { line.End($"The peer was not reached in {Patience.TotalSeconds} s."); }
        stop.ThrowIfCancellationRequested();
        throw new PeerLostException(line.WhyEnded!);
    }
}
