using Growr.Actors.Lending;
using static Growr.Actors.Tests.Lending.GuaranteedLoan;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>How long a demand stands, for how much, and since when.</summary>
public sealed class StandingDemandTests
{
    [Fact]
    public void A_demand_on_a_due_date_does_not_cover_the_instalment_of_that_day()
    {
        var loan = Running().Until(new(2026, 4, 15));
        loan.Agree(loan.Demand).Pay("11002");
        var amina = loan.After(1)[Amina].Figures;
        Assert.Equal((Kesh("2750"), Kesh("0")), (amina.Overdue, amina.Due));
    }

    [Fact]
    public void What_is_left_of_a_demand_does_not_grow_with_the_next_missed_instalment()
    {
        var loan = Running().Until(new(2026, 3, 17));
        loan.Agree(loan.Demand).Pay("2000", Amina);
        var amina = loan.Until(new(2026, 4, 16))[Amina].Figures;
        Assert.Equal((Kesh("6251"), Kesh("3501")), (amina.Overdue, amina.Due));
    }

    [Fact]
    public void Once_she_has_paid_a_demand_the_next_one_gives_her_thirty_new_days()
    {
        var loan = Running().Until(new(2026, 3, 17));
        loan.Agree(loan.Demand).Pay("5501", Amina);
        var amina = loan.Until(new(2026, 4, 16)).Agree(loan.Demand)[Amina].Figures;
        Assert.Equal((Kesh("2750"), new DateOnly(2026, 5, 16)), (amina.Due, amina.PayBy));
    }

    [Theory]
    [InlineData(15)]
    [InlineData(16)]
    public void Aminas_money_does_not_end_Beths_demand_whether_or_not_the_next_instalment_is_late(int day)
    {
        var loan = Running().Until(new(2026, 2, 15));
        loan.Pay("5501");
        loan.Until(new(2026, 4, 20)).Agree(loan.Demand).Until(new(2026, 5, day)).Pay("11002", Amina);
        Assert.Equal(Kesh("3300"), loan.After(1)[Beth].Figures.Due);
    }

    [Fact]
    public void Beths_demand_stands_although_the_borrower_has_paid_most_of_each_late_instalment()
    {
        var loan = Running().Until(new(2026, 3, 17));
        loan.Agree(loan.Demand);
        for (var instalment = 1; instalment <= 2; instalment++)
        {
            loan.Pay("2000", Amina);
            loan.Pay("3501");
        }
        Assert.Equal(new DateOnly(2026, 3, 17), loan.Until(new(2026, 4, 17))[Beth].Figures.DueSince);
    }

    [Fact]
    public void A_demand_of_the_first_possible_day_outlasts_a_payout_that_is_entered_again()
    {
        var loan = Running().Until(new(2026, 3, 17));
        var reversal = new LoanCommands.ReverseDisbursement(Id, loan.NextId, Admin, new("out"), "wrong");
        loan.Agree(loan.Demand).Do(reversal with { EnteredWrongly = true });

        loan.Do(loan.Story.PayOut("again") with { Amount = loan.Loan.Contract!.Payout });

        Assert.Equal(Kesh("5501"), loan[Amina].Figures.Due);
    }
}
