using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Payments;

/// <summary>
/// Enters cash of another person that you have counted. It is the office's now, and they get a text message. No loan
/// changes: what they hand over too little stays theirs to answer for.
/// </summary>
/// <param name="AgentId">The person whose cash it was, also one who has left.</param>
/// <param name="Amount">The amount, more than zero and at most what they hold.</param>
[Needs(Act.MoveLoans), Essential]
internal sealed record ReceiveCash(ActorId AgentId, Money Amount) : ApprovingCommand<CashFloatOf>
{
    protected override async Task<CashFloatOf> RunAsync(Call call)
    {
        var (id, moved) = (call.FloatOf(AgentId), await CashMovements.ReadAsync(call));
        var isAdmin = AgentId == call.User
            || await call.Get<Accounts.UserAccounts>().FindAsync(AgentId) is { Type: UserType.OriginatorAdmin };
        if (isAdmin && moved.People.Contains(AgentId) && !await call.Node.Entities.HasDone(id, call.Command))
            await call.Get<Approvals>().RequireAsync(call, ApprovalRule.ReceivingCash, AgentId);
        (await call.Node.Entities.Send(new CashFloatCommands.HandOverCash(id, call.Command, call.User,
            call.NewId("handover"), Amount, await call.TodayAsync(), moved.NetOf(AgentId, Amount.Currency)))).OrThrow();
        return (await moved.OfAsync(AgentId)).First(one => one.Held.Currency == Amount.Currency);
    }
}
