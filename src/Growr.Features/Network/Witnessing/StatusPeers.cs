using Growr.Actors.Identity.Elsewhere;
using Growr.Actors.Marketplace;
using Growr.Actors.Swarm;

namespace Growr.Features.Network.Witnessing;

/// <summary>Finds an issuer among the watched organizations, and asks its node or witnesses for its list.</summary>
internal sealed class StatusPeers(
    OwnNetwork network,
    KnownNodes nodes,
    KnownOrganizations organizations,
    Visits visits,
    WitnessedLists lists,
    NetworkMetrics metrics) : IStatusPeers
{
    public async Task<IReadOnlyList<string>> AskIssuerAsync(string issuer, string uri) =>
        await AskAllAsync((await NodesOfAsync(issuer)).Select(node => node.Did), new(issuer, uri));

    public async Task<IReadOnlyList<string>> AskWitnessesAsync(string issuer, string uri) =>
        await AskAllAsync((await NodesOfAsync(issuer)).SelectMany(node => node.Manifest.Witnesses), new(issuer, uri));

    public void Refused() => metrics.Refused("status list");

    // Anybody can claim a did:web. Nodes that have proven its domain come first, then those that we trust most.
    private async Task<IEnumerable<KnownNode>> NodesOfAsync(string issuer) =>
        await organizations.FindAsync(issuer) is { } byKey
            ? [byKey.Node]
            : (await organizations.AllAsync()).Where(one => one.Manifest.Web == issuer).Select(one => one.Node)
                .OrderByDescending(node =>
                    node.Domain is not null && issuer.StartsWith($"{node.Manifest.Web}:", StringComparison.Ordinal))
                .ThenByDescending(node => node.Trust).DistinctBy(node => node.Did).Take(ClaimsMax);

    private async Task<List<string>> AskAllAsync(IEnumerable<string> dids, HandStatusList request)
    {
        using var deadline = new CancellationTokenSource(WaitMax);
        var tokens = await Task.WhenAll(dids.Distinct().Select(did => AskAsync(did, request, deadline.Token)));
        return [.. tokens.OfType<string>()];
    }

    private async Task<string?> AskAsync(string did, HandStatusList request, CancellationToken stop)
    {
        if (did == network.Did) return await lists.FindAsync(request.Issuer, request.Uri);
        if (await nodes.TrustAsync(did) == NodeTrust.Blocked) return null;
        try
        {
            return (await visits.RunAsync(did, request.AskAsync, stop))?.Token;
        }
        catch (Exception fault) when (fault is PeerLostException or OperationCanceledException)
        {
            return null;
        }
    }

    private const int ClaimsMax = 2;

    // Somebody waits for an application or a payout meanwhile.
    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(8);
}
