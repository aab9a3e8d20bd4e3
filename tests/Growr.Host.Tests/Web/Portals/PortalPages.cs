using Growr.Actors.Common;
using Growr.Host.Run;
using Growr.Web.Portals;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>The pages of the program, for tests that must visit each.</summary>
internal static class PortalPages
{
    public static IReadOnlyList<PortalRoute> All { get; } =
        [.. PortalRoute.In(Composition.Features).OrderBy(page => page.Values.Count)];

    /// <summary>The page at an address; null for other addresses.</summary>
    public static PortalRoute? Find(string path) => All.FirstOrDefault(page => Fits(Parts(page.Template), Parts(path)));

    private static bool Fits(string[] template, string[] path) => template.Length == path.Length
        && template.Index().All(part =>
            part.Item.StartsWith('{') ? Ids.IsValid(path[part.Index]) : part.Item == path[part.Index]);

    private static string[] Parts(string path) => path.TrimEnd('/').Split('/');
}
