using Growr.Actors.Tenancy;

namespace Growr.Features.Sheets;

/// <summary>The cash that counts against `agentCashMax`: for agents their own, for admins that of everybody.</summary>
[Named("agentCash"), Needs(Act.ReadLoans), Costly]
internal sealed record ListAgentCash : ListQuery<Page<AgentCash>>
{
    protected override async Task<Page<AgentCash>> RunAsync(Call call)
    {
        var (agent, sheets) = (call.OwnAgent(), await call.Get<SheetIndex>().UnsettledAsync(call.OwnTenant));
        return this.PageOf(await AgentCash.ReadAsync(call, sheets, agent), "agent/", cash => cash.AgentId.Value);
    }
}
