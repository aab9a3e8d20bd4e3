using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Features.Funding;
using Growr.Features.Investing;

namespace Growr.Host.Tests.Simulation;

/// <summary>Senior capital gets due days. Nobody pays the yield on its day on purpose, so breaches follow.</summary>
internal static class TermsMoves
{
    [Move]
    public static async Task PromiseAndInvestAsync(Play play)
    {
        if (play.Investors is [] && play.Terms is null && play.Dice.Next(3) < (play.HasFund ? 2 : 1))
            await PromiseAsync(play);
        await CapitalMoves.InvestAsync(play);
    }

    [Move(0)]
    public static Task PromiseAsync(Play play)
    {
        var (first, hasLimits) = (play.Today.AddDays(play.HasFund ? 20 : 60), play.HasFund);
        var terms = play.Terms = new SeniorTerms(
            [new(first, RateE4.Zero), new(play.Today.AddYears(2), RateE4.OneHundredPercent)], play.Dice.Pick(10, 90),
            hasLimits ? RateE4.FromPercent(10) : null, hasLimits ? RateE4.FromPercent(play.Dice.Pick(110, 900)) : null);
        play.Tell($"The office promises senior yield for {first:O}{(hasLimits ? ", and two limits" : "")}.");
        return play.BothAsync(office => office.DoAsync(new SetSeniorTerms(office.Project, terms)));
    }

    [Move(3)]
    public static async Task WaiveAsync(Play play)
    {
        if (CapitalMoves.AnyInvestor(play) is not { } investor
            || (await HealthAsync(play.Careful)).State == HealthState.Good)
            return;
        play.Tell($"{investor.Name} waives the breach, if their capital has a vote.");
        await play.BothAsync(office => office.TryAsync(
            new WaiveBreach(investor.Contract[office].Id, play.Today.AddDays(60), Office.Password),
            investor.Contract[office].Caller));
    }

    /// <summary>Past states stay, so a mistake can leave the careless office in another one.</summary>
    public static async Task<bool> AllowAsync(Play play, decimal amount, bool isLoan = false)
    {
        var healths = await play.BothAsync(HealthAsync);
        // Senior capital needs junior capital that is not spent.
        var concernsSenior = !isLoan && (amount == 0 || healths[play.Careful].SeniorPrincipal.IsPositive);
        if (concernsSenior && await CostCheck.HasOverspentAsync(play))
            return false;
        return healths.Values.All(health => !(health.Room < amount.Kes())
            && (isLoan ? health.State != HealthState.Stopped
                : health.State == HealthState.Good && (amount == 0 || KeepsCover(health, amount))));
    }

    /// <summary>Whether the cover keeps its limit after a payment to junior capital.</summary>
    public static bool KeepsCover(ProjectHealth health, decimal paid = 0) =>
        health is not { Terms.CoverMin: { } min, CoverPercent: { } cover }
        || RateE4.FromPercent(cover - (int)Math.Ceiling(100 * paid / health.SeniorPrincipal.Units())) >= min;

    private static async Task<ProjectHealth> HealthAsync(Office office) =>
        (await office.AskAsync(new GetProjectHealth(office.Project)))!;
}
