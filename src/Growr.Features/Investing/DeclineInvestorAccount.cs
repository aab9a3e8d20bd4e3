using Growr.Actors.Investing;
using Growr.Actors.Tenancy;

namespace Growr.Features.Investing;

/// <summary>Declines the `newAccount` of an intent. Repayments go on to the previous account.</summary>
[Needs(Act.HandleIntents), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record DeclineInvestorAccount(IntentId IntentId) : Command<IntentView>
{
    protected override async Task<IntentView> RunAsync(Call call)
    {
        call.Needs(Scope.OwnProjects);
        var (id, _) = await call.Get<IntentDesk>().IntentAsync(call, IntentId);
        return await call.Get<IntentDesk>()
            .DoAsync(call, new IntentCommands.DeclineAccount(id, call.Command, call.User, IntentId));
    }
}
