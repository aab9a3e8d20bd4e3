using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Gossip;
using Growr.Node.Outbound;

namespace Growr.Features.Network.Gossip;

/// <summary>Two nodes show each other their manifests.</summary>
/// <param name="Manifest">The caller's. It says who calls only if it names the key of this connection.</param>
internal sealed record Hello(string? Manifest = null) : PeerCall<Greeting>
{
    protected override async Task<Greeting> RunAsync(Call call) =>
        new((await call.Get<OwnManifest>().CurrentAsync()).Text, Manifest is not null && await ListAsync(call));

    private async Task<bool> ListAsync(Call call)
    {
        var (intake, peer) = (call.Get<ManifestIntake>(), call.Caller.Peer!);
        var from = peer.Line.Endpoint.Address;
        var source = new GossipSource(null) { Block = PublicAddress.Is(from) ? HostAddress.BlockOf(from, 24) : null };
        var known = await intake.OfferAsync(intake.Read(Manifest!), source);
        peer.Node = known.Manifest.HasKey(peer.Line.PeerKey) ? known.Did : null;
        return known.Row is { Number: > 0, IsUnlisted: false, Trust: not NodeTrust.Blocked };
    }
}

/// <param name="Manifest">That of the node that was called.</param>
/// <param name="Listed">True if its directory has the caller's manifest.</param>
internal sealed record Greeting(string Manifest, bool Listed = false);
