using Growr.Actors.Marketplace.Watching;

namespace Growr.Features.Network.Watching;

/// <summary>Finds a project of another node. Its key alone is not enough: any node can publish the same.</summary>
internal sealed class WatchedProjects(Lenders lenders)
{
    /// <returns>Null unless it is public, and its organization is listed by a watched node.</returns>
    public async Task<ListedProject?> FindAsync(string organizationDid, ProjectKey key) =>
        await lenders.FindAsync(organizationDid) is { IsOwn: false, Facts.IsListed: true } lender
            ? lender.Facts.Record.Projects.GetValueOrDefault(key)
            : null;
}
