using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Watching;
using Growr.Actors.Projects;

namespace Growr.Features.Network.Watching;

/// <summary>Our own public projects that give loans now, with the arguments of the API's field.</summary>
[Named("findPublic")]
internal sealed record FindPublicForPeers(
    string? Country = null, string? Currency = null, string? Text = null, bool? OpenForFunding = null,
    string? Sector = null, int? Sdg = null, RateE4? MaxRate = null, Tranche? Tranche = null, int? First = null,
    string? After = null) : PeerCall<FoundProjects>, IProjectFilter, IPaging
{
    int IPaging.First => First ?? Paging.SizeDefault;

    protected override async Task<FoundProjects> RunAsync(Call call)
    {
        var page = this.PageOf(
            from lender in await call.Get<Lenders>().OwnAsync()
            from project in lender.Offers()
            where this.Takes(lender.Facts.Manifest.Country, project)
            select (lender.Did, project),
            "public/", one => $"{one.Did}/{one.project.Key}", one => new FoundProject(one.Did, one.project.ToJson()));
        var bytes = 0;
        var sent = page.Edges.TakeWhile(edge =>
            (bytes += JsonSerializer.SerializeToUtf8Bytes(edge.Node, PeerJson.Options).Length) <= BytesMax).ToList();
        var hasMore = page.PageInfo.HasNextPage || sent.Count < page.Edges.Length;
        return new(sent.ConvertAll(edge => edge.Node), hasMore ? sent[^1].Cursor : null);
    }

    // An answer has at most 1 MiB.
    private const int BytesMax = 1_000_000;
}

internal sealed record FoundProjects(IReadOnlyList<FoundProject> Projects, string? Next = null);

internal sealed record FoundProject(string Organization, JsonObject Row);
