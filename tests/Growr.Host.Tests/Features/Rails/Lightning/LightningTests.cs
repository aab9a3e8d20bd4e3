using Growr.Actors.Common;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Rails.Lightning;

/// <summary>Gives each test its own organization and wallet on the node of its class.</summary>
public abstract class LightningTests(LightningHouse house) : IAsyncLifetime, IClassFixture<LightningHouse>
{
    internal LightningOffice Ours { get; private set; } = null!;

    internal WalletOffice Office => Ours.Office;

    internal WalletPeer Peer => house.Peer;

    internal SimWallet Sim => Ours.Sim;

    public async ValueTask InitializeAsync() => Ours = await LightningOffice.FoundAsync(house.Portal, house.Peer);

    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        return ValueTask.CompletedTask;
    }

    internal static async Task<Refusal> RefusedAsync(string words, Func<Task> act)
    {
        var refused = await Assert.ThrowsAsync<RefusedError>(act);
        Assert.Contains(words, refused.Message, StringComparison.Ordinal);
        return refused.Refusal;
    }
}
