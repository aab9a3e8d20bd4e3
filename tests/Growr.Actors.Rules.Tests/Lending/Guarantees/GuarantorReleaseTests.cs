using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Tests.Lending.GuaranteedLoan;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>A release by its own proposal or by a new plan, and what undoing that plan does to it.</summary>
public sealed class GuarantorReleaseTests
{
    private const int Chebet = 3;

    private readonly GuaranteedLoan _loan = Running();

    private ProposeReschedule CheaperPlan => _loan.Story.Plan(Declining with { InterestRate = RateE4.Zero }, 12);
    private ProposeCorrection UndoPlan => _loan.Story.Correct(new(CorrectionKind.UndoPlan), _loan.Today);
    private ConfirmProposal Confirmation => new(Id, _loan.NextId, Other, _loan.Today);

    [Fact]
    public void A_plan_cannot_release_an_unknown_guarantee_beside_a_running_one() =>
        Assert.Contains("can be released", _loan.Refusal(CheaperPlan with { Released = [Amina, 3] }));

    [Fact]
    public void A_release_by_a_plan_can_revive_through_the_last_day_on_which_that_can_be_undone()
    {
        var amina = _loan.Agree(CheaperPlan with { Released = [Amina] })[Amina];
        Assert.Equal(TimeSpan.FromDays(31), amina.RevivesUntil - amina.EndedAt);
    }

    [Theory]
    [InlineData(false, GuaranteeStatus.Running)]
    [InlineData(true, GuaranteeStatus.Released)]
    public void Undoing_the_plan_revives_her_unless_another_has_signed_in_her_place(
        bool hasSigned, GuaranteeStatus status)
    {
        _loan.Agree(CheaperPlan with { Released = [Amina] }).Do(_loan.Name("30000") with { Replaces = Amina });
        if (hasSigned)
            _loan.Do(_loan.Sign(Chebet)).Agree(_loan.Release(Chebet));
        Assert.Equal(status, _loan.Agree(UndoPlan)[Amina].Status);
    }

    [Fact]
    public void Undoing_a_plan_does_not_revive_her_whom_admins_have_released_right_after_it()
    {
        _loan.Agree(CheaperPlan).Agree(_loan.Release(Amina)).Agree(UndoPlan);
        Assert.Equal(GuaranteeStatus.Released, _loan[Amina].Status);
    }

    [Fact]
    public void A_proposed_release_stays_open_when_she_is_told_her_news()
    {
        _loan.Do(_loan.Release(Amina)).Tell().Do(Confirmation);
        Assert.Equal(GuaranteeStatus.Released, _loan[Amina].Status);
    }

    [Fact]
    public void A_proposed_release_stays_open_when_another_guarantor_is_replaced()
    {
        _loan.Agree(_loan.Release(Amina)).Do(_loan.Name("30000") with { Replaces = Amina });
        _loan.Do(_loan.Release(Beth)).Do(_loan.Sign(Chebet)).Do(Confirmation);
        Assert.Equal((GuaranteeStatus.Released, GuaranteeStatus.Running), (_loan[Beth].Status, _loan[Chebet].Status));
    }

    [Fact]
    public void A_guarantee_can_be_replaced_until_somebody_is_named_for_it()
    {
        _loan.Do(_loan.Name("30000") with { Replaces = Amina });
        Assert.Equal((false, true), (_loan[Amina].CanBeReplaced, _loan[Beth].CanBeReplaced));
    }
}
