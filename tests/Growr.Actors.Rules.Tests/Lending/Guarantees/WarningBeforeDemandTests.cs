using Growr.Actors.Lending;
using static Growr.Actors.Lending.GuaranteeCommands;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Tests.Lending.GuaranteedLoan;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>A guarantor is warned of arrears, and only that warning lets a demand follow.</summary>
public sealed class WarningBeforeDemandTests
{
    private const string NotTold = "14 days after being told";

    [Fact]
    public void News_of_the_payout_is_not_a_warning_even_if_it_reaches_her_while_the_loan_is_late()
    {
        var loan = Running().Until(new(2026, 2, 16), tells: false);
        Assert.Equal(GuarantorNews.PaidOut, loan[Amina].Untold!.News);
        Assert.Contains(NotTold, loan.Tell().Until(new(2026, 3, 17), tells: false).Refusal(loan.Demand));
    }

    [Fact]
    public void Noting_that_older_news_was_told_leaves_the_warning_untold()
    {
        var loan = Running();
        var payout = loan[Amina].Untold;
        loan.Until(new(2026, 2, 23), tells: false);
        loan.Story.Unchanged(loan.Loan, new NoteGuarantorTold(Id, loan.NextId, Admin, Amina, payout, loan.Today));
    }

    [Fact]
    public void A_warning_that_is_told_on_a_due_date_does_not_count_for_the_instalment_of_that_day()
    {
        var loan = Running().Until(new(2026, 3, 15), tells: false);
        loan.Tell().Pay("5501");
        Assert.Contains(NotTold, loan.Until(new(2026, 4, 14), tells: false).Refusal(loan.Demand));
    }

    [Fact]
    public void A_warning_on_a_due_date_does_not_put_off_the_one_for_the_instalment_of_that_day()
    {
        var loan = Running().Until(new(2026, 2, 15));
        var cheque = loan.Pay("5501");
        loan.Until(new(2026, 3, 15)).Pay("501");
        loan.Bounce(cheque).Pay("5000");
        var warned = loan.After(8).Story.Events.OfType<GuaranteeEvents.GuarantorWarned>();
        Assert.Equal([new(2026, 3, 15), new(2026, 3, 22)], warned.Where(e => e.Number == Amina).Select(e => e.On));
    }

    [Fact]
    public void The_refusal_names_the_missing_warning_also_if_another_guarantor_owes_nothing()
    {
        var loan = Running().Until(new(2026, 3, 17), tells: false);
        Assert.Contains(NotTold, loan.Agree(loan.Release(Amina)).Refusal(loan.Demand));
    }

    [Fact]
    public void A_warning_counts_on_the_day_of_a_write_off_also_if_that_is_a_due_date()
    {
        var loan = Running().Until(new(2026, 2, 15));
        loan.Agree(WriteOff(loan)).Tell().Until(new(2026, 3, 17), tells: false).Agree(loan.Demand);
        Assert.Equal(Kesh("30000"), loan[Amina].Figures.Due);
    }

    [Fact]
    public void Backdating_a_write_off_does_not_shorten_the_thirty_days_before_a_demand()
    {
        var loan = Running().After(10);
        loan.Agree(WriteOff(loan) with { ValueDate = PaidOutOn.AddDays(1) });
        Assert.Contains("30 days late", loan.After(29).Refusal(loan.Demand));
        Assert.True(loan.After(1).Try(loan.Demand));
    }

    [Fact]
    public void The_monthly_warning_of_a_written_off_loan_does_not_replace_an_untold_demand()
    {
        var loan = Running();
        loan.Agree(WriteOff(loan)).After(30).Agree(loan.Demand).Until(new(2026, 2, 17), tells: false);
        Assert.Equal(GuarantorNews.Demanded, loan[Amina].Untold!.News);
    }

    private static ProposeWriteOff WriteOff(GuaranteedLoan loan) =>
        new(Id, loan.NextId, Admin, loan.Today, "gone") { IsEarly = true };
}
