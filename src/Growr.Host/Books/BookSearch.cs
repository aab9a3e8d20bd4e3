using System.Globalization;
using System.Net;
using Growr.Actors.Swarm;
using Growr.Hypercore.Crypto;
using Growr.Node.Running;

namespace Growr.Host.Books;

/// <summary>A book is asked of whoever announces it: what goes wrong with one peer is remembered, for another may do.</summary>
internal sealed class BookSearch(CoreKey book, IReadOnlyList<IPEndPoint> bootstrap) : BookTrack
{
    private readonly Dictionary<PublicKey, Found> _peers = [];
    private readonly List<PublicKey> _order = [];       // as they were found
    private readonly Dictionary<IPEndPoint, PublicKey> _connected = [];
    private int _nodes;
    private bool _isFinished;
    private string? _fault;

    public override bool IsSettled => _isFinished && _peers.Values.All(peer => peer.State != PeerState.Sought);

    public override bool WantsPeers => _isFinished && _peers.Values.All(peer => peer.State == PeerState.Failed);

    public override string Progress
    {
        get
        {
            var sought = _order.Where(peer => _peers[peer].State == PeerState.Sought).Select(Name).ToList();
            if (_nodes == 0 && _peers.Count == 0) return $"Searching the DHT for book {book}: no answer from {string.Join(", ", bootstrap)} so far";
            var nodes = _nodes > 0 ? $"{Count(_nodes, "node")} asked, " : "";
            var dials = sought.Count > 0 ? $", connecting to {string.Join(", ", sought)}" : "";
            return $"Searching the DHT for book {book}: {nodes}{Count(_peers.Count, "peer")} found{dials}";
        }
    }

    public override void Hear(object news, bool isPatient, Action<string> tell)
    {
        switch (news)
        {
            case SwarmEvents.SearchFinished finished when finished.CoreKey == book: (_nodes, _isFinished) = (Math.Max(_nodes, finished.Nodes), true); break;
            case SwarmEvents.DiscoveryFailed failed: tell($"The DHT cannot be used: {_fault = failed.Message}"); break;
            case SwarmEvents.PeerFound found when found.CoreKey == book && !_peers.ContainsKey(found.PeerKey): Set(found.PeerKey, PeerState.Sought, ""); break;
            case SwarmEvents.PeerNotReached not:
                Set(not.PeerKey, PeerState.Failed, $"could not be reached ({not.Message.TrimEnd('.')})");
                break;
            case SwarmEvents.PeerConnected connected:
                _connected[connected.Peer] = connected.PeerKey;
                Set(connected.PeerKey, PeerState.Connected, "connected, but sent nothing of the book");
                tell($"Connected to {Name(connected.PeerKey)} at {connected.Peer}.");
                break;
            case SwarmEvents.CoreClosed { WasRejected: true } closed when closed.CoreKey == book: Set(closed.Peer, "does not offer the book"); break;
            case SwarmEvents.PeerGone { Ending: PeerEnding.Violated violated } gone: Set(gone.Peer, $"broke the protocol ({violated.Reason})"); break;
            case SwarmEvents.PeerGone gone:
                Set(gone.Peer, "closed the connection");
                if (isPatient) tell($"{gone.Peer} has disconnected; looking for others.");
                break;
        }
    }

    public override UserError Silence(TimeSpan patience, ulong held, ulong expected) => new(expected == 0
        ? WhatWasTried(patience)
        : $"Peers sent nothing more of book {book} for {patience.TotalSeconds:0} s, with {held} of {expected} blocks here. Try again.");

    public override UserError NotGiven(ulong block, TimeSpan patience) =>
        new($"No peer gave block {block} of book {book} for {patience.TotalSeconds:0} s. Try again.");

    private string WhatWasTried(TimeSpan patience)
    {
        var start = $"No data of book {book} arrived within {patience.TotalSeconds:0} s.";
        var nodes = string.Join(", ", bootstrap);
        if (_fault is { } fault) return $"{start} The DHT cannot be used: {fault}";
        if (_peers.Count == 0 && _nodes == 0)
            return $"{start} No node of the DHT answered; tried {nodes}. Check the address; growr dht bootstrap starts a node there.";
        if (_peers.Count == 0)
            return $"{start} {Count(_nodes, "node")} of the DHT answered, beginning with {nodes}, and none knows a peer that has the book. "
                + "Check the key, and that a node that offers the book runs with --swarm in the same DHT.";
        var tried = _order.Select(peer => $"{Name(peer)} {(_peers[peer].State == PeerState.Sought ? "was not reached yet" : _peers[peer].Outcome)}");
        var hint = _nodes >= NodesWanted ? "" : " With so few nodes, peers may not learn how to reach each other. Add "
            + $"some with growr dht bootstrap --bootstrap {bootstrap[0]}.";
        return $"{start} {Count(_nodes, "node")} of the DHT answered, beginning with {nodes}; {Count(_peers.Count, "peer")} found: {string.Join("; ", tried)}.{hint}";
    }

    private void Set(IPEndPoint connection, string outcome)
    {
        if (_connected.TryGetValue(connection, out var peer)) Set(peer, PeerState.Failed, outcome);
    }

    private void Set(PublicKey peer, PeerState state, string outcome)
    {
        if (!_peers.ContainsKey(peer))
        {
            if (_order.Count == PeersMax) return;
            _order.Add(peer);
        }
        _peers[peer] = new Found(state, outcome);
    }

    /// <summary>Enough of a peer's key to tell it from others.</summary>
    private static string Name(PublicKey peer) => peer.ToHex()[..8];

    private static string Count(int count, string what) => string.Create(CultureInfo.InvariantCulture, $"{count} {what}{(count == 1 ? "" : "s")}");

    // What is in front of a peer is known when three others have seen it.
    private const int NodesWanted = 3;

    // Nodes of the DHT can invent as many peers as they like.
    private const int PeersMax = 20;

    private enum PeerState { Sought, Connected, Failed }

    private sealed record Found(PeerState State, string Outcome);
}
