using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tests.Accounting;
using static Growr.Actors.Tests.Lending.LoanStories;
using static Growr.Actors.Tests.Lending.SixInstalments;

namespace Growr.Actors.Tests.Lending;

/// <summary>What is checked and shown before a change of <see cref="SixInstalments"/> is proposed.</summary>
public sealed class ProposalCheckTests
{
    private readonly BookedLoan _loan = Lent();

    [Fact]
    public void An_open_proposal_holds_back_a_write_off_and_a_correction()
    {
        _loan.Loan = _loan.Story.Do(_loan.Loan, _loan.Story.Plan(InterestFree, 6));
        ILoanCommand[] proposals = [_loan.EarlyWriteOff(), _loan.Waiver(WaivedCharge.Principal, "100")];
        Assert.All(proposals, proposal => Assert.StartsWith("Another proposal", _loan.Refusal(proposal).Message));
    }

    [Fact]
    public void A_proposal_that_is_wrong_in_itself_is_refused_for_that_even_while_another_is_open()
    {
        _loan.Loan = _loan.Story.Do(_loan.Loan, _loan.Story.Plan(InterestFree, 6));
        ILoanCommand[] proposals =
            [_loan.EarlyWriteOff(Day(1, 16)), _loan.Story.Plan(Flat, 0), _loan.Waiver(WaivedCharge.Penalty, "1")];
        Assert.Equal(["valueDate", "duration", "amount"], proposals.Select(one => _loan.Refusal(one).Field));
    }

    [Fact]
    public void A_new_plan_has_at_most_120_instalments()
    {
        Assert.Equal("duration", _loan.Refusal(_loan.Story.Plan(InterestFree, 121)).Field);
        Assert.True(_loan.Try(_loan.Story.Plan(InterestFree, 120)));
        Assert.Equal(Kesh("100"), _loan.Loan.Account!.Instalments[^1].Total);
    }

    [Fact]
    public void The_preview_of_a_plan_has_its_instalments_and_its_chosen_due_dates()
    {
        var view = Assert.IsType<LoanView>(Preview(PaidOutOn, 4, new() { FirstOn = Day(3, 1) }));
        Assert.Equal((Kesh("12000"), Day(3, 1), 4), (view.OutstandingAmount, view.NextDue!.On, view.Schedule.Length));
    }

    [Fact]
    public void There_is_no_preview_of_an_impossible_plan_or_for_a_day_before_the_last_change()
    {
        _loan.On(Day(2, 15)).Pay("first", "2120");
        Assert.IsType<Replies.Absent>(Preview(Day(2, 15), 121));
        Assert.IsType<Replies.Absent>(Preview(Day(2, 14), 4));
    }

    private IWire Preview(DateOnly on, int duration, DueDates? dates = null) =>
        _loan.Loan.Answer(new LoanQueries.GetRescheduled(Id, on, InterestFree, duration, dates));
}
