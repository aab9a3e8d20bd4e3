using Growr.Actors.Investing;
using Growr.Actors.Tenancy;

namespace Growr.Features.Investing;

/// <summary>Declines an invitation. This is possible until the contract is signed.</summary>
[Needs(Act.HandleIntents), OnRepeat(Repeat.RunAgain)]
internal sealed record RejectInvitation(IntentId IntentId, string Reason) : Command<IntentView>
{
    protected override async Task<IntentView> RunAsync(Call call)
    {
        call.Needs(Scope.Own);
        var (desk, (id, _)) = (call.Get<IntentDesk>(), await call.Get<IntentDesk>().IntentAsync(call, IntentId));
        var reason = desk.Sealed(id, Input.Words(Reason));
        return await desk.DoAsync(call,
            new IntentCommands.RejectInvitation(id, call.Command, call.User, IntentId, reason));
    }
}
