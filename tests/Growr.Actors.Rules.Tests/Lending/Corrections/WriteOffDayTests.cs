using Growr.Actors.Lending;
using Growr.Actors.Tests.Accounting;
using static Growr.Actors.Tests.Lending.LoanStories;
using static Growr.Actors.Tests.Lending.SixInstalments;

namespace Growr.Actors.Tests.Lending;

/// <summary>What depends on the day of a write-off of <see cref="SixInstalments"/>.</summary>
public sealed class WriteOffDayTests
{
    private readonly BookedLoan _loan = Lent();

    private LoanAccount Account => _loan.Loan.Account!;

    [Fact]
    public void The_loan_must_have_been_late_enough_on_that_day()
    {
        _loan.On(Day(8, 20));
        Assert.Contains("-08-14 the loan was 180 days late", _loan.Refusal(Ordinary(Day(8, 14))).Message);
        Assert.True(_loan.Try(Ordinary(Day(8, 15))));

        ILoanCommand Ordinary(DateOnly day) => _loan.EarlyWriteOff(day) with { IsEarly = false };
    }

    [Theory]
    [InlineData(false, 1, 15)]
    [InlineData(true, 2, 10)]
    public void Its_earliest_day_is_the_first_of_the_present_schedule(bool isReplanned, int month, int day)
    {
        var first = Day(month, day);
        if (isReplanned)
            Assert.True(_loan.On(first).Try(_loan.Story.Plan(InterestFree, 6)));
        _loan.On(Day(2, 20));

        Assert.Equal("valueDate", _loan.Refusal(_loan.EarlyWriteOff(first.AddDays(-1))).Field);
        Assert.True(_loan.Try(_loan.EarlyWriteOff(first)));
    }

    [Fact]
    public void A_payment_of_that_day_lowers_the_loss_and_one_of_the_next_is_a_recovery()
    {
        _loan.On(Day(2, 15)).Pay("first", "2120");
        _loan.On(Day(2, 16)).Pay("later", "500");

        Assert.True(_loan.Try(_loan.EarlyWriteOff(Day(2, 15))));

        var view = LoanViews.Of(_loan.Loan);
        Assert.Equal((Kesh("10000"), Kesh("500")), (view.WrittenOffPrincipal, view.RecoveredAfterWriteOff));
    }

    [Fact]
    public void A_payment_that_moves_before_the_write_off_stays_behind_the_other_payments_of_that_day()
    {
        _loan.On(Day(2, 15)).Pay("first", "120");
        Assert.True(_loan.Try(_loan.EarlyWriteOff()));

        _loan.Pay("second", "500");

        Assert.Equal(Kesh("120"), Assert.Single(Account.Allocations[new("first")].Lines).Interest);
        Assert.Equal(Kesh("500"), Assert.Single(Account.Allocations[new("second")].Lines).Principal);
    }

    [Fact]
    public void Principal_that_was_waived_before_is_not_written_off_again()
    {
        Assert.True(_loan.Try(_loan.Waiver(WaivedCharge.Principal, "1000")));
        Assert.True(_loan.On(Day(2, 10)).Try(_loan.EarlyWriteOff()));
        Assert.Equal(Kesh("11000"), _loan.Story.Events.OfType<LoanEvents.LoanWrittenOff>().Single().Principal);
    }

    [Fact]
    public void If_it_is_undone_after_recoveries_have_paid_everything_the_last_of_them_has_repaid_the_loan()
    {
        Assert.True(_loan.On(Day(2, 10)).Try(_loan.EarlyWriteOff()));
        _loan.On(Day(2, 15)).Pay("first", "2120");
        _loan.On(Day(3, 15)).Pay("rest", "10600");

        Assert.True(_loan.On(Day(3, 20)).Try(_loan.Correction(CorrectionKind.UndoWriteOff)));

        Assert.Equal(Day(3, 15), _loan.Story.Events.OfType<LoanEvents.LoanRepaid>().Single().On);
    }

    [Fact]
    public void A_restored_write_off_keeps_its_day_and_that_of_its_decision()
    {
        UndoByPayoff();
        Assert.True(_loan.On(Day(3, 25)).Try(_loan.Reversal("all")));
        Assert.Equal((Day(3, 1), Day(3, 20)), (Account.WriteOff!.On, Account.WriteOff.DecidedOn));
    }

    [Fact]
    public void It_is_not_restored_if_another_payment_had_also_settled_the_loan_by_that_day()
    {
        UndoByPayoff();
        Assert.True(_loan.Try(_loan.Story.Repay("again", "12720", Day(2, 12)) with { AllowCredit = true }));

        Assert.True(_loan.Try(_loan.Reversal("all")));

        Assert.Equal((LoanStatus.Repaid, Kesh("0")), (_loan.Loan.Status, Account.CreditBalance));
    }

    private void UndoByPayoff()
    {
        Assert.True(_loan.On(Day(3, 20)).Try(_loan.EarlyWriteOff(Day(3, 1))));
        _loan.Pay("all", "12720", Day(2, 10));
        Assert.Equal(LoanStatus.Repaid, _loan.Loan.Status);
    }
}
