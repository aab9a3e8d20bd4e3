using Growr.Actors.Tenancy;

namespace Growr.Features.Network.Witnessing;

/// <summary>
/// Whether another node has proven that your organization signed two versions of a public book that it still writes.
/// Nodes with that proof give it the score 0, and make no new investments with it.
/// </summary>
[Needs(Act.ManageOrganization)]
internal sealed record HasBookInConflict : Query<bool>
{
    protected override async Task<bool> RunAsync(Call call) => call.Get<OwnNetwork>().IsOn
        && (await call.Get<OwnConflicts>().MarkedAsync()).Exists(own => own.Tenant == call.Caller.Tenant);
}
