using Growr.Actors.Marketplace.Witnessing;

namespace Growr.Features.Network.Witnessing;

/// <summary>Tells of a book with two histories. A node drops it unless it watches or hosts the organization.</summary>
internal sealed record ReportConflict(string Organization, Conflict Conflict) : PeerCall<ReportConflict.Heard>
{
    protected override async Task<Heard> RunAsync(Call call) =>
        await call.Get<OwnConflicts>().TakeAsync(Organization, Conflict)
        && (await call.Get<KnownOrganizations>().FindAsync(Organization) is not { } watched
            || await call.Get<Conflicts>().TakeAsync(watched, Conflict))
            ? new()
            : throw RefusedError.Invalid("conflict", "This does not prove a conflict in a book of this organization.");

    internal sealed record Heard;
}
