using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts;

/// <summary>Opens a blocked account again.</summary>
[Needs(Act.ManageUsers), ForKeys(ApiRight.ManageMembers), OnRepeat(Repeat.RunAgain)]
internal sealed record UnblockUser(ActorId UserId, string Reason) : Command<User>
{
    protected override Task<User> RunAsync(Call call) => call.StepAsync(UserId, UserStep.Unblock, Reason);
}
