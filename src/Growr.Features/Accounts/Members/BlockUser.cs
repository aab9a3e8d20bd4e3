using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;

namespace Growr.Features.Accounts;

/// <summary>Blocks an account and ends all its sessions.</summary>
[Needs(Act.ManageUsers), ForKeys(ApiRight.ManageMembers), Essential, Undated, OnRepeat(Repeat.RunAgain)]
internal sealed record BlockUser(ActorId UserId, string Reason) : Command<User>
{
    protected override async Task<User> RunAsync(Call call)
    {
        var user = await call.StepAsync(UserId, UserStep.Block, Reason);
        if (user.Type == UserType.Borrower)
            await call.Get<Outbox>().TellAsync(Notice.AccessPaused, user.Id, user.Tenant, call.Command);
        return user;
    }
}
