using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Lending.GuaranteeCommands;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Tests.Lending.GuaranteedLoan;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>A guarantee from the payout to the refund.</summary>
public sealed class GuaranteeTests
{
    [Fact]
    public void Of_16503_Amina_is_asked_for_8251_and_Beth_for_4950_also_after_Amina_has_paid()
    {
        var loan = Demanded();
        Assert.Equal(Kesh("16503"), loan.View.AmountDue);
        AssertDue(loan, "8251", "4950");
        loan.Pay("8251", Amina);
        AssertDue(loan, "0", "4950");
    }

    [Fact]
    public void Guarantees_above_the_loan_share_it()
    {
        var loan = new GuaranteedLoan().By("60000").By("20000").Agreed().PaidOut();
        Assert.Equal((Kesh("45000"), Kesh("15000")), (loan[Amina].Figures.Exposure, loan[Beth].Figures.Exposure));
    }

    [Fact]
    public void Interest_never_takes_a_guarantor_above_her_amount()
    {
        var loan = Running().After(400);
        AssertDue(loan.Agree(loan.Demand), "30000", "18000");
    }

    [Fact]
    public void Guarantors_are_warned_at_seven_days_late_and_then_monthly()
    {
        var warned = Late().Story.Events.OfType<GuaranteeEvents.GuarantorWarned>().Where(one => one.Number == Amina);
        Assert.Equal([new(2026, 6, 22), new(2026, 7, 22)], warned.Select(one => one.On));
    }

    [Fact]
    public void A_demand_waits_until_the_loan_is_thirty_days_late()
    {
        var loan = Running().Until(new(2026, 3, 16));
        Assert.Contains("once the loan is 30 days late", loan.Refusal(loan.Demand));
        AssertDue(loan.After(1).Agree(loan.Demand), "5501", "3300");
    }

    [Fact]
    public void A_demand_waits_fourteen_days_after_she_was_told_of_these_arrears()
    {
        var loan = Running().Until(new(2026, 3, 1));
        loan.Pay("5501");
        loan.Until(new(2026, 5, 1), tells: false);
        Assert.Contains("14 days after being told", loan.Refusal(loan.Demand));
        Assert.Contains("14 days after being told", loan.Tell().After(13).Refusal(loan.Demand));
        Assert.Equal(GuarantorNews.Demanded, loan.After(1).Agree(loan.Demand)[Amina].Untold!.News);
    }

    [Fact]
    public void A_demand_does_not_grow_without_another_and_keeps_its_first_day()
    {
        var loan = Demanded();
        Assert.Contains("asked for all", loan.Refusal(loan.Demand));
        AssertDue(loan.After(31), "8251", "4950");
        AssertDue(loan.Agree(loan.Demand), "11002", "6601");
        Assert.Equal(new DateOnly(2026, 8, 20), loan[Amina].Figures.DueSince);
    }

    [Fact]
    public void A_demand_shrinks_with_the_arrears_and_does_not_come_back_with_new_ones()
    {
        var loan = Demanded();
        loan.Pay("10000");
        AssertDue(loan, "3251", "1950");
        loan.Pay("6503");
        AssertDue(loan.After(30), "0", "0");
        Assert.True(loan[Amina].Figures.Overdue.IsPositive);
    }

    [Fact]
    public void Money_names_only_a_guarantee_that_runs_or_was_asked()
    {
        var loan = Late();
        Assert.Contains("Nothing is due", loan.Agree(loan.Release(Amina)).Refusal(loan.Payment(Kesh("100"), Amina)));
        Assert.Contains("no such guarantee", loan.Refusal(loan.Payment(Kesh("100"), 3)));
    }

    [Fact]
    public void The_lender_is_paid_first_and_the_next_8251_are_Aminas()
    {
        var loan = Demanded();
        loan.Pay("8251", Amina);
        loan.Pay(loan.Payoff);
        Assert.Equal((LoanStatus.Repaid, Kesh("8251")), (loan.View.Status, loan.View.OwedToGuarantors()));
        Assert.Contains("at most 0.00 KES", loan.Refusal(loan.Refund(Kesh("1"), Amina)));

        loan.After(400).Pay("8300");
        Assert.Equal((Kesh("8251"), Kesh("49")), (loan[Amina].Figures.Refund, loan.View.OwnCredit()));
        Assert.Contains("belong to the guarantors", loan.Refusal(loan.Refund(Kesh("50"), null)));
        loan.Do(loan.Refund(Kesh("8251"), Amina)).Do(loan.Refund(Kesh("49"), null));
        Assert.Null(loan.View.GuarantorClaims);
    }

    [Fact]
    public void Guarantors_share_what_comes_back_whoever_collects_first()
    {
        var loan = Demanded();
        loan.Pay("8000", Amina);
        loan.Pay("4000", Beth);
        loan.Pay(loan.Payoff + Kesh("3000"));
        loan.Do(loan.Refund(Kesh("2000"), Amina));
        Assert.Equal((Kesh("0"), Kesh("1000")), (loan[Amina].Figures.Refund, loan[Beth].Figures.Refund));
    }

    [Fact]
    public void What_a_guarantor_pays_after_the_payoff_goes_back_to_her_alone()
    {
        var loan = Demanded();
        loan.Pay("8251", Amina);
        loan.Pay(loan.Payoff);
        loan.Pay("4950", Beth);
        Assert.Equal((Kesh("0"), Kesh("4950")), (loan[Amina].Figures.Refund, loan[Beth].Figures.Refund));
    }

    [Fact]
    public void Amina_can_end_her_claim_once_she_has_collected_what_waits()
    {
        var loan = Demanded();
        loan.Pay("8251", Amina);
        loan.Pay(loan.Payoff + Kesh("251"));
        Assert.Contains("Collect that first", loan.Refusal(End("8251")));
        loan.Do(loan.Refund(Kesh("251"), Amina));
        Assert.Contains("has changed", loan.Refusal(End("8251")));
        Assert.Null(loan.Do(End("8000")).View.GuarantorClaims);

        EndClaim End(string amount) => new(Id, loan.NextId, Guaranteeing.Guarantor, Amina, Kesh(amount));
    }

    [Fact]
    public void Arrears_that_guarantors_clear_keep_the_loan_at_risk_until_three_own_instalments()
    {
        var loan = Demanded();
        loan.Pay("3302");
        var before = Lateness.Of(loan.Loan.Account!, loan.Today);
        loan.Pay("8251", Amina);
        loan.Pay("4950", Beth);
        Assert.Equal((0, true), (loan.View.DaysPastDue, loan.View.IsRescheduledNotCured));
        Assert.Equal(before with { IsRescheduledNotCured = true }, Lateness.Of(loan.Loan.Account!, loan.Today));

        for (var month = 9; month <= 11; month++)
        {
            Assert.True(Lateness.Of(loan.Loan.Account!, loan.Today).IsAtRiskOn(loan.Today));
            loan.Until(new(2026, month, 15)).Pay(loan.View.AmountDue!.Value);
        }
        Assert.False(Lateness.Of(loan.Loan.Account!, loan.Today).IsAtRiskOn(loan.Today));
        Assert.False(loan.View.IsRescheduledNotCured);
    }

    [Fact]
    public void A_guarantors_money_ends_no_default_and_is_not_in_the_borrowers_history()
    {
        var loan = Demanded().After(30);
        loan.Pay(loan.View.AmountDue!.Value, Amina);
        Assert.Equal((LoanStatus.Defaulted, 0), (loan.After(1).View.Status, loan.View.DaysPastDue));
        loan.Pay(loan.Payoff);
        var outcome = LoanViews.OutcomeOf(loan.Loan, loan.Loan.Account!);
        Assert.False(outcome.IsOnTime);
        Assert.InRange(outcome.PrincipalRepaid.MinorUnits, 39_000_00, 41_000_00);
    }

    [Fact]
    public void A_guarantors_bounce_reopens_her_demand_even_long_after_the_payoff()
    {
        var loan = Demanded();
        var cheque = loan.Pay("8251", Amina);
        loan.Pay(loan.Payoff);
        loan.After(45).Bounce(cheque);
        Assert.Equal((GuaranteeStatus.Running, GuaranteeStatus.Ended), (loan[Amina].Status, loan[Beth].Status));
        Assert.Equal(Kesh("0"), loan[Amina].Figures.Claim);
    }

    [Fact]
    public void A_guarantors_bounce_reopens_her_demand_and_costs_the_borrower_no_fee()
    {
        var loan = Demanded(Declining with { Penalty = new() { BounceFee = Kesh("500") } });
        var cheque = loan.Pay("8251", Amina);
        AssertDue(loan.Bounce(cheque), "8251", "4950");
        Assert.Contains("not charged", loan.Refusal(
            loan.Story.Correct(new(CorrectionKind.ChargeBounceFee) { Payment = cheque }, loan.Today)));
    }

    [Theory]
    [InlineData(29, GuaranteeStatus.Running)]
    [InlineData(30, GuaranteeStatus.Ended)]
    public void A_reversed_payoff_revives_guarantees_within_thirty_days(int days, GuaranteeStatus status)
    {
        var loan = Late();
        var payoff = loan.Pay(loan.Payoff);
        Assert.Equal((GuaranteeStatus.Ended, GuarantorNews.Ended), (loan[Beth].Status, loan[Beth].Untold!.News));
        loan.After(days).Bounce(payoff);
        Assert.Equal(status, loan[Beth].Status);
        Assert.Equal(status == GuaranteeStatus.Running ? GuarantorNews.Revived : null, loan[Beth].Untold?.News);
    }

    [Fact]
    public void A_refund_whose_money_bounces_is_the_borrowers_debt_and_never_hers()
    {
        var loan = Demanded();
        loan.Pay("8251", Amina);
        loan.Pay(loan.Payoff);
        var cheque = loan.Pay("8251");
        loan.Do(loan.Refund(Kesh("8251"), Amina)).Bounce(cheque).After(60);
        Assert.Equal(Kesh("8251"), loan.View.OutstandingAmount);
        Assert.All(loan.Security.Guarantees, guarantee =>
            Assert.Equal((GuaranteeStatus.Ended, Kesh("0")), (guarantee.Status, guarantee.Figures.Exposure)));
    }

    [Fact]
    public void A_write_off_is_back_after_a_mistyped_date_also_if_only_a_refund_is_owed_again()
    {
        var loan = Demanded();
        loan.Pay("8251", Amina);
        var cheque = loan.Pay(loan.Payoff + Kesh("8251"));
        loan.Do(loan.Refund(Kesh("8251"), Amina)).Bounce(cheque).After(5);
        var day = loan.Today;
        loan.Agree(new ProposeWriteOff(Id, loan.NextId, Admin, day, "gone") { IsEarly = true });
        loan.Pay(loan.Payoff - Kesh("1000"));
        var typo = loan.After(3).Payment(Kesh("1000")) with { On = day.AddDays(-1) };
        Assert.Equal(LoanStatus.Repaid, loan.Do(typo).View.Status);

        loan.Bounce(typo.PaymentKey);
        Assert.Equal((LoanStatus.WrittenOff, day), (loan.View.Status, loan.Loan.WrittenOffOn));
    }

    [Fact]
    public void A_refund_of_her_own_bounced_payment_is_asked_back_from_her()
    {
        var loan = Demanded();
        var cheque = loan.Pay("8251", Amina);
        loan.Pay(loan.Payoff + Kesh("8251"));
        AssertDue(loan.Do(loan.Refund(Kesh("8251"), Amina)).Bounce(cheque).After(100), "8251", "0");
        Assert.Equal((LoanStatus.Repaid, Kesh("0")), (loan.View.Status, loan.View.OutstandingAmount));
        Assert.Equal(Kesh("8251"), loan.Loan.Account!.OverdrawnOfFunds);
        Assert.Equal(new DateOnly(2026, 8, 20), loan[Amina].Figures.DueSince);

        loan.Pay("8251", Amina);
        AssertDue(loan, "0", "0");
        Assert.Equal((null, Kesh("0")), (loan.View.GuarantorClaims, loan.View.CreditBalance));
        Assert.Equal(Kesh("0"), loan.Loan.Account!.OverdrawnOfFunds);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Two_admins_write_off_a_refund_that_she_owes_back_and_a_later_payment_undoes_the_loss(bool isReleased)
    {
        var loan = Demanded();
        var cheque = loan.Pay("8251", Amina);
        loan.Pay(loan.Payoff + Kesh("8251"));
        loan.Do(loan.Refund(Kesh("8251"), Amina)).Bounce(cheque).After(100).Tell();
        if (isReleased)
            AssertDue(loan.Agree(loan.Release(Amina)), "8251", "0");
        Assert.Contains("owes back 8251.00", loan.Refusal(loan.Release(Amina, Kesh("8252"))));
        Assert.Contains("owes back 0.00", loan.Refusal(loan.Release(Beth, Kesh("1"))));

        AssertDue(loan.Agree(loan.Release(Amina, Kesh("8251"))), "0", "0");
        Assert.Equal((GuaranteeStatus.Released, null), (loan[Amina].Status, loan.View.Proposal));
        Assert.Equal((LoanStatus.Repaid, false), (loan.View.Status, GuaranteeViews.NeedsOffice(loan.Loan)));
        Assert.Equal((Kesh("0"), Kesh("8251"), Kesh("8251")), Booked());

        var late = loan.After(5).Pay("251", Amina);
        Assert.Equal((Kesh("0"), Kesh("8000"), Kesh("8000")), Booked());
        Assert.Equal((null, Kesh("0")), (loan.View.GuarantorClaims, loan.View.CreditBalance));
        AssertDue(loan.Bounce(late), "0", "0");

        (Money Owed, Money Lost, Money Lacking) Booked()
        {
            var lines = LoanBalances.Of(loan.Loan, loan.Today);
            return (lines.Single(line => line.Account == LedgerAccount.Unearned).Amount,
                lines.Single(line => line.Account == LedgerAccount.RefundsLost).Amount,
                loan.Loan.Account!.OverdrawnOfFunds);
        }
    }

    [Fact]
    public void Her_next_payment_gives_an_unearned_refund_back_before_it_pays_the_loan()
    {
        var loan = Demanded();
        var cheque = loan.Pay("8251", Amina);
        loan.Pay(loan.Payoff + Kesh("2000"));
        loan.Do(loan.Refund(Kesh("2000"), Amina)).Bounce(cheque);
        Assert.Equal(Kesh("6251"), loan.Payoff);
        loan.Pay("2500", Amina);
        Assert.Equal((Kesh("5751"), Kesh("500")), (loan.Payoff, loan[Amina].Figures.Claim));
    }

    [Fact]
    public void One_guarantors_unearned_refund_takes_nothing_from_another()
    {
        var loan = Demanded();
        var cheque = loan.Pay("8251", Amina);
        loan.Pay("4950", Beth);
        loan.Pay(loan.Payoff + Kesh("13201"));
        loan.Do(loan.Refund(Kesh("8251"), Amina)).Bounce(cheque);
        Assert.Equal((Kesh("4950"), Kesh("0")), (loan[Beth].Figures.Refund, loan.View.OwedToGuarantors()));
    }

    [Fact]
    public void A_top_up_ends_the_guarantees()
    {
        var loan = Running().After(20);
        loan.Do(loan.Payment(loan.Payoff) with { TopUp = new(new("loan-2"), new("out-2"), null) });
        Assert.All(loan.Security.Guarantees, guarantee => Assert.Equal(GuaranteeStatus.Ended, guarantee.Status));
    }

    [Fact]
    public void A_release_stops_her_messages_raises_no_share_and_keeps_her_claim()
    {
        var loan = Demanded();
        loan.Pay("1000", Amina);
        AssertDue(loan.Agree(loan.Release(Amina)), "0", "4950");
        Assert.Equal((Kesh("15503"), null), (loan.View.AmountDue, loan.View.Proposal));
        loan.Until(loan.Today.AddDays(60), tells: false).Pay(loan.Payoff + Kesh("1000"));
        Assert.Equal((null, Kesh("1000")), (loan[Amina].Untold, loan[Amina].Figures.Refund));
        Assert.Contains("can be released", loan.Refusal(loan.Release(Amina)));
    }

    [Fact]
    public void After_a_write_off_the_frozen_debt_is_overdue_and_her_payments_are_recoveries()
    {
        var loan = Running().After(10);
        loan.Agree(new ProposeWriteOff(Id, loan.NextId, Admin, loan.Today, "died") { IsEarly = true });
        Assert.Equal(GuarantorNews.Late, loan[Amina].Untold!.News);
        Assert.Contains("30 days late", loan.After(29).Refusal(loan.Demand));
        AssertDue(loan.After(1).Agree(loan.Demand), "30000", "18000");
        loan.Pay("30000", Amina);
        Assert.Equal(Kesh("30000"), loan.View.RecoveredAfterWriteOff);
        AssertDue(loan, "0", "18000");
    }

    [Fact]
    public void After_a_write_off_guarantors_are_warned_monthly_until_they_have_paid()
    {
        var loan = Running().After(10);
        loan.Agree(new ProposeWriteOff(Id, loan.NextId, Admin, loan.Today, "died") { IsEarly = true });
        loan.After(40).Agree(loan.Demand).Pay("30000", Amina);
        loan.After(60);
        var warned = loan.Story.Events.OfType<GuaranteeEvents.GuarantorWarned>().ToLookup(e => e.Number, e => e.On);
        Assert.Equal([new(2026, 1, 25), new(2026, 2, 25)], warned[Amina]);
        Assert.Equal([.. warned[Amina], new(2026, 3, 25), new(2026, 4, 25)], warned[Beth]);
        Assert.Equal(new DateOnly(2026, 5, 25), LoanDays.NextChangeOn(loan.Loan));
    }

    [Fact]
    public void A_card_ends_a_claim_only_once_an_admin_has_confirmed_that_amount()
    {
        var loan = Demanded();
        loan.Pay("8000", Amina);
        Assert.Contains("has changed", loan.Refusal(Confirm("8000")));
        loan.Do(loan.EndClaim(Amina, "8000") with { IsByCard = true });
        Assert.Equal((true, Kesh("8000")), (loan[Amina].IsGivingUp, loan[Amina].Figures.Claim));
        Assert.Contains("has changed", loan.Do(loan.Withdraw(Amina)).Refusal(Confirm("8000")));

        loan.Do(loan.EndClaim(Amina, "8000") with { IsByCard = true }).Pay("251", Amina);
        Assert.All(["8000", "8251"], amount => Assert.Contains("has changed", loan.Refusal(Confirm(amount))));
        loan.Do(loan.EndClaim(Amina, "8251") with { IsByCard = true });
        Assert.Null(loan.Do(Confirm("8251")).View.GuarantorClaims);

        ConfirmGuarantee Confirm(string claim) => new(Id, loan.NextId, Admin, Amina) { Claim = Kesh(claim) };
    }

    private static void AssertDue(GuaranteedLoan loan, string amina, string beth) =>
        Assert.Equal((Kesh(amina), Kesh(beth)), (loan[Amina].Figures.Due, loan[Beth].Figures.Due));
}
