using System.Diagnostics.Metrics;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.HyperDht;

namespace Growr.Actors.Swarm;

/// <summary>
/// What one swarm measures. Each swarm has a meter of its own, with the node's key as a tag. Nothing is
/// counted by the datagram. From any thread.
/// </summary>
internal sealed class SwarmMetrics : IDisposable
{
    public const string NodeTag = "growr.node";
    public const string TransportTag = "transport";
    public const string ReasonTag = "reason";

    private const string TcpName = "tcp";
    private const string UdxName = "udx";
    private const string Unreachable = "Unreachable";

    /// <summary>In seconds, from machines beside each other to satellites and bad mobile connections.</summary>
    private static readonly double[] Buckets = [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5];

    private readonly Meter _meter;
    private readonly Counter<long> _dials;
    private readonly Counter<long> _failures;
    private readonly Counter<long> _retransmits;
    private readonly Histogram<double> _roundTrip;
    private readonly ObservableGauge<int> _nodes;
    private int _tcpPeers;
    private int _udxPeers;
    private int _nodesKnown;

    public SwarmMetrics(PublicKey node)
    {
        _meter = new Meter(new MeterOptions(SwarmSettings.MeterName) { Tags = [new(NodeTag, node.ToHex())] });
        _meter.CreateObservableUpDownCounter(
            "growr.swarm.peers", () => new[] { Tagged(_tcpPeers, TcpName), Tagged(_udxPeers, UdxName) },
                "{peer}", "Open connections, by transport (tcp, udx).");
        var sent = _meter.CreateCounter<long>("growr.swarm.bytes.sent", "By",
            "Bytes sent to peers, encryption included, by transport.");
        var received = _meter.CreateCounter<long>("growr.swarm.bytes.received", "By",
            "Bytes received from peers, encryption included, by transport.");
        (Tcp, Udx) = (new LinkTraffic(sent, received, TcpName), new LinkTraffic(sent, received, UdxName));
        _retransmits = _meter.CreateCounter<long>("growr.swarm.retransmits",
            "{packet}", "UDX packets that were sent again.");
        _roundTrip = _meter.CreateHistogram("growr.swarm.rtt", "s",
            "Seconds of a round trip, with one value for each UDX connection and second.",
            tags: null, new InstrumentAdvice<double> { HistogramBucketBoundaries = Buckets });
        _dials = _meter.CreateCounter<long>("growr.swarm.dials", "{dial}",
            "Finished attempts to connect, by transport.");
        _failures = _meter.CreateCounter<long>("growr.swarm.dials.failed", "{dial}",
            "Failed attempts to connect, by transport and reason.");
        _nodes = _meter.CreateObservableGauge("growr.swarm.dht.nodes", () => _nodesKnown, "{node}", "Nodes of the DHT in the routing table.");
    }

    public LinkTraffic Tcp { get; }

    public LinkTraffic Udx { get; }

    /// <summary>Somebody listens to what must be looked up every second.</summary>
    public bool IsSampled => _roundTrip.Enabled || _retransmits.Enabled || _nodes.Enabled;

    public void PeersChanged(ConnectedPeer peer, int change) => Interlocked.Add(ref peer.Key is null ? ref _tcpPeers : ref _udxPeers, change);

    public void Dialled(bool isUdx) => _dials.Add(1, Transport(isUdx));

    public void TcpFailed() => Failed(isUdx: false, Unreachable);

    public void UdxFailed(ConnectFailure failure) => Failed(isUdx: true, failure.ToString());

    public void Retransmitted(long packets) => _retransmits.Add(packets);

    public void RoundTrip(TimeSpan time) => _roundTrip.Record(time.TotalSeconds);

    public void NodesKnown(int count) => Volatile.Write(ref _nodesKnown, count);

    public void Dispose() => _meter.Dispose();

    private void Failed(bool isUdx, string reason)
    {
        Dialled(isUdx);
        _failures.Add(1, Transport(isUdx), new KeyValuePair<string, object?>(ReasonTag, reason));
    }

    private static KeyValuePair<string, object?> Transport(bool isUdx) => new(TransportTag, isUdx ? UdxName : TcpName);

    private static Measurement<int> Tagged(int value, string transport) => new(value, new KeyValuePair<string, object?>(TransportTag, transport));
}
