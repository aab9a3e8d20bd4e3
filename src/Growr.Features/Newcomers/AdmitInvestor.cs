using Growr.Actors.Tenancy;
using Growr.Features.Investing;

namespace Growr.Features.Newcomers;

/// <summary>Invites a person who has asked to invest. It answers as `inviteInvestor` does.</summary>
/// <param name="Id">ID of a request with an e-mail address, from `joinRequests`.</param>
[Needs(Act.ManageOrganization), OnRepeat(Repeat.RunAgain)]
internal sealed record AdmitInvestor(string Id) : Command<InvitedInvestor>
{
    protected override Task<InvitedInvestor> RunAsync(Call call) => call.Get<JoinRequests>().AdmitAsync(
        call, Input.Id(Id), isInvestor: true,
        request => new InviteInvestor(request.ProjectKey, Email: request.Email, Name: request.Name),
        invited => invited.Intent.InvestorId);
}
