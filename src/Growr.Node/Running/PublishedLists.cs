using Growr.Actors.Common;

namespace Growr.Node.Running;

/// <summary>Where others find the status lists of a node's organizations.</summary>
internal static class PublishedLists
{
    /// <summary>The signed status list at an address. Nobody outside meets a credential of a sandbox.</summary>
    public static string? PublishedStatusList(this GrowrNode node, string uri) =>
        node.StatusLists.OwnerOf(uri) is { } owner && !node.IsSandbox(owner) ? node.StatusLists.Find(uri) : null;

    /// <summary>The public book that also has the status lists of an organization.</summary>
    public static string? StatusBook(this GrowrNode node, TenantId tenant) => node.Books.GetValueOrDefault(tenant)
        ?.Handles.FirstOrDefault(handle => handle.Kind is { Name: "projects", IsPublic: true })?.Key.ToHex();
}
