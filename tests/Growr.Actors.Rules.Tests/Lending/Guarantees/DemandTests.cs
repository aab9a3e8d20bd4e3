using Growr.Actors.Lending;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Tests.Lending.GuaranteedLoan;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>What changes a demand, and how much a guarantor can pay for it.</summary>
public sealed class DemandTests
{
    [Fact]
    public void A_meeting_takes_nothing_from_a_demand_also_after_another_guarantor_has_paid()
    {
        var loan = Meeting(Demanded().Tell());
        Assert.Equal((Kesh("8251"), Kesh("4950")), (loan[Amina].Figures.Due, loan[Beth].Figures.Due));
        loan.Pay("11002", Amina);
        Assert.Equal((0, Kesh("4950"), null), (loan.View.DaysPastDue, loan[Beth].Figures.Due, loan[Beth].Untold));
    }

    [Fact]
    public void A_new_demand_leaves_out_what_a_meeting_excuses()
    {
        var loan = Meeting(Late());
        Assert.Equal(Kesh("5501"), loan.Agree(loan.Demand)[Amina].Figures.Due);
    }

    [Fact]
    public void She_is_told_when_the_borrower_ends_her_demand_and_when_his_bounce_brings_it_back()
    {
        var loan = Demanded().Tell();
        loan.Pay("8251", Amina);
        loan.Pay("1000");
        Assert.Equal((null, null), (loan[Amina].Untold, loan[Beth].Untold));
        var cheque = loan.Pay("7252");
        Assert.Equal((null, GuarantorNews.Lapsed), (loan[Amina].Untold, loan[Beth].Untold?.News));
        loan.Tell().Bounce(cheque);
        Assert.Equal((GuarantorNews.Late, true), (loan[Beth].Untold?.News, loan[Beth].Figures.Due.IsPositive));
    }

    [Fact]
    public void Her_payments_never_go_beyond_the_amount_that_she_has_signed()
    {
        var loan = Demanded();
        var cheque = loan.Pay("15000", Beth);
        Assert.Contains("at most 3000.00 KES", loan.Refusal(loan.Payment(Kesh("3001"), Beth)));
        loan.Pay("3000", Beth);
        Assert.Equal(Kesh("0"), loan[Beth].Room);
        Assert.Equal(Kesh("15000"), loan.Bounce(cheque)[Beth].Room);
    }

    // It excuses the instalment of 15 August.
    private static GuaranteedLoan Meeting(GuaranteedLoan loan) =>
        loan.Do(new NoteMeeting(Id, loan.NextId, Agent, new(loan.Today.AddDays(5), PreviousOn: null)));
}
