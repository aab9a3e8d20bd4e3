using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Tests.Support;
using static Growr.Actors.Tests.Funding.FundingExamples;
using static Growr.Actors.Tests.Funding.Pool;
using static Growr.Actors.Tests.Projects.ProjectExamples;

namespace Growr.Actors.Tests.Funding;

public sealed class InvestorEntriesTests
{
    [Fact]
    public void Each_investor_has_their_part_of_refunds_that_name_no_intent()
    {
        var account = Open().After(Fund("own", 1_000) with { InvestorRef = null }).Run()
            .After(Fund("plain", 2_000) with { InvestorRef = "cleo" }).Run()
            .After(PayIn("a", 3_000) with { InvestorRef = "ada" }).Run()
            .After(PayIn("b", 1_000) with { InvestorRef = "ben" }).Run()
            .After(Refund("first", 1_500)).After(Refund("second", 3_500)).View();
        // The first refund also decides whom the second one reaches.
        Assert.Equal([("cleo", Kes(500)), .. PartsOf(^1)], PartsOf(^2));
        Assert.Equal([("cleo", Kes(1_500)), ("ada", Kes(1_500)), ("ben", Kes(500))], PartsOf(^1));

        IEnumerable<(string, Money)> PartsOf(Index at) =>
            InvestorEntries.PartsOf(account, account.Rows[at].Row).Select(one => (one.Investor, one.Part.Amount));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void The_tax_on_yield_that_names_nobody_is_divided_like_the_yield(bool hasIntents)
    {
        string[] investors = ["s-ada", "s-ben", "s-cleo"];
        var paidIn = investors.Aggregate(Funded(50_000), (before, investor) => before.After(
            PayIn(investor, 10_000) with { InvestorRef = investor, IntentId = hasIntents ? investor : null }).Run());
        var account = paidIn.View();
        var paid = account.Rows[^1].Row with
        {
            Key = new("yield"),
            PaymentType = FundingDirection.Outgoing,
            Kind = FundingKind.Yield,
            Amount = Kes(300),
            WithheldTax = Kes(100),
            IntentId = null,
            InvestorRef = null,
            ValueDate = Today.AddDays(360),
        };

        var parts = InvestorEntries.PartsOf(account, paid).ConvertAll(one => one.Part);

        Assert.Equal([Kes(100), Kes(100), Kes(100)], parts.Select(part => part.Amount));
        Assert.Equal([3333, 3333, 3334], parts.Select(part => part.WithheldTax!.Value.MinorUnits).Order());
    }

    [Fact]
    public void A_refund_that_is_dated_before_its_capital_leaves_the_yield_of_the_rest() => Assert.Equal(
        Kes(500),
        Of(("j", 50_000), ("s", 100_000)).After(Back("s", 50_000) with { ValueDate = Today.AddDays(-30) })
            .LineOf("s", Loans(days: 36)).Yield);
}
