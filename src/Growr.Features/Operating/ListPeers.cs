using Growr.Actors.Tenancy;

namespace Growr.Features.Operating;

/// <summary>The peers that are connected to this process, to copy books.</summary>
[Named("peers"), Needs(Act.ManageNode)]
internal sealed record ListPeers : ListQuery<Page<ConnectedPeer>>
{
    protected override async Task<Page<ConnectedPeer>> RunAsync(Call call) => this.PageOf(
        (await call.Node.PeersAsync()).Select(peer => new ConnectedPeer($"{peer}")), "peer/", peer => peer.Address);
}

/// <summary>A program that copies books from this node, or to it.</summary>
/// <param name="Address">Its address and port.</param>
internal sealed record ConnectedPeer(string Address);
