using Growr.Actors.Tenancy;
using Growr.Features.Projects;

namespace Growr.Features.Nostr.Gifts;

/// <summary>The zaps for which a project has given an invoice, newest first. Unpaid ones are kept for a day.</summary>
/// <param name="ProjectKey">Key of the project.</param>
[Named("getZapRequests"), Needs(Act.ManageProjects)]
internal sealed record GetZapRequests(ProjectKey ProjectKey) : ListQuery<Page<Zap>>
{
    protected override async Task<Page<Zap>> RunAsync(Call call) => await call.FindOwnProjectAsync(ProjectKey) is null
        ? throw NostrAccess.NoSuchProject
        : await Zap.PageAsync(call, this, db => db.GiftsOf(call.Tenant, ProjectKey));
}
