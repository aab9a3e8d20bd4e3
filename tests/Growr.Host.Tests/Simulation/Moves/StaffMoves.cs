using Growr.Features.Accounts;
using Growr.Features.Erasures;
using Growr.Features.Payments;

namespace Growr.Host.Tests.Simulation;

/// <summary>Agents change, while their members go on paying and the cash stays in their bags.</summary>
internal static class StaffMoves
{
    [Move]
    public static Task TransferAsync(Play play) => HandOnAsync(play, play.Group?.Agent ?? CashMoves.RicherAgent(play));

    [Move]
    public static async Task ReassignAsync(Play play)
    {
        if (await play.AnyLoanAsync(loan => loan.IsRunning()) is not var (borrower, _))
            return;
        await play.Careless.CorrectAsync();
        // After a top-up, one person is two borrowers.
        foreach (var same in play.Borrowers.Where(other => other.Person == borrower.Person))
            same.Agent = same.Agent.Colleague();
        play.Tell($"{borrower.Name} moves to the area of {borrower.Agent.Name}.");
        await play.BothAsync(async office => await office.DoAsync(
            new AssignBorrower(borrower.Person[office].Id, (await office.AgentAsync(borrower.Agent)).User)));
    }

    [Move]
    public static async Task DismissAsync(Play play)
    {
        var agent = CashMoves.RicherAgent(play);
        if (play.World.In(agent.Bag, play.Today) is not (> 0 and var cash))
            return;
        await HandOnAsync(play, agent);
        play.Tell($"{agent.Name} is blocked and removed, and only then brings her {cash:N2}.");
        play.World.Move(agent.Bag, Purse.CashBox, cash, play.Today);
        await play.BothAsync(async office =>
        {
            var account = office.Agents[agent].User;
            await office.DoAsync(new BlockUser(account, "Dismissed"));
            await office.DoAsync(new RemoveMember(account));
            await office.DoAsync(new ReceiveCash(account, cash.Kes()));
            office.Agents.Remove(agent);
        });
    }

    private static async Task HandOnAsync(Play play, Agent leaving)
    {
        // She sends the sheets that she still has.
        await play.Careless.CorrectAsync();
        play.Tell($"{leaving.Colleague().Name} takes over the members of {leaving.Name}.");
        foreach (var borrower in play.Borrowers)
            borrower.Agent = leaving.Colleague();
        await play.BothAsync(async office =>
        {
            var former = await office.AgentAsync(leaving);
            var successor = await office.AgentAsync(leaving.Colleague());
            await office.DoAsync(new AssignBorrowers(successor.User, FromAgentId: former.User));
        });
    }
}
