using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Lending.LoanEvents;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>A write-off is the lender's bookkeeping, and two admins can put a loan right.</summary>
public sealed class WriteOffTests
{
    private static readonly DateOnly LostOn = new(2027, 8, 16);
    private static readonly DateOnly On = new(2027, 1, 15);
    private static readonly LoanTerms Declining =
        new() { Type = LoanType.Declining, InterestRate = RateE4.FromPercent(24) };
    private static readonly LoanTerms Flat = Declining with { Type = LoanType.Flat };

    private readonly LoanStories _stories = new();

    [Fact]
    public void A_write_off_does_not_ask_for_the_interest_of_months_to_come()
    {
        var running = _stories.Lent(Declining with { CurrencyMultiple = 100 }, "100000.00", 36, On);
        var payoff = running.Account!.PayoffOn(LostOn);
        Assert.Equal(113_219, payoff.MinorUnits / 100);
        var lost = _stories.WriteOff(running, LostOn);
        Assert.Equal((payoff, payoff), (lost.Account!.Outstanding, lost.Account.PayoffOn(LostOn.AddYears(1))));
        var paid = _stories.Do(lost, _stories.Repay("p", (payoff + Kesh("28000.00")).ToDecimalString(), LostOn));
        Assert.Equal(Kesh("28000.00"), paid.Account!.CreditBalance);
    }

    [Fact]
    public void A_debt_that_an_earlier_write_off_raised_is_lowered_when_the_next_day_ends()
    {
        _stories.WithEarlierBeginnings();
        var late = _stories.Do(_stories.Lent(Declining, "100000.00", 36, On), _stories.End(LostOn));
        var lost =
            _stories.Stored(late, meta => new LoanWrittenOff(meta, late.Key, Other, LostOn, Kesh("100000"), "x"));
        var payoff = late.Account!.PayoffOn(LostOn);
        Assert.InRange(lost.Account!.Outstanding.MinorUnits, 141_200_00, 141_300_00);
        Assert.Equal(payoff, lost.Account.PayoffOn(LostOn));
        var lowered = _stories.Do(lost, _stories.End(LostOn.AddDays(9)));
        Assert.Equal((payoff, lost.Account.Outstanding - payoff), (lowered.Account!.Outstanding, lowered.Lowered));
        _stories.Unchanged(lowered, _stories.End(LostOn.AddDays(10)));
    }

    [Fact]
    public void A_loan_that_was_paid_in_time_and_entered_after_its_write_off_is_repaid()
    {
        var lost = _stories.WriteOff(
            _stories.Lent(Flat with { InterestRate = RateE4.FromPercent(12) }, "6000.00", 1, On), LostOn);
        var loan = _stories.Do(lost, _stories.Repay("p", "6060.00", On.AddMonths(1)));
        var view = LoanViews.Of(loan);
        Assert.Equal((LoanStatus.Repaid, null, null), (view.Status, view.WrittenOffOn, view.DefaultedOn));
        Assert.Equal((Kesh("60.00"), Kesh("0")), (view.Schedule[0].PaidInterest, view.RecoveredAfterWriteOff));
        Assert.True(LoanViews.OutcomeOf(loan, loan.Account!).IsOnTime);
    }

    [Fact]
    public void Money_of_a_day_before_the_write_off_lowers_the_loss_and_later_money_does_not()
    {
        var lost = _stories.WriteOff(_stories.Lent(Flat, "12000.00", 1, On), LostOn);
        var recovered = LoanViews.Of(_stories.Do(lost, _stories.Repay("p", "5000.00", LostOn.AddDays(1))));
        Assert.Equal((Kesh("12000.00"), Kesh("5000.00")),
            (recovered.WrittenOffPrincipal, recovered.RecoveredAfterWriteOff));
        var earlier = LoanViews.Of(_stories.Do(lost, _stories.Repay("p", "5000.00", On.AddMonths(1))));
        Assert.Equal((Kesh("7240.00"), Kesh("0")), (earlier.WrittenOffPrincipal, earlier.RecoveredAfterWriteOff));
    }

    [Theory]
    [InlineData("0")]
    [InlineData("700")]
    public void A_write_off_is_back_when_the_payment_that_undid_it_is_reversed(string recovered)
    {
        var stories = new LoanStories();
        var lost = stories.WrittenOff;
        var day = lost.WrittenOffOn!.Value;
        if (recovered != "0")
            lost = stories.Do(lost, stories.Repay("later", recovered, day.AddDays(5)) with { AllowCredit = true });
        var settled = stories.Do(lost, stories.Repay("typo", "9000", day.AddDays(-1)) with { AllowCredit = true });
        Assert.Equal(LoanStatus.Repaid, settled.Status);

        var again = stories.Do(settled,
            new LoanCommands.ReverseRepayment(Id, stories.NextId, Admin, PaymentKey.From("typo"), "Mistyped"));

        Assert.Equal((LoanStatus.WrittenOff, day), (again.Status, again.WrittenOffOn));
        Assert.Equal(lost.Account!.Outstanding, again.Account!.Outstanding);
        Assert.Equal(LoanViews.Of(lost).WrittenOffPrincipal, LoanViews.Of(again).WrittenOffPrincipal);
        Assert.Equal(LoanViews.Of(lost).RecoveredAfterWriteOff, LoanViews.Of(again).RecoveredAfterWriteOff);
    }

    [Fact]
    public void Two_admins_undo_a_write_off_and_the_loan_is_what_it_would_have_been()
    {
        var (running, on) =
            (_stories.Lent(Declining with { Penalty = Terms.Penalty }, "10000.00", 36, On), LostOn.AddMonths(2));
        var pay = _stories.Repay("p", "500.00", LostOn.AddDays(3));
        var undo = _stories.Correct(new(CorrectionKind.UndoWriteOff), on);
        Assert.Equal(Codes.IllegalState, _stories.Refused(running, undo).Code);
        var proposed = _stories.Do(_stories.Do(_stories.WriteOff(running, LostOn), pay), undo);
        Assert.Equal(Codes.Forbidden,
            _stories.Refused(proposed, new ConfirmProposal(Id, _stories.NextId, Admin, on)).Code);
        var loan = _stories.Do(proposed, new ConfirmProposal(Id, _stories.NextId, Other, on));
        Assert.Equal((LoanStatus.Defaulted, null), (loan.Status, loan.WrittenOffOn));
        Assert.False(LoanViews.Of(loan).Payments[0].IsRecovery);
        Assert.Equal(_stories.Do(running, pay).Account!.AdvanceTo(on).Instalments, loan.Account!.Instalments);
    }

    [Fact]
    public void A_certain_loss_is_written_off_early_and_undoing_that_leaves_no_default()
    {
        var (running, on) = (_stories.Lent(Declining, "12000.00", 6, On), On.AddDays(40));
        var propose = new ProposeWriteOff(Id, _stories.NextId, Admin, on, "died");
        Assert.Contains("early write-off", _stories.Refused(running, propose).Message, StringComparison.Ordinal);
        var lost = _stories.Agree(running, propose with { IsEarly = true }, on);
        Assert.Equal((Kesh("12000.00"), running.Account!.PayoffOn(on)),
            (LoanViews.Of(lost).WrittenOffPrincipal, lost.Account!.Outstanding));
        var resumed = _stories.Agree(lost, _stories.Correct(new(CorrectionKind.UndoWriteOff), on), on);
        Assert.Equal((LoanStatus.Disbursed, null), (resumed.Status, resumed.DefaultedOn));
    }

    [Theory]
    [InlineData(WaivedCharge.Penalty, "15.00")]
    [InlineData(WaivedCharge.Interest, "36.00")]
    public void Two_admins_waive_what_is_unpaid_and_no_more(WaivedCharge charge, string most)
    {
        var (late, on) = (_stories.Defaulted, new DateOnly(2026, 5, 17));
        foreach (var wrong in (Money[])[Kesh(most) + Kesh("0.01"), Kesh("0"), new(1, Currency.Parse("USD"))])
            Assert.Equal("amount", _stories.Refused(late, Waive(charge, wrong, on)).Field);
        var view = LoanViews.Of(_stories.Agree(late, Waive(charge, Kesh(most), on), on));
        Assert.Equal((late.Account!.Outstanding - Kesh(most), Kesh(most)), (view.OutstandingAmount, view.Waived));
        Assert.Equal("a mistake", Assert.IsType<ChargeWaived>(_stories.Events[^1]).Reason);
    }

    [Fact]
    public void Penalties_that_were_waived_at_their_cap_do_not_come_back()
    {
        var terms = Declining with { Penalty = new() { InterestRate = RateE4.FromPercent(200) } };
        var late = _stories.Do(_stories.Lent(terms, "10000.00", 3, On), _stories.End(LostOn));
        var waived = _stories.Agree(late, Waive(WaivedCharge.Penalty, Kesh("1000.00"), LostOn), LostOn);
        Assert.Equal(Kesh("0"), waived.Account!.AdvanceTo(LostOn.AddYears(1)).Penalties);
    }

    [Fact]
    public void Waived_interest_lowers_the_payoff_of_every_later_day()
    {
        var late = _stories.Do(_stories.Lent(Declining, "10000.00", 36, On), _stories.End(LostOn));
        var waived = _stories.Agree(late, Waive(WaivedCharge.Interest, Kesh("700.00"), LostOn), LostOn);
        foreach (var on in (DateOnly[])[LostOn, LostOn.AddDays(45), LostOn.AddYears(4)])
            Assert.Equal(late.Account!.PayoffOn(on) - Kesh("700.00"), waived.Account!.PayoffOn(on));
    }

    private ProposeCorrection Waive(WaivedCharge charge, Money amount, DateOnly on) =>
        _stories.Correct(new(CorrectionKind.Waive) { Charge = charge, Amount = amount }, on);
}
