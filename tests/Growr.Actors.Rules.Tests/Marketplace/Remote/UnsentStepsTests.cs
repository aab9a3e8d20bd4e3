using Growr.Actors.Funding;
using Growr.Actors.Investing;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Remote;
using Growr.Actors.Tests.Support;
using static Growr.Actors.Tests.Marketplace.Remote.RemoteSamples;

namespace Growr.Actors.Tests.Marketplace.Remote;

public sealed class UnsentStepsTests
{
    private static readonly StatedIntent Funded = new(new("i.1"), IntentStatus.Funded);

    private static readonly Statement Stated = new()
    {
        Organization = "lender",
        Investor = "fund",
        IssuedAtSeconds = 0,
        Version = 1,
        Project = default,
        Intents = [Funded],
    };

    [Theory]
    [InlineData("A", null, "A", null, false)]
    [InlineData("A", "B", "A B", null, false)]
    [InlineData("B", null, "A B", null, false)]
    [InlineData("A", null, "A", "B", false)]
    [InlineData("A", "B", "A", "B", false)]
    [InlineData(null, null, "A", null, false)]
    [InlineData("A", "thief", "A", null, true)]
    [InlineData("thief", null, "A", null, true)]
    [InlineData("thief", "A", "A A", null, true)]
    [InlineData("A", null, "A B", null, true)]
    [InlineData("B", "A", "A B", null, true)]
    [InlineData("A", null, "", null, true)]
    public void Repayments_must_go_where_this_node_last_asked(
        string? stated, string? waiting, string taken, string? onItsWay, bool isOther) =>
        Assert.Equal(isOther, UnsentSteps.HasOtherAccount(
            Funded with { InvestorAddress = stated, NewInvestorAddress = waiting },
            taken.Split(' ', StringSplitOptions.RemoveEmptyEntries), onItsWay));

    [Theory]
    [InlineData("first", false)]
    [InlineData("sent", false)]
    [InlineData("thief", true)]
    public void A_contact_is_the_first_of_its_round_or_one_that_this_node_knows(string contact, bool isOther)
    {
        var state = new RemoteIntent().Apply(Heard("first")).Apply(Heard(contact));
        var statement = Stated with { ContactHash = UnsentSteps.HashOf("fund", contact) };

        Assert.Equal(isOther, UnsentSteps.HasOtherContact(state, statement, ["sent"]));

        static RemoteIntentEvents.StatementHeard Heard(string contact) => new(Samples.Meta("node"),
            Said(IntentStatus.Funded) with { ContactHash = UnsentSteps.HashOf("fund", contact) }, IsBehind: false);
    }

    [Theory]
    [InlineData(null, null, false)]
    [InlineData(10, 10, false)]
    [InlineData(10, null, true)]
    [InlineData(11, 10, true)]
    public void A_waiver_ends_no_later_than_this_node_said(int? stated, int? sent, bool isOther)
    {
        var health = new StatedHealth(HealthState.Waived, [], Day(1)!.Value, 0, Kes(0), Kes(5000))
        {
            WaivedUntil = Day(stated),
        };

        Assert.Equal(isOther,
            UnsentSteps.HasOtherWaiver(new() { WaivedUntil = Day(sent) }, Stated with { Health = health }));

        static DateOnly? Day(int? day) => day is null ? null : new DateOnly(2026, 9, day.Value);
    }
}
