using Growr.Features.Rails.Watching;
using Growr.Node.Hosting;

namespace Growr.Features.Rails.Providers.Lightning;

/// <summary>Invoices and payouts on Lightning. It has no table or job of its own.</summary>
internal sealed class LightningFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node.Settings(new LightningSettings()).WatchedRail<LightningRail>()
        .OnLeaving(WalletLeftBehind.RemoveConnections);
}

/// <summary>What the operator says about Lightning.</summary>
/// <param name="Network">main, test, signet or regtest; null if the node does not offer Lightning.</param>
internal sealed record LightningSettings(string? Network = null)
{
    /// <summary>How long the node waits for one answer of a wallet.</summary>
    public TimeSpan AnswerWithin { get; init; } = TimeSpan.FromSeconds(15);
}
