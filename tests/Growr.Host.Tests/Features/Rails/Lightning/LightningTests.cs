using Growr.Actors.Common;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Rails.Lightning;

/// <summary>Gives each test its own organization and wallet on the node of its class.</summary>
public abstract class LightningTests(LightningHouse house) : IClassFixture<LightningHouse>
{
    internal LightningOffice Ours { get; private set; } = null!;

    internal WalletOffice Office => Ours.Office;

    internal WalletPeer Peer => house.Peer;

    internal SimWallet Sim => Ours.Sim;

    internal async Task BeginAsync(string? profile = null) => Ours = await house.OfficeAsync(profile);

    internal static async Task<Refusal> RefusedAsync(string words, Func<Task> act)
    {
        var refused = await Assert.ThrowsAsync<RefusedError>(act);
        Assert.Contains(words, refused.Message, StringComparison.Ordinal);
        return refused.Refusal;
    }
}
