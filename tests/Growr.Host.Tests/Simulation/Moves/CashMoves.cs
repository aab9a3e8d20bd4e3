using Growr.Features.Core;
using Growr.Features.Payments;

namespace Growr.Host.Tests.Simulation;

/// <summary>Cash moves between borrowers, the agent, the office and the bank.</summary>
internal static class CashMoves
{
    [Move(4)]
    public static async Task CollectAsync(Play play)
    {
        if (await play.AnyLoanAsync(loan => loan.IsRunning()) is var (borrower, loan))
            await CollectAsync(play, borrower, await RepaymentMoves.AskedAmountAsync(play, loan));
    }

    public static async Task CollectAsync(Play play, Borrower borrower, decimal amount)
    {
        var slip = play.World.Receive(borrower.Agent.Bag, amount, play.Today);
        borrower.Pocket.Pay(slip.Amount, slip.On);
        play.Tell($"{borrower.Name} gives {borrower.Agent.Name} {slip.Amount:N2}.");
        await play.BothAsync(async office =>
        {
            var agent = await office.AgentAsync(borrower.Agent);
            var request = new RequestPaymentCode(borrower.Loan[office], slip.Amount.Kes());
            if (office == play.Careless)
                await office.DoAsync(new WithdrawPaymentCode((await office.DoAsync(request, agent)).Key), agent);
            var key = (await office.DoAsync(request, agent)).Key;
            await office.DoAsync(new ConfirmRepayment(key, await office.CodeAsync(borrower, key.Value)), agent);
        });
    }

    [Move(3)]
    public static async Task BankAgentsCashAsync(Play play)
    {
        var agent = RicherAgent(play);
        if (play.World.In(agent.Bag, play.Today) is not (> 0 and var amount))
            return;
        play.Tell($"{agent.Name} brings {amount:N2} to the bank.");
        var agents = await play.BothAsync(office => office.AgentAsync(agent));
        await EnterAsync(play, play.World.Move(agent.Bag, Purse.Bank, amount, play.Today),
            (office, slip) => new DepositCash(slip.Amount.Kes(), slip.Reference, agents[office].User, slip.On));
    }

    [Move]
    public static Task FillCashBoxAsync(Play play) => DrawAsync(play, play.Dice.Hundreds(5, 50));

    [Move]
    public static async Task EmptyCashBoxAsync(Play play)
    {
        if (play.World.In(Purse.CashBox, play.Today) is not (> 0 and var amount))
            return;
        play.Tell($"The office brings {amount:N2} back to the bank.");
        await EnterAsync(play, play.World.Move(Purse.CashBox, Purse.Bank, amount, play.Today),
            (_, slip) => new DepositOfficeCash(slip.Amount.Kes(), slip.Reference, slip.On));
    }

    public static Agent RicherAgent(Play play) => Agent.Both.MaxBy(agent => play.World.In(agent.Bag, play.Today))!;

    public static Task DrawAsync(Play play, decimal amount)
    {
        play.Tell($"The office draws {amount:N2} in cash.");
        return EnterAsync(play, play.World.Move(Purse.Bank, Purse.CashBox, amount, play.Today),
            (_, slip) => new WithdrawCash(slip.Amount.Kes(), slip.Reference, slip.On));
    }

    private static async Task EnterAsync<T>(Play play, Slip slip, Func<Office, Slip, Command<T>> entry) =>
        await play.EnterAsync(slip, async (office, typed) =>
        {
            await office.DoAsync(entry(office, typed));
            var made = (await office.AskAsync(new ListCashEntries(typed.Reference))).Edges
                .First(edge => edge.Node.HoldsReference()).Node;
            if (made.Proposal is { } old)
                await office.DoAsync(new ConfirmCashEntry(old.Id), office.Second);
            return made.Key;
        }, BankMoves.ReverseAsync);
}
