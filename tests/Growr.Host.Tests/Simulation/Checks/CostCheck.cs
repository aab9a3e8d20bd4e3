using Growr.Actors.Funding;
using Growr.Features.Funding;

namespace Growr.Host.Tests.Simulation;

/// <summary>
/// If all money in the world and all that borrowers have got are less than investors' capital, the office has spent
/// the rest. Investors must then see that debt, and the office takes nothing out of any project while it has one.
/// </summary>
internal static class CostCheck
{
    private const string Name = "the debt for costs";

    public static async Task RunAsync(Play play)
    {
        var (own, invested) = await StakesAsync(play);
        var spent = $"{play}".Contains(CostMoves.WrittenOff, StringComparison.Ordinal) ? 0 : Math.Min(-own, invested);
        await play.BothAsync(async office =>
        {
            var shown = await ShownAsync(office);
            if (spent > 0 && shown == 0)
                throw new FailedCheckException(Name, $"the office has spent {spent:N2} of investors, and owes nothing");
            if (shown > 0)
                await TakesNothingAsync(play, office);
        });
    }

    /// <summary>The most that can be the office's own, and the capital that investors have in place.</summary>
    public static async Task<(decimal Own, decimal Invested)> StakesAsync(Play play)
    {
        // Fees and interest can become principal, but never a fifth of what was paid out.
        var assets = Enum.GetValues<Purse>().Sum(purse => play.World.In(purse, play.Today))
            + play.Borrowers.Sum(borrower => 1.2m * borrower.PaidOut);
        var lines = (await play.Careful.AskAsync(new PlanRepayment(play.Careful.Project)))!.Lines;
        var invested = lines.Where(line => line.IntentId is not null).Sum(line => line.Principal.Units());
        return (assets - invested, invested);
    }

    public static async Task<bool> HasOverspentAsync(Play play) => (await StakesAsync(play)).Own < 0;

    public static async Task<decimal> ShownAsync(Office office) =>
        (await office.AskAsync(new GetFunding(office.Project)))!.CostDebt.Units();

    private static async Task TakesNothingAsync(Play play, Office office)
    {
        await SpendingMoves.ShareAsync(office);
        if (await ShownAsync(office) == 0)
            return;
        var capital = CapitalMoves.Outgoing(office, new(1, play.Today, "TAKENOUT"), to: null);
        foreach (var project in office.Projects)
            foreach (var money in (OutgoingFunding[])[capital, capital with { Kind = FundingKind.Yield }])
                if (await office.TryAsync(new Refund(project, money)) is not null
                    || await office.TryAsync(new ProposeRefund(project, money, "Rent")) is not null)
                    throw new FailedCheckException(Name, $"the office owes for costs, and has taken out {money.Kind}");
    }
}
