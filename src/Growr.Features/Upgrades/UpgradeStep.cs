using Growr.Features.Core.Work;
using Growr.Node.Hosting;

namespace Growr.Features.Upgrades;

/// <summary>A conversion of what earlier releases have stored for one organization, or for the node itself.</summary>
/// <param name="Name">Is stored with the step's mark, so it never changes.</param>
/// <param name="ConvertAsync">Must be idempotent, because a crash can come before the mark.</param>
internal sealed record UpgradeStep(string Name, Func<GrowrNode, TenantId, Task> ConvertAsync)
{
    /// <summary>When the step ended. The mark travels with the data, so an old backup or copy lacks it.</summary>
    public Mark<DateTimeOffset> Ended { get; } = Mark.Instant($"upgrade {Name}");
}

internal static class UpgradeDeclarations
{
    /// <inheritdoc cref="Upgrades.UpgradeStep"/>
    public static NodeBuilder UpgradeStep(
        this NodeBuilder node, string name, Func<GrowrNode, TenantId, Task> convert) =>
        node.Add(new UpgradeStep(name, convert));
}
