using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Sheets;

/// <summary>
/// Names the agent who has really held a meeting, such as a substitute or one who was transferred since. It is
/// possible from the sheet's day on, until amounts are entered. The group keeps its agent.
/// </summary>
/// <param name="Id">ID of the sheet.</param>
/// <param name="AgentId">The agent who has taken the cash, also one who has left.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record ReassignSheet(string Id, ActorId AgentId) : Command<ShownSheet>
{
    protected override async Task<ShownSheet> RunAsync(Call call)
    {
        var sheet = await call.SheetAsync(Id);
        var agent = await call.Get<UserAccounts>().FindAsync(AgentId);
        if (agent is not { Type: UserType.OriginatorAgent } || agent.Tenant != call.Tenant)
            throw new RefusedError(Codes.NotFound, "No such agent.", "agentId");
        if ((!sheet.IsBlank || sheet.On > await call.TodayAsync())
            && !await call.Node.Entities.HasDone(call.SheetIdOf(Id), call.Command))
            throw new RefusedError(Codes.IllegalState, "A sheet can get another agent only from its day on, and "
                + "before its amounts are entered.");
        return await call.ChangeAsync(
            new SheetCommands.ReassignSheet(call.SheetIdOf(Id), call.Command, call.User, AgentId, sheet.On));
    }
}
