using Growr.Node.Hosting;

namespace Growr.Features.Upgrades;

/// <summary>
/// The one door for old data. Its steps run after the migrations and before any service starts, and again when an
/// organization arrives or goes back to a backup. A feature keeps its steps in a folder named Upgrades.
/// </summary>
internal sealed class UpgradesFeature : IFeature
{
    public void AddTo(NodeBuilder node) =>
        node.Service<UpgradeRunner>().Preparing(RunAsync).Add(new OpeningStep(RunAsync));

    private static Task RunAsync(GrowrNode node) => node.Get<UpgradeRunner>().RunAsync();
}
