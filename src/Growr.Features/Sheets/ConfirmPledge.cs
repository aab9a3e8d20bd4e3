using Growr.Actors.Tenancy;

namespace Growr.Features.Sheets;

/// <summary>Confirms the pledge of a member without a phone. Ask the member in person first.</summary>
/// <param name="UserId">The member.</param>
/// <param name="Total">The total that the member has told you; CONFLICT if no such pledge waits.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record ConfirmPledge(ActorId UserId, Money Total) : Command<Pledge>
{
    internal static RefusedError NotCurrent =>
        new(Codes.Conflict, "This pledge has changed since you read it. Read it again.");

    protected override async Task<Pledge> RunAsync(Call call)
    {
        await call.Get<Pledges>().ChangeAsync(call, UserId, $"confirm {Total}", member =>
            member.Signed is { AwaitsConfirmation: true } signed && signed.Total == Total
                ? Task.FromResult<SignedPledge?>(signed with { AwaitsConfirmation = false })
                : throw NotCurrent);
        return await Pledge.OfAsync(call, UserId);
    }
}
