using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts;

/// <summary>
/// Shows a borrower's profile to an admin of their organization, or to the agent who visits them. The audit log notes
/// who looked, and why.
/// </summary>
/// <param name="UserId">ID of the person's account.</param>
/// <param name="Reason">Why you look at the profile. The audit log notes it.</param>
[Needs(Act.ReadUsers), OnRepeat(Repeat.OwnAnswer)]
internal sealed record ShowProfile(ActorId UserId, ProfileReason Reason) : Command<User>
{
    protected override async Task<User> RunAsync(Call call) =>
        await call.Get<Profiles>().OpenAsync(UserId) is { Type: UserType.Borrower } found && call.MayRead(found)
            ? found
            : throw RefusedError.NotFound("No such borrower.");

    // This is a command only for the sake of the audit log.
    protected override Task<User> RepeatAsync(Call call) => RunAsync(call);
}
