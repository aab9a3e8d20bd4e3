using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Growr.Actors.Marketplace.Watching;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;

namespace Growr.Features.Network.Watching;

/// <summary>Public projects that give loans now, on this node and on the nodes that it watches.</summary>
/// <param name="Country">Country: two letters of ISO 3166-1, such as KE.</param>
/// <param name="Currency">Currency by its ISO 4217 code, such as KES, or the code of a token.</param>
/// <param name="Text">Text in the name or the description.</param>
/// <param name="OpenForFunding">True for projects that take capital now, false for those that do not. A lender with a
/// conflict takes none.</param>
/// <param name="Sector">Only projects of this sector.</param>
/// <param name="Sdg">Only projects that work towards this Sustainable Development Goal, 1 to 17.</param>
/// <param name="MaxRate">The highest yearly interest that borrowers pay.</param>
/// <param name="Tranche">Only projects with an open source of capital in this tranche.</param>
/// <param name="OrganizationDid">Only projects of this organization.</param>
/// <param name="ProjectKey">Only projects with this key.</param>
[Named("networkProjects"), Anyone, Costly]
internal sealed record ListNetworkProjects(
    string? Country = null, string? Currency = null, string? Text = null, bool? OpenForFunding = null,
    string? Sector = null, int? Sdg = null, RateE4? MaxRate = null, Tranche? Tranche = null,
    string? OrganizationDid = null, ProjectKey? ProjectKey = null) : ListQuery<Page<NetworkProject>>, IProjectFilter
{
    /// <summary>For a page that lists those of this node by themselves.</summary>
    internal bool WithoutOwn { get; init; }

    /// <summary>For pages; programs keep the order by DID.</summary>
    internal bool IsBestFirst { get; init; }

    protected override async Task<Page<NetworkProject>> RunAsync(Call call)
    {
        var lenders = (await call.Get<Lenders>().AllAsync(OrganizationDid)).FindAll(one => !(WithoutOwn && one.IsOwn));
        var keyOf = await LenderOrder.KeysAsync(call, lenders, IsBestFirst);
        return this.PageOf(
            from lender in lenders
            from offer in lender.Offers()
            let project = lender.Facts.IsInConflict ? offer with { Sources = [] } : offer
            where ProjectKey is null || project.Key == ProjectKey
            where this.Takes(lender.Facts.Manifest.Country, project)
            select (lender, project),
            "network/", one => KeyOf(keyOf(one.lender), one.lender, one.project),
            one => NetworkProject.Of(one.lender, one.project, call.Now));
    }

    // Projects that take capital lead, and of one lender those with figures: "False" sorts before "True".
    private string KeyOf(string ofLender, NetworkLender lender, ListedProject project) => IsBestFirst
        ? $"{!project.TakesCapital}/{ofLender}/{lender.Facts.Record.Figures.All(one => one.Key != project.Key)}/"
            + project.Key
        : $"{ofLender}/{project.Key}";
}

/// <summary>A project of the network. Only `organizationDid` and `projectKey` together identify it.</summary>
/// <param name="OrganizationDid">DID of the organization that lends.</param>
/// <param name="Organization">The name that it has chosen. Show it with `domain`, or with the end of `nodeDid`.</param>
/// <param name="Country">Country in which it lends: two letters of ISO 3166-1, such as KE.</param>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="Name">Name of the project.</param>
/// <param name="NodeDid">DID of the organization's node.</param>
/// <param name="Domain">The checked domain of that node; null without one.</param>
/// <param name="Warnings">What an investor should know about the organization.</param>
/// <param name="SeenAt">When the row was last known to be the newest; null if that is not known.</param>
internal sealed record NetworkProject(
    string OrganizationDid, string Organization, string Country, ProjectKey ProjectKey, string Name, string NodeDid,
    string? Domain, ImmutableArray<LenderWarning> Warnings, DateTimeOffset? SeenAt)
{
    /// <summary>Its row in the public book. Escape its texts, and do not load its addresses.</summary>
    public JsonObject Row => Listed.ToJson();

    /// <summary>What the lender publishes about itself, which nobody has checked; null for nothing.</summary>
    public PublicProfile? PublicProfile { get; init; }

    internal ListedProject Listed { get; private init; } = null!;

    public static NetworkProject Of(NetworkLender lender, ListedProject project, DateTimeOffset now)
    {
        var said = lender.Facts.Manifest;
        return new(
            said.Did, said.Name, said.Country, project.Key, project.Name, said.Node, lender.Domain,
            lender.Facts.Warnings(now), lender.SeenAt)
        {
            Listed = project.WithDueDates(said.DueDatesOf(project.Key), DateOnly.FromDateTime(now.UtcDateTime)),
            PublicProfile = said.Profile,
        };
    }
}
