using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Payments;
using Growr.Features.Projects;

namespace Growr.Host.Tests.Simulation;

[Slow]
public sealed class ChargeStoryTests
{
    [Fact]
    public async Task Investors_get_the_same_from_a_story_with_and_without_charges()
    {
        await using var node = new SimulatedNode();
        var story = Story.Of(Depth.Seed,
            (1, 15, CapitalMoves.InvestAsync), (1, 15, LendingMoves.LendAsync), (1, 16, LendingMoves.LendAsync),
            (2, 2, OfficeMoves.CloseMonthAsync), (2, 15, RepaymentMoves.PayOffAsync), (2, 16, BankMoves.ChargeAsync),
            (2, 25, ChargeMoves.RemitAsync), (3, 2, OfficeMoves.CloseMonthAsync));

        var plays = await node.PlayAsync(story with { HasCharges = true }, story with { HasCharges = false });

        Assert.True(plays.TrueForAll(play => play.Failure is null), string.Join("\n\n", plays));
        Assert.Contains(typeof(ProposeManualEntry), node.Accepted);
        Assert.NotEmpty(plays[0].World.Remitted);
        Assert.Equal(await ResultsAsync(plays[1]), await ResultsAsync(plays[0]));
    }

    [Fact]
    public async Task Loans_of_three_prices_are_repaid_side_by_side()
    {
        await using var node = new SimulatedNode();
        var play = (await node.PlayAsync(Story.Of(Depth.Seed,
            (1, 15, LendingMoves.LendAsync), (1, 16, ChargeMoves.ChangeTermsAsync), (1, 16, LendingMoves.LendAsync),
            (1, 25, ChargeMoves.RemitAsync), (2, 2, ChargeMoves.ChangeTermsAsync), (2, 2, LendingMoves.LendAsync),
            (2, 15, RepaymentMoves.PayOffAsync), (3, 2, OfficeMoves.CloseMonthAsync))))[0];
        Assert.True(play.Failure is null && node.Accepted.Contains(typeof(ChangeProjectTerms)), $"{play}");
    }

    private static async Task<List<object?>> ResultsAsync(Play play)
    {
        var office = play.Careful;
        var capital = (await office.AskAsync(new GetFunding(office.Project)))!;
        var plan = (await office.AskAsync(new PlanRepayment(office.Project)))!;
        Assert.NotEmpty(play.Investors);
        return
        [
            capital.Available, capital.Income, (await office.AskAsync(new GetProjectHealth(office.Project)))!.Cash,
            .. plan.Lines.Select(line => (line.SourceId, line.Principal, line.Yield)).OrderBy(line => line.SourceId),
            .. await Task.WhenAll(play.Investors.Select(async one => (await one.ClaimAsync(office))?.Expected)),
        ];
    }
}
