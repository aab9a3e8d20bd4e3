using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts;

/// <summary>The agent who visits you as a borrower, with a phone number to call; null if there is none.</summary>
[Named("myAgent"), OwnAccount]
internal sealed record GetMyAgent : Query<AgentContact?>
{
    protected override async Task<AgentContact?> RunAsync(Call call) =>
        (await call.Get<UserAccounts>().FindAsync(call.User))?.AgentId is { } id
        && await call.Get<UserAccounts>().FindAsync(id) is { Status: UserStatus.Active, Phone: { } phone } agent
            ? new AgentContact(agent.Name, phone)
            : null;
}
