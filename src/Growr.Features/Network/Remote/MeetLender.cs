using Growr.Actors.Identity.Jose;
using Growr.Actors.Tenancy;

namespace Growr.Features.Network.Remote;

/// <summary>
/// Returns your DID for a lender on another node. Hand it to the lender, who can then invite you to a project that is
/// not public. This node asks the lender for invitations from now on, and lists them in `remoteIntents`.
/// </summary>
/// <param name="OrganizationDid">DID of the lender.</param>
[Needs(Act.HandleIntents), OnRepeat(Repeat.OwnAnswer)]
internal sealed record MeetLender(string OrganizationDid) : Command<string>
{
    protected override async Task<string> RunAsync(Call call)
    {
        var holder = await call.HolderAtAsync(OrganizationDid);
        call.Get<OwnNetwork>().Require();
        var lenders = call.Get<MetLenders>();
        await lenders.MeetAsync(holder, await lenders.LenderAsync(OrganizationDid));
        call.Get<RemoteJob>().VisitNow(OrganizationDid, holder);
        return call.Get<LenderCalls>().KeyOf(holder, OrganizationDid).Did();
    }

    protected override async Task<string> RepeatAsync(Call call) =>
        call.Get<LenderCalls>().KeyOf(await call.HolderAtAsync(OrganizationDid), OrganizationDid).Did();
}
