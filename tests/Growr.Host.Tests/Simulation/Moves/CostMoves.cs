using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Features.Funding;

namespace Growr.Host.Tests.Simulation;

/// <summary>The office spends more than all its own money, and so owes its investors.</summary>
internal static class CostMoves
{
    public const string WrittenOff = "The office writes off its debt for costs.";

    /// <summary>On the next office day, the owners pay in what was spent.</summary>
    [Move]
    public static async Task OverspendAsync(Play play)
    {
        await play.Careless.CorrectAsync();
        var (own, invested) = await CostCheck.StakesAsync(play);
        if (invested < 5_000 || own < 0)
            return;
        var slip = play.World.Pay(Purse.Bank, Math.Ceiling(own) + play.Dice.Hundreds(5, 40), play.Today);
        play.Tell($"The office spends {slip.Amount:N2}, which is more than it owns.");
        await BankMoves.EnterAsync(play, slip, CashEntryKind.Expense, PaymentRail.Bank);
        await play.Careless.CorrectAsync();
        await CostCheck.RunAsync(play);
        if (play.Dice.Next(2) == 0)
            await WriteOffAsync(play);
        play.Later(Story.OfficeDayAfter(play.Today), () => RepayAsync(play, slip.Amount));
    }

    [Move]
    public static async Task WriteOffAsync(Play play)
    {
        await play.Careless.CorrectAsync();
        await play.BothAsync(SpendingMoves.ShareAsync);
        if (await CostCheck.ShownAsync(play.Careful) == 0)
            return;
        play.Tell(WrittenOff);
        await play.BothAsync(DecideAsync);

        static Task DecideAsync(Office office) =>
            office.DecideInInboxAsync(new WriteOffCostDebt(office.Project, "We cannot pay"));
    }

    private static async Task RepayAsync(Play play, decimal amount)
    {
        var slip = play.World.Receive(Purse.Bank, amount, play.Today);
        play.Tell($"The owners pay in {amount:N2}.");
        await play.BothAsync(office => CapitalMoves.PostAsync(office, CapitalMoves.Incoming(office, slip, null)));
    }
}
