using Growr.Actors.Investing;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;

namespace Growr.Features.Investing;

/// <summary>Approves an investor's request, and invites the investor.</summary>
[Needs(Act.HandleIntents), OnRepeat(Repeat.RunAgain)]
internal sealed record ApproveInvestor(IntentId IntentId) : Command<IntentView>
{
    protected override async Task<IntentView> RunAsync(Call call)
    {
        call.Needs(Scope.OwnProjects);
        var (id, intent) = await call.Get<IntentDesk>().IntentAsync(call, IntentId);
        var approved = await call.Get<IntentDesk>().DoAsync(
            call, new IntentCommands.ApproveInvestor(id, call.Command, call.User, IntentId));
        await call.Get<Outbox>().TellAsync(Notice.InvitedToInvest, intent.Investor, call.Tenant, call.Command);
        return approved;
    }
}
