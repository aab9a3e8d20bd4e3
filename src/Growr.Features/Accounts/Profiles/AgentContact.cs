namespace Growr.Features.Accounts;

/// <summary>The agent whom a borrower can call for help.</summary>
/// <param name="Name">Name of the agent.</param>
/// <param name="Phone">Phone number of the agent, with + and the country code.</param>
public sealed record AgentContact(string Name, string Phone)
{
    public override string ToString() => "agent to call";
}
