using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace;
using Growr.Actors.Tenancy;

namespace Growr.Features.Network;

/// <summary>
/// Makes your organization known to the other nodes of the network, with its name, country and public books, and gives
/// its DID. The first public project does the same. It cannot be taken back.
/// </summary>
[Needs(Act.ManageOrganization), OnRepeat(Repeat.OwnAnswer)]
internal sealed record ListOrganization : Command<string>
{
    protected override async Task<string> RunAsync(Call call)
    {
        call.NeedsLender();
        call.Get<OwnNetwork>().Require();
        if (call.Organization.IsSandbox)
            throw new RefusedError(Codes.IllegalState, "A sandbox cannot be listed in the network.");
        if (!await call.Get<OwnOrganizations>().TryListAsync(call.OwnTenant))
            throw new RefusedError(
                Codes.LimitExceeded, $"A node can list at most {OrganizationSet.CountMax} organizations.");
        call.Get<RoundJob>().PlanSoon();
        return call.Node.Identities.KeyOf(call.OwnTenant).Did();
    }

    protected override Task<string> RepeatAsync(Call call) =>
        Task.FromResult(call.Node.Identities.KeyOf(call.OwnTenant).Did());
}
