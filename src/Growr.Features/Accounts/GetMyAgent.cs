using Growr.Actors.Tenancy;

namespace Growr.Host.UseCases.Accounts;

/// <summary>The agent who visits you as a borrower, with a phone number to call; null if there is none.</summary>
[Named("myAgent"), OwnAccount]
internal sealed record GetMyAgent : Query<AgentContact?>
{
    protected override async Task<AgentContact?> RunAsync(Call call) =>
        (await call.Accounts.Users.FindAsync(call.User))?.AgentId is { } id
        && await call.Accounts.Users.FindAsync(id) is { Status: UserStatus.Active, Phone: { } phone } agent
            ? new AgentContact(agent.Name, phone)
            : null;
}
