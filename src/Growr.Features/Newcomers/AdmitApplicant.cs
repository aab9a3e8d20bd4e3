using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Newcomers;

/// <summary>Invites a person who has asked to join as a borrower. It answers as `addMember` does.</summary>
/// <param name="Id">ID of a request with a phone number, from `joinRequests`.</param>
[Needs(Act.ManageOrganization), OnRepeat(Repeat.RunAgain)]
internal sealed record AdmitApplicant(string Id) : Command<Invited>
{
    protected override Task<Invited> RunAsync(Call call) => call.Get<JoinRequests>().AdmitAsync(
        call, Input.Id(Id), isInvestor: false,
        request => new AddMember(
            new() { Type = UserType.Borrower, Name = request.Name, Phone = request.Phone, Locale = request.Locale }),
        invited => invited.User.Id);
}
