using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tests.Accounting;
using static Growr.Actors.Tests.Lending.LoanStories;
using static Growr.Actors.Tests.Lending.SixInstalments;

namespace Growr.Actors.Tests.Lending;

/// <summary>Pauses of <see cref="SixInstalments"/>, with a late fee of 300.</summary>
public sealed class PausedDaysTests
{
    private readonly BookedLoan _loan = Lent(WithLateFee);

    [Fact]
    public void A_pause_lasts_at_most_366_days()
    {
        Assert.Equal("untilOn", _loan.Refusal(_loan.Story.Pause(PaidOutOn, PaidOutOn.AddDays(367))).Field);
        Assert.True(_loan.Try(_loan.Story.Pause(PaidOutOn, PaidOutOn.AddDays(366))));
    }

    [Fact]
    public void A_loan_has_at_most_a_hundred_pauses()
    {
        var pauses = Enumerable.Range(1, 99).Select(days => new DelinquencyPause(PaidOutOn, PaidOutOn.AddDays(days)));
        _loan.Loan = _loan.Loan with { Account = _loan.Loan.Account! with { Pauses = [.. pauses] } };

        Assert.True(_loan.Try(_loan.Story.Pause(Day(6, 1), Day(6, 2))));
        Assert.Equal(Codes.LimitExceeded, _loan.Refusal(_loan.Story.Pause(Day(7, 1), Day(7, 2))).Code);
    }

    // Without a pause, the fee comes on 23 February. The pauses are pairs of days of that month.
    [Theory]
    [InlineData(new[] { 5, 10 }, 23)]
    [InlineData(new[] { 23, 27 }, 23)]
    [InlineData(new[] { 22, 26 }, 27)]
    [InlineData(new[] { 20, 22, 16, 19 }, 28)]
    public void The_late_fee_waits_for_the_paused_days_between_the_due_date_and_itself(int[] pauses, int feeDay)
    {
        var account = Opened(Flat with { Penalty = WithLateFee.Penalty with { AfterDays = 7 } });
        foreach (var days in pauses.Chunk(2))
            account = account.Pause(new(Day(2, days[0]), Day(2, days[1])));

        Assert.Equal(Kesh("0"), account.AdvanceTo(Day(2, feeDay - 1)).Penalties);
        Assert.Equal(Kesh("300"), account.AdvanceTo(Day(2, feeDay)).Penalties);
    }

    [Fact]
    public void A_pause_would_take_back_only_the_fee_of_its_own_days_even_if_another_instalment_was_later()
    {
        _loan.On(Day(3, 7)).Pay("first", "2420");
        Assert.Equal(Kesh("300"), PausedDays.ChargedOn(_loan.Loan, new(Day(3, 15), Day(3, 18))));
    }
}
