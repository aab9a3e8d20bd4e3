using Growr.Actors.Lending;
using static Growr.Actors.Lending.GuaranteeCommands;
using static Growr.Actors.Tests.Lending.GuaranteedLoan;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>An ended guarantee can revive for 30 days, unless a new loan needs its room before that.</summary>
public sealed class RevivalTests
{
    private readonly GuaranteedLoan _loan = Running();

    [Fact]
    public void Ending_the_revival_releases_that_guarantee_and_no_other()
    {
        var payoff = _loan.Pay("60000");
        _loan.After(1).Do(End(Amina));
        Assert.Equal((GuaranteeStatus.Released, null), (_loan[Amina].Status, _loan[Amina].RevivesUntil));
        Assert.Equal((GuaranteeStatus.Ended, Now.AddDays(30)), (_loan[Beth].Status, _loan[Beth].RevivesUntil));

        _loan.Bounce(payoff);
        Assert.Equal((GuaranteeStatus.Released, GuaranteeStatus.Running), (_loan[Amina].Status, _loan[Beth].Status));
    }

    [Fact]
    public void Ending_her_revival_raises_no_other_share()
    {
        var payoff = _loan.Pay("60000");
        _loan.Do(End(Amina)).Bounce(payoff);
        Assert.Equal((Kesh("0"), Kesh("18000")), (_loan[Amina].Figures.Exposure, _loan[Beth].Figures.Exposure));
    }

    [Fact]
    public void Ending_her_revival_keeps_her_claim()
    {
        _loan.Pay("8000", Amina);
        _loan.Pay("52000");
        Assert.Equal(Kesh("8000"), _loan.Do(End(Amina))[Amina].Figures.Claim);
    }

    [Fact]
    public void Ending_a_revival_again_changes_nothing()
    {
        _loan.Pay("60000");
        _loan.Story.Unchanged(_loan.Do(End(Amina)).Loan, End(Amina));
    }

    [Fact]
    public void A_guarantee_that_runs_or_has_revived_is_not_released_that_way()
    {
        _loan.Story.Unchanged(_loan.Loan, End(Amina));
        _loan.Bounce(_loan.Pay("60000"));
        _loan.Story.Unchanged(_loan.Loan, End(Amina));
    }

    [Fact]
    public void An_unknown_guarantee_has_no_revival_to_end() =>
        Assert.Contains("no such guarantee", _loan.Refusal(End(3)));

    [Fact]
    public void After_thirty_days_nothing_that_the_borrower_does_revives_a_guarantee()
    {
        var payoff = _loan.Pay("60000");
        _loan.After(30).Bounce(payoff).Pay("100");
        Assert.Equal(GuaranteeStatus.Ended, _loan[Amina].Status);
    }

    private EndRevival End(int number) => new(Id, _loan.NextId, Admin, number);
}
