using Growr.Actors.Lending;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Tests.Lending.GuaranteedLoan;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>A request to sign a new plan and the other news of a guarantee do not hide each other.</summary>
public sealed class TwoNoticesTests
{
    [Theory]
    [InlineData(GuarantorNews.Late, GuarantorNews.NewPlan, 1)]
    [InlineData(GuarantorNews.NewPlan, GuarantorNews.Late, 0)]
    public void Each_is_told_alone_and_only_the_warning_counts_for_a_demand(
        GuarantorNews told, GuarantorNews left, int warnings)
    {
        var loan = WithPlan(Running().Until(new(2026, 2, 25), tells: false));
        var both = loan[Amina].AllUntold();
        Assert.Equal([GuarantorNews.Late, GuarantorNews.NewPlan], both.Select(untold => untold.News));

        var news = both.Find(untold => untold.News == told);
        loan.Do(new GuaranteeCommands.NoteGuarantorTold(Id, loan.NextId, Admin, Amina, news, loan.Today));

        Assert.Equal(left, Assert.Single(loan[Amina].AllUntold()).News);
        Assert.Equal(warnings, loan.Loan.Guarantees[0].ToldOn.Count);
    }

    [Fact]
    public void An_untold_demand_outlasts_a_plan_that_is_withdrawn()
    {
        var loan = WithPlan(Demanded());
        loan.Do(new RejectProposal(Id, loan.NextId, Admin));
        Assert.Equal(GuarantorNews.Demanded, loan[Amina].Untold?.News);
        Assert.Null(loan.Tell()[Amina].Untold);
    }

    [Fact]
    public void An_untold_demand_outlasts_her_signature_under_a_plan()
    {
        var loan = WithPlan(Demanded());
        Assert.Equal(GuarantorNews.Demanded, loan.Do(loan.Sign(Amina))[Amina].Untold?.News);
    }

    [Fact]
    public void The_end_of_a_demand_is_told_while_a_plan_waits()
    {
        var loan = WithPlan(Demanded().Tell());
        loan.Pay("16503");
        Assert.Equal(GuarantorNews.Lapsed, loan[Amina].Untold?.News);
    }

    [Fact]
    public void A_warning_is_not_held_back_by_a_plan_that_waits()
    {
        var loan = WithPlan(Running().Until(new(2026, 2, 15)));
        Assert.Equal(GuarantorNews.Late, loan.Until(new(2026, 2, 25), tells: false)[Amina].Untold?.News);
    }

    private static GuaranteedLoan WithPlan(GuaranteedLoan loan) => loan.Agree(loan.Story.Plan(Declining, 24));
}
