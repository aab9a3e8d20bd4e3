using Growr.Features.Impact;

namespace Growr.Web.Portals.Impact;

/// <summary>A page about the published figures of this node, or with <c>?network=1</c> of all that it watches.
/// </summary>
public abstract class FiguresPage : PortalPage
{
    internal bool IsNetwork => Visit.Asked("network") == "1";

    internal string Link(string place) => IsNetwork ? $"{place}?network=1" : place;

    internal async Task<List<PublishedProject>> FiguresAsync(string? country = null) =>
        (await Visit.AskAsync(new ListPublicFigures(country, Network: IsNetwork) { IsWhole = true })).Items();
}
