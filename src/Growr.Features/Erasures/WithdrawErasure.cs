using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Loans;

namespace Growr.Features.Erasures;

/// <summary>
/// Takes back a request to be erased that an open loan has stopped, so that the borrower can apply for loans again. By
/// default your own request.
/// </summary>
/// <param name="UserId">The person; by default yourself.</param>
[Needs(Act.ChangeUsers), OnRepeat(Repeat.OwnAnswer)]
internal sealed record WithdrawErasure(ActorId? UserId = null) : Command<User>
{
    protected override async Task<User> RunAsync(Call call)
    {
        var id = (await call.SelfOrAsync(UserId)).Id;
        // In the borrower's turn: an erasure that has begun is finished first, and found here.
        return await call.Get<ApplicantLocks>().RunAsync([id.Value], async () =>
            (await call.SelfOrAsync(id)).Status == UserStatus.Erased
                ? throw new RefusedError(Codes.IllegalState,
                    "This person was erased already. To work with them again, invite them as a new member.")
                : (await call.Get<Profiles>().UnrestrictAsync(call, id)).OrThrow());
    }

    protected override Task<User> RepeatAsync(Call call) => call.SelfOrAsync(UserId);
}
