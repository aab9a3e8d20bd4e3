using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

public sealed class LoanProposalTests
{
    private static readonly DateOnly LateOn = new(2026, 8, 15);

    private readonly LoanStories _stories = new();

    private Loan Late => _stories.Do(_stories.Defaulted, _stories.End(LateOn));
    private Loan Proposed => _stories.Do(Late, new ProposeWriteOff(Id, _stories.NextId, Admin, LateOn, "moved away"));

    [Fact]
    public void A_write_off_needs_more_than_a_hundred_and_eighty_days()
    {
        var loan = _stories.Do(_stories.Defaulted, _stories.End(new DateOnly(2026, 8, 14)));
        Assert.Equal(180, loan.DaysPastDue);
        Assert.Equal(Codes.IllegalState, _stories.Refused(loan, new ProposeWriteOff(Id, _stories.NextId, Admin, new DateOnly(2026, 8, 14), "x")).Code);
        Assert.Equal(181, Late.DaysPastDue);
        // Terms of old journals may say less.
        var early = loan with { Contract = loan.Contract! with { Terms = Terms with { WriteOffAfterDays = 90 } } };
        Assert.Equal(Codes.IllegalState, _stories.Refused(early, new ProposeWriteOff(Id, _stories.NextId, Admin, new DateOnly(2026, 8, 14), "x")).Code);
    }

    [Fact]
    public void A_write_off_needs_two_persons()
    {
        Assert.Equal(LoanStatus.Defaulted, Proposed.Status);
        Assert.Equal(Codes.Forbidden, _stories.Refused(Proposed, new ConfirmProposal(Id, _stories.NextId, Admin, LateOn)).Code);
        Assert.Equal(Codes.Forbidden, _stories.Refused(Proposed, new ConfirmProposal(Id, _stories.NextId, ActorId.System, LateOn)).Code);
        Assert.Equal(Codes.Forbidden, _stories.Refused(Late, new ProposeWriteOff(Id, _stories.NextId, ActorId.System, LateOn, "x")).Code);
        Assert.Equal(LoanStatus.WrittenOff, _stories.Do(Proposed, new ConfirmProposal(Id, _stories.NextId, Other, LateOn)).Status);
    }

    [Fact]
    public void A_payment_between_proposal_and_confirmation_can_make_the_write_off_impossible()
    {
        var paid = _stories.Do(Proposed, _stories.Repay("p1", "200.00", LateOn));
        Assert.Equal(Codes.IllegalState, _stories.Refused(paid, new ConfirmProposal(Id, _stories.NextId, Other, LateOn)).Code);
    }

    [Fact]
    public void Only_one_proposal_is_open_and_it_can_be_rejected()
    {
        Assert.Equal(Codes.IllegalState, _stories.Refused(Proposed, new ProposeReschedule(Id, _stories.NextId, Other, Terms, 6, "x")).Code);
        var rejected = _stories.Do(Proposed, new RejectProposal(Id, _stories.NextId, Other));
        Assert.Equal(Codes.IllegalState, _stories.Refused(rejected, new ConfirmProposal(Id, _stories.NextId, Other, LateOn)).Code);
    }

    [Fact]
    public void Who_confirms_says_which_proposal_he_has_read()
    {
        var loan = _stories.Do(_stories.Do(Proposed, new RejectProposal(Id, _stories.NextId, Admin)), new ProposeReschedule(Id, _stories.NextId, Admin, Terms, 12, "flood"));
        Assert.Equal((2, "flood", 12), (loan.Proposal!.Number, loan.Proposal.Reason, loan.Proposal.Duration));
        Assert.Equal(Codes.Conflict, _stories.Refused(loan, new ConfirmProposal(Id, _stories.NextId, Other, LateOn) { Proposal = 1 }).Code);
        Assert.Equal(2, _stories.Do(loan,
            new ConfirmProposal(Id, _stories.NextId, Other, LateOn) { Proposal = 2 }).Offer!.Plan.Number);
    }

    [Fact]
    public void A_confirmation_dated_before_what_happened_is_refused() =>
        Assert.Equal(Codes.Validation, _stories.Refused(Proposed, new ConfirmProposal(Id, _stories.NextId, Other, LateOn.AddDays(-1))).Code);

    [Fact]
    public void Money_after_the_write_off_is_a_recovery_and_nothing_accrues()
    {
        var writtenOff = _stories.WrittenOff;
        var loan = _stories.Do(writtenOff, _stories.Repay("p1", "100.00", new DateOnly(2026, 12, 1)));
        var view = LoanViews.Of(loan);
        Assert.Equal((LoanStatus.WrittenOff, "100.00"), (view.Status, view.RecoveredAfterWriteOff.ToDecimalString()));
        Assert.Equal(LoanViews.Of(writtenOff).Penalties, view.Penalties);
        var reversed = _stories.Do(loan, new ReverseRepayment(Id, _stories.NextId, Admin, PaymentKey.From("p1"), "bounced"));
        Assert.Equal("0.00", LoanViews.Of(reversed).RecoveredAfterWriteOff.ToDecimalString());
    }

    [Fact]
    public void Even_full_recovery_leaves_the_loan_written_off() => Assert.Equal(LoanStatus.WrittenOff,
        _stories.Do(_stories.WrittenOff, _stories.Repay("p1", "2000.00", new DateOnly(2026, 12, 1))).Status);

    [Fact]
    public void A_reschedule_makes_a_new_plan_that_is_at_risk_until_three_instalments_came_on_time()
    {
        var on = new DateOnly(2026, 3, 1);
        var loan = _stories.Replanned(_stories.Disbursed, Terms with { InterestRate = RateE4.Zero }, 4, on);
        var view = LoanViews.Of(loan);
        Assert.Equal((2, 1, true, PaidOutOn), (view.ScheduleVersion, view.RescheduledCount, view.IsRescheduledNotCured, view.StartDate!.Value));
        Assert.Equal(Kesh("600.00"), view.OutstandingPrincipal);
        foreach (var month in new[] { 4, 5, 6 })
        {
            Assert.True(LoanViews.Of(loan).IsRescheduledNotCured);
            var due = loan.Account!.Instalments.First(one => !one.IsSettled);
            loan = _stories.Do(loan, _stories.Repay($"m{month}", due.Outstanding.ToDecimalString(), new DateOnly(2026, month, 1)));
        }
        Assert.False(LoanViews.Of(loan).IsRescheduledNotCured);
    }

    [Fact]
    public void All_plans_together_cost_no_more_than_the_agreement_allows()
    {
        // 100 % a year of 600.00, of which no more than 120.00 may be asked for.
        var terms = Terms with { InterestRate = RateE4.FromPercent(100), TotalCostCap = RateE4.FromPercent(20) };
        var (on, account) = (new DateOnly(2026, 5, 1), LoanAccount.Open(new LoanContract(terms, Kesh("600.00"), 6), PaidOutOn));
        Money CostOf(LoanAccount one) => one.Sum(row => row.Interest) + one.Penalties;
        Assert.Equal(Kesh("120.00"), CostOf(account));
        Assert.Equal(Kesh("120.00"), CostOf(account.Add(new AccountFact.Rescheduled(on, terms, 6, IsCostCapped: true))));
        // What was stored before replays as it was, until the loan is counted again.
        var earlier = LoanAccount.Open(account.Contract with { HasEarlierRules = true }, PaidOutOn)
            .Add(new AccountFact.Rescheduled(on, terms, 6, IsCostCapped: false));
        Assert.True(CostOf(earlier) > Kesh("200.00"));
        Assert.Equal(Kesh("120.00"), CostOf(earlier.Recounted()));
        _stories.Replanned(_stories.Disbursed, Terms, 12, on);
        Assert.True(Assert.IsType<LoanEvents.LoanRescheduled>(_stories.Events[^1]).IsCostCapped);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(121)]
    public void A_reschedule_has_a_sensible_length(int duration) => Assert.Equal(Codes.Validation,
        _stories.Refused(_stories.Disbursed, new ProposeReschedule(Id, _stories.NextId, Admin, Terms, duration, "x")).Code);

    [Fact]
    public void A_reschedule_with_senseless_terms_names_the_fields()
    {
        var refusal = _stories.Refused(_stories.Disbursed,
            new ProposeReschedule(Id, _stories.NextId, Admin, Terms with { GracePeriod = 6, PeriodEvery = 0 }, 6, "x"));
        Assert.Equal((Codes.Validation, 2), (refusal.Code, refusal.Reasons.Length));
    }

    [Fact]
    public void A_pause_ends_after_it_begins() => Assert.Equal(Codes.Validation,
        _stories.Refused(_stories.Disbursed, _stories.Pause(PaidOutOn, PaidOutOn)).Code);

    [Fact]
    public void No_pause_is_longer_than_a_year_and_no_day_is_beyond_the_calendar()
    {
        var pause = _stories.Pause(PaidOutOn, PaidOutOn.AddDays(367));
        Assert.Equal("untilOn", _stories.Refused(_stories.Disbursed, pause).Field);
        foreach (var day in new[] { DateOnly.MinValue, DateOnly.MaxValue })
            foreach (ILoanCommand command in new ILoanCommand[]
            {
                _stories.Pause(day, PaidOutOn), _stories.Pause(PaidOutOn, day),
                _stories.End(day), _stories.Repay("p", "1.00", day), new ConfirmProposal(Id, _stories.NextId, Other, day),
            })
                Assert.Equal(Codes.Validation, _stories.Refused(_stories.Disbursed, command).Code);
    }

    [Fact]
    public void A_pause_for_ever_in_an_old_journal_harms_nobody()
    {
        var paused = _stories.Disbursed.Account!.Pause(new DelinquencyPause(PaidOutOn, DateOnly.MaxValue));
        Assert.Equal((0, "0.00"), (paused.ArrearsOn(new DateOnly(2199, 12, 31)).DaysPastDue, paused.AdvanceTo(new DateOnly(2199, 12, 31)).Penalties.ToDecimalString()));
    }

    [Fact]
    public void A_pause_of_days_that_are_not_counted_yet_is_only_proposed_too()
    {
        var from = _stories.Defaulted.Account!.AsOf;
        var loan = _stories.Do(_stories.Defaulted, _stories.Pause(from, from.AddDays(30)));
        Assert.NotNull(loan.Proposal);
        Assert.Empty(loan.Account!.Pauses);
    }

    [Fact]
    public void A_pause_takes_two_persons_and_cures_a_default_if_it_covers_the_delay()
    {
        var loan = _stories.Do(_stories.Defaulted, _stories.Pause(new(2026, 2, 15), new(2026, 6, 1)));
        var confirm = new ConfirmProposal(Id, _stories.NextId, Admin, new DateOnly(2026, 5, 17));
        Assert.Equal((LoanStatus.Defaulted, Kesh("15.00")), (loan.Status, loan.Account!.Penalties));
        Assert.Equal(Codes.Forbidden, _stories.Refused(loan, confirm).Code);
        loan = _stories.Do(loan, confirm with { By = Other });
        Assert.Null(loan.Proposal);
        Assert.Equal((LoanStatus.Disbursed, "0.00"), (loan.Status, LoanViews.Of(loan).Penalties.ToDecimalString()));
    }
}
