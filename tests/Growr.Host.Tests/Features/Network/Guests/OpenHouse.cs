using Growr.Actors.Swarm;
using Growr.Host.Tests.Features.Loans;

namespace Growr.Host.Tests.Features.Network.Guests;

/// <summary>A lender in a network, and a peer without a node that calls it.</summary>
public sealed class OpenHouse : IAsyncLifetime
{
    internal LendingHouse House { get; } = new() { Changed = usual => usual.In(TestNetwork.Usual) };

    internal LonePeer Peer { get; private set; } = null!;

    public async ValueTask InitializeAsync() => Peer = await LonePeer.StartAsync();

    /// <summary>A new investor on a new connection.</summary>
    internal Task<TestGuest> GuestAsync() => TestGuest.OfAsync(House, Peer.Peers);

    public async ValueTask DisposeAsync()
    {
        await Peer.DisposeAsync();
        await House.DisposeAsync();
    }
}
