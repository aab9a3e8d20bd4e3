using Growr.Actors.Tenancy;

namespace Growr.Features.Sheets;

/// <summary>Ends a pledge. The guarantees that loans have taken from it stay.</summary>
/// <param name="UserId">For admins: the member who asks for it. Members leave it out, and end their own.</param>
[Needs(Act.ApplyForLoans), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record EndPledge(ActorId? UserId = null) : Command<Pledge>
{
    protected override async Task<Pledge> RunAsync(Call call)
    {
        if (UserId is null)
            call.Needs(Scope.Self);
        else if (!call.May(Act.MoveLoans))
            throw new RefusedError(Codes.Forbidden, "Your kind of account may not do this.");
        var member = UserId ?? call.User;
        await call.Get<Pledges>().ChangeAsync(call, member, "end", _ => Task.FromResult<SignedPledge?>(null));
        return await Pledge.OfAsync(call, member);
    }
}
