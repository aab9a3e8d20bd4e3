using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Gossip;
using Growr.Actors.Swarm;
using Growr.Features.Network.Gossip;
using Growr.Hypercore.Crypto;
using Growr.Node.Outbound;

namespace Growr.Features.Network;

/// <summary>
/// Visits other nodes: dial, greet, work, hang up. Each way to a node is tried once. All methods throw
/// <see cref="PeerLostException"/> if none leads to it.
/// </summary>
internal sealed class Visits(
    GrowrNode node, OwnNetwork network, OwnManifest own, KnownNodes nodes, ManifestIntake intake,
    NetworkMetrics metrics)
{
    private readonly NameLookUps _names = new(Dns.GetHostAddresses);

    private delegate Task<IPeerLine> Way(CancellationToken stop);

    /// <summary>Visits a node whose manifest we hold. The caller decides whether a blocked one is visited.</summary>
    public async Task<T> RunAsync<T>(string did, Func<NodeVisit, Task<T>> work, CancellationToken stop) =>
        await nodes.FindAsync(did) is { } known
            ? await RunAsync(WaysTo(known), known, joined: null, work, stop)
            : throw new PeerLostException("We have no manifest of this node.");

    /// <inheritdoc cref="RunAsync{T}(string, Func{NodeVisit, Task{T}}, CancellationToken)"/>
    public Task RunAsync(string did, Func<NodeVisit, Task> work, CancellationToken stop) => RunAsync(did, async visit =>
    {
        await work(visit);
        return true;
    }, stop);

    /// <summary>Visits whichever node is at an address of <c>--join</c>.</summary>
    public Task<T> JoinAsync<T>(DnsEndPoint address, Func<NodeVisit, Task<T>> work, CancellationToken stop) =>
        RunAsync([end => DialAsync(address, _ => true, end)], expected: null, address, work, stop);

    /// <summary>Visits whichever node has a key that was found in the DHT.</summary>
    public Task<T> MeetAsync<T>(PublicKey key, Func<NodeVisit, Task<T>> work, CancellationToken stop) =>
        RunAsync([end => node.Peers!.DialAsync(key, end)], expected: null, joined: null, work, stop);

    private async Task<T> RunAsync<T>(
        IEnumerable<Way> ways, KnownNode? expected, DnsEndPoint? joined, Func<NodeVisit, Task<T>> work,
        CancellationToken stop)
    {
        string? why = null;
        var dialling = Stopwatch.StartNew();
        foreach (var way in ways.TakeWhile(_ => dialling.Elapsed < DiallingMax))
        {
            NodeVisit? visit = null;
            try
            {
                using var line = await way(stop);
                visit = new(await GreetAsync(line, expected, joined, stop), line, stop) { Metrics = metrics };
                metrics.Visited(isDone: true);
                return await work(visit);
            }
            catch (Exception fault) when (visit is null && fault is PeerLostException or RefusedError)
            {
                why = fault.Message;
            }
        }
        metrics.Visited(isDone: false);
        throw new PeerLostException(why ?? "The node has no address that we can dial.");
    }

    private async Task<KnownNode> GreetAsync(
        IPeerLine line, KnownNode? expected, DnsEndPoint? joined, CancellationToken stop)
    {
        var tells = !network.Settings.IsUnlisted || (expected?.Manifest.HasKey(line.PeerKey) == true
            && (expected.Trust == NodeTrust.Trusted || network.Settings.Witnesses.Contains(expected.Did)));
        var hello = new Hello(tells ? (await own.CurrentAsync()).Text : null);
        var answer = await line.CallAsync<Greeting>("hello", hello, metrics, stop);
        var manifest = intake.Read(answer.Manifest, expected);
        if (manifest.Did == network.Did) throw new PeerLostException("This is the address of our own node.");

        // Before its manifest is stored: from then on other visits can begin the first reading of its directory.
        if (joined is not null && manifest.HasKey(line.PeerKey))
            await nodes.FoundAtAsync(manifest.Did, HostAddress.Format(joined));
        var source = new GossipSource(manifest.Did);
        var known = expected?.Row.Seq >= manifest.Seq ? expected : await intake.OfferAsync(manifest, source);
        if (manifest.Did != (expected ?? known).Did || !known.Manifest.HasKey(line.PeerKey))
        {
            metrics.Refused("identity");
            throw new PeerLostException("The peer has not proven that it is this node.");
        }
        var (now, listsUs) = (node.Now, network.Settings.IsUnlisted ? (bool?)null : answer.Listed);
        if (known.Row.ListsUs != listsUs || known.SeenAt is not { } seen || (now - seen).Duration() >= SeenStep)
            await nodes.ChangeAsync(known.Did, row => (row.SeenAt, row.ListsUs) = (now, listsUs));
        return known;
    }

    private IEnumerable<Way> WaysTo(KnownNode known)
    {
        foreach (var joined in network.Settings.Join.Where(one => HostAddress.Format(one) == known.Row.JoinAddress))
            yield return stop => DialAsync(joined, _ => true, stop);
        foreach (var tcp in known.Manifest.Peers.Select(peer => peer.Tcp).Distinct().Shuffle())
            if (HostAddress.TryParse(tcp, out var address)) yield return stop => DialAsync(address, MayDial, stop);
        foreach (var peer in known.Manifest.Peers.Where(peer => peer.Dht && node.Settings.Discovery is not null))
            yield return stop => node.Peers!.DialAsync(peer.Key, stop);
    }

    // A stranger must not make us dial what only we can reach. It is checked after the name is resolved.
    private bool MayDial(IPAddress address) =>
        PublicAddress.Is(address) || (node.Settings.AsksLoopback && IPAddress.IsLoopback(address));

    private async Task<IPeerLine> DialAsync(DnsEndPoint place, Func<IPAddress, bool> mayDial, CancellationToken stop)
    {
        PeerLostException? lost = null;
        foreach (var address in (await ResolveAsync(place.Host, stop)).Where(mayDial).Shuffle().Take(AddressesMax))
        {
            try { return await node.Peers!.DialAsync(new IPEndPoint(address, place.Port), stop); }
            catch (PeerLostException fault) { lost = fault; }
        }
        if (lost is null) metrics.Refused("address");
        throw lost ?? new PeerLostException($"{place.Host} is not a public address.");
    }

    private async Task<IPAddress[]> ResolveAsync(string host, CancellationToken stop)
    {
        try
        {
            return IPAddress.TryParse(host, out var address) ? [address] : await _names.FindAsync(host, stop);
        }
        catch (Exception fault) when (fault is SocketException or ArgumentException)
        {
            throw new PeerLostException($"The name {host} was not found.");
        }
    }

    private const int AddressesMax = 4;

    // Addresses that drop packets must leave a visit the time to ask the witnesses.
    private static readonly TimeSpan DiallingMax = TimeSpan.FromSeconds(100);

    // Visits for an open page follow each other closely, and need not each write to the disk.
    private static readonly TimeSpan SeenStep = TimeSpan.FromSeconds(10);
}
