using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Projects;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Network.Remote;

/// <summary>Senior capital at 9 % between two nodes. Two fifths are due on day 40, and the rest on day 160.</summary>
internal static class SeniorDeal
{
    public static Lender Desk(this TwoNodes nodes) => nodes.Office.DeskAt(nodes.Lender.Gate);

    public static async Task<Investment> WithTermsAsync(this TwoNodes nodes, Investment deal)
    {
        var (lender, key, today) = (nodes.Desk(), new ProjectKey(deal.Project), nodes.Clock.Today);
        var own = (await lender.AskAsync(new GetProject(key)))!.Funding[0].Source;
        await lender.DoAsync(new AddProjectFunding(key, own with
        {
            Id = "senior",
            Tranche = Tranche.Senior,
            InterestRate = RateE4.FromPercent(9),
            LeverageFactor = FactorE4.Parse("4"),
        }));
        await lender.DoAsync(new Fund(
            key, new() { SourceId = own.Id, Amount = Lender.Kes("2000"), Proof = Ids.NewRandom(), ValueDate = today }));
        await lender.DoAsync(new SetSeniorTerms(key, new(
            [new(today.AddDays(40), RateE4.FromPercent(40)), new(today.AddDays(160), RateE4.FromPercent(60))],
            CureDays: 10, AtRiskMax: RateE4.FromPercent(10), CoverMin: RateE4.FromPercent(110))));
        return deal with { Source = "senior", ValueDate = today };
    }

    /// <summary>Moves both clocks, and ends the lender's days.</summary>
    public static Task PassAsync(this TwoNodes nodes, int days)
    {
        nodes.Clock.Advance(TimeSpan.FromDays(days));
        return new EndOfDay(nodes.Lender.Node, new(nodes.Office.Id)).CloseAsync(nodes.Clock.Today.AddDays(-1));
    }
}
