using Growr.Actors.Tenancy;

namespace Growr.Features.Newcomers;

/// <summary>Ends a request, and deletes its name and contact. The person gets no message. Always true.</summary>
/// <param name="Id">ID of a request from `joinRequests`.</param>
[Needs(Act.ManageOrganization), OnRepeat(Repeat.KeptAnswer, UsesId = true)]
internal sealed record DeclineApplicant(string Id) : Command<bool>
{
    protected override Task<bool> RunAsync(Call call) => call.Get<JoinRequests>().DeclineAsync(call, Input.Id(Id));
}
