using Growr.Actors.Tenancy;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Nostr.Gifts;

/// <summary>
/// The zaps that count as donations to a project, newest first. They come from the organization's wallet and books: a
/// receipt on a relay counts nothing.
/// </summary>
/// <param name="ProjectKey">Key of the project.</param>
[Named("getZaps"), Needs(Act.ReadProjects, WithoutSession = true), ForKeys(ApiRight.ReadProjects), Costly]
internal sealed record GetZaps(ProjectKey ProjectKey) : ListQuery<Page<Zap>>
{
    protected override async Task<Page<Zap>> RunAsync(Call call)
    {
        var project = await call.SeenProjectAsync(ProjectKey);
        if (!project.Offer.IsPublic && !call.Manages(project)) return this.EmptyPage<Zap>();
        var counted = (await CountedGifts.OfAsync(call.Node, project)).ConvertAll(gift => gift.Key.Value);
        return await Zap.PageAsync(call, this, db => db.GiftsOf(project.OrganizationId, ProjectKey)
            .Where(row => row.FundingKey != null && EF.Parameter(counted).Contains(row.FundingKey)));
    }
}
