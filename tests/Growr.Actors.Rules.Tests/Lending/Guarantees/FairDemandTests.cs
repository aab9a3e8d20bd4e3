using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Tests.Lending.GuaranteedLoan;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>Neither the money of other guarantors nor a correction changes what one of them owes.</summary>
public sealed class FairDemandTests
{
    private const int Carol = 3;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Carols_demand_keeps_its_day_when_the_others_pay(bool isAskedAgain)
    {
        var loan = ThreeAreAsked();
        var askedOn = loan.Today;
        loan.After(27);
        if (isAskedAgain)
            loan.Agree(loan.Demand);
        loan.After(6).Pay("6601", Amina);
        loan.Pay("6601", Beth);

        var carol = loan[Carol].Figures;
        Assert.Equal((askedOn, Kesh(isAskedAgain ? "3301" : "2200")), (carol.DueSince, carol.Due));
        Assert.True(carol.IsUnpaidOn(loan.Today));
    }

    [Fact]
    public void Her_demand_keeps_its_day_when_the_others_pay_after_a_write_off()
    {
        var loan = ThreeAreAsked();
        var askedOn = loan.Today;
        loan.After(5).Agree(WriteOff(loan)).After(20).Agree(loan.Demand).Pay("24000", Amina);
        Assert.Equal(askedOn, loan[Carol].Figures.DueSince);
    }

    [Fact]
    public void Her_demand_rests_while_the_others_have_cleared_the_arrears_and_returns_with_its_day()
    {
        var loan = ThreeAreAsked();
        var askedOn = loan.Today;
        loan.Pay("5501", Amina);
        loan.Pay("5501", Beth);
        Assert.Equal((Kesh("0"), GuarantorNews.Lapsed), (loan[Carol].Figures.Due, loan[Carol].Untold?.News));

        var carol = loan.Tell().Until(new(2026, 4, 17), tells: false)[Carol];

        Assert.Equal((Kesh("2200"), askedOn), (carol.Figures.Due, carol.Figures.DueSince));
        Assert.Equal((GuarantorNews.Late, Kesh("0")), (carol.Untold?.News, loan[Amina].Figures.Due));
    }

    [Theory]
    [InlineData(1, "2200")]
    [InlineData(2, "0")]
    public void It_ends_once_the_borrower_has_paid_as_much_as_was_late(int instalments, string due)
    {
        var loan = ThreeAreAsked();
        loan.Pay("5501", Amina);
        loan.Pay("5501", Beth);
        for (var month = 0; month < instalments; month++)
            loan.Until(new(2026, 4 + month, 15)).Pay("5501");
        Assert.Equal(Kesh(due), loan.After(33)[Carol].Figures.Due);
    }

    [Fact]
    public void It_ends_with_a_new_plan()
    {
        var loan = ThreeAreAsked();
        loan.Pay("11002", Amina);
        loan.Agree(loan.Story.Plan(Declining with { InterestRate = RateE4.Zero }, 3));
        foreach (var asked in loan.Security.Guarantees.Where(guarantee => guarantee.ToSign is not null))
            loan.Do(loan.Sign(asked.Number));
        loan.Do(loan.Story.SignPlan(loan.Loan, loan.Today));
        var carol = loan.After(40)[Carol].Figures;
        Assert.Equal((true, Kesh("0")), (carol.Overdue.IsPositive, carol.Due));
    }

    [Fact]
    public void Guarantors_of_the_whole_loan_are_asked_for_all_that_is_late()
    {
        var loan = new GuaranteedLoan().By("30000").By("30000").Agreed().PaidOut().Until(new(2026, 4, 20));
        loan.Agree(loan.Demand);
        Assert.Equal((Kesh("8252"), Kesh("8251")), (loan[Amina].Figures.Due, loan[Beth].Figures.Due));
        loan.Pay("8251", Beth);
        loan.Pay(loan[Amina].Figures.Due, Amina);
        Assert.Equal(0, loan.View.DaysPastDue);
    }

    [Theory]
    [InlineData("100")]
    [InlineData("101")]
    public void Their_payments_end_a_loan_whose_last_instalment_is_missed(string paidOfIt)
    {
        var loan = new GuaranteedLoan().By("30000").By("30000").Agreed().PaidOut();
        for (var month = 1; month <= 11; month++)
            loan.Until(PaidOutOn.AddMonths(month)).Pay("5501");
        loan.Until(PaidOutOn.AddMonths(12)).Pay(paidOfIt);
        loan.After(31);
        loan.Agree(loan.Demand);
        var (aminas, beths) = (loan[Amina].Figures.Due, loan[Beth].Figures.Due);

        loan.Pay(aminas, Amina);
        loan.Pay(beths, Beth);

        Assert.Equal(LoanStatus.Repaid, loan.After(90).View.Status);
    }

    [Fact]
    public void The_parts_of_a_covered_debt_and_of_a_refund_add_up() => Worlds.Play(500, seed =>
    {
        var random = new Random(seed);
        var amounts = Enumerable.Range(0, random.Next(1, 8)).Select(_ => Kesh($"{random.Next(1, 60_000)}")).ToList();
        var all = Sum(amounts);
        var debt = all with { MinorUnits = random.NextInt64(all.MinorUnits) };
        var stakes = amounts.ConvertAll(amount => new Stake(amount, all, Kesh("0")));
        var parts = Liability.PartsOf(debt, stakes);
        Assert.Equal(debt, Sum(parts));
        Assert.All(parts.Zip(amounts), part => Assert.True(part.First <= part.Second));

        var paid = Money.Min(amounts[0], debt);
        stakes[0] = stakes[0] with { Paid = paid };
        Assert.Equal(debt - paid, Sum(Liability.PartsOf(debt - paid, stakes)));

        var claims = amounts.ConvertAll(amount => new Recourse(amount, Kesh("0"), Kesh("0")));
        Assert.Equal(debt, Sum(Liability.RefundsOf(debt, claims)));
    });

    [Fact]
    public void A_guarantor_can_pay_what_is_due_without_a_demand_and_has_a_claim()
    {
        var loan = Running().Until(new(2026, 2, 14));
        Assert.Equal(Kesh("0"), loan[Amina].Figures.Payable);
        Assert.Equal(Kesh("5501"), loan.After(1)[Amina].Figures.Payable);
        var cheque = loan.Pay("5501", Amina);
        Assert.Equal((Kesh("5501"), 0), (loan[Amina].Figures.Claim, loan.After(3).View.DaysPastDue));

        loan.Pay(loan.Payoff + Kesh("5501"));
        loan.Do(loan.Refund(Kesh("5501"), Amina)).Bounce(cheque);
        Assert.Equal(Kesh("5501"), loan[Amina].Figures.OwedBack);
        Assert.True(loan[Amina].Figures.IsUnpaidOn(loan.Today.AddDays(30)));
        loan.Pay("5501", Amina);
        Assert.Equal(Kesh("0"), loan[Amina].Figures.Due);
    }

    [Fact]
    public void Her_transfer_stays_hers_if_the_borrower_has_paid_before_it_is_entered()
    {
        var loan = Running().Until(new(2026, 2, 16));
        var transfer = loan.Payment(Kesh("5501"), Amina);
        loan.After(1).Pay("5501");
        Assert.Equal(Kesh("5501"), loan.After(1).Do(transfer)[Amina].Figures.Claim);
    }

    [Fact]
    public void Undoing_a_plan_revives_the_guarantors_whom_it_has_released_and_no_other()
    {
        var loan = ThreeAreAsked();
        var cheaper = Declining with { InterestRate = RateE4.Zero };
        loan.Agree(loan.Release(Carol)).Agree(loan.Story.Plan(cheaper, 24) with { Released = [Amina, Beth] });
        Assert.Equal((true, false), (loan[Amina].RevivesUntil is not null, loan[Carol].RevivesUntil is not null));
        loan.Agree(loan.Story.Correct(new(CorrectionKind.UndoPlan), loan.Today));
        Assert.Equal([GuaranteeStatus.Running, GuaranteeStatus.Running, GuaranteeStatus.Released],
            loan.Security.Guarantees.Select(guarantee => guarantee.Status));
        Assert.Equal((Kesh("4400"), GuarantorNews.Revived), (loan[Amina].Figures.Due, loan[Amina].Untold?.News));
    }

    [Fact]
    public void Undoing_a_plan_does_not_revive_her_whose_refund_was_written_off_since()
    {
        var loan = Demanded();
        var cheque = loan.Pay("8251", Amina);
        loan.Pay(loan.Payoff + Kesh("2000"));
        loan.Do(loan.Refund(Kesh("2000"), Amina)).Bounce(cheque);
        var plan = loan.Story.Plan(Declining with { InterestRate = RateE4.Zero }, 1);
        loan.Agree(plan with { DueDates = new() { FirstOn = loan.View.EndDate } });
        loan.Agree(loan.Release(Amina, Kesh("2000")));
        loan.Agree(loan.Story.Correct(new(CorrectionKind.UndoPlan), loan.Today));
        Assert.Equal(GuaranteeStatus.Released, loan[Amina].Status);
    }

    [Fact]
    public void A_demand_for_a_write_off_goes_with_that_write_off()
    {
        var loan = ThreeAreAsked();
        loan.Agree(WriteOff(loan)).Agree(loan.Demand);
        Assert.Equal(Kesh("12000"), loan[Carol].Figures.Due);
        loan.Agree(loan.Story.Correct(new(CorrectionKind.UndoWriteOff), loan.Today));
        Assert.Equal(Kesh("2200"), loan.After(61)[Carol].Figures.Due);
    }

    [Fact]
    public void Paused_days_do_not_count_among_her_thirty()
    {
        var loan = ThreeAreAsked();
        var pause = new LoanCorrection(CorrectionKind.Pause) { FromOn = new(2026, 2, 15), UntilOn = new(2026, 7, 1) };
        var carol = loan.Agree(loan.Story.Correct(pause, loan.Today))[Carol].Figures;
        Assert.Equal((false, true), (carol.IsUnpaidOn(new(2026, 7, 30)), carol.IsUnpaidOn(new(2026, 7, 31))));
    }

    [Fact]
    public void After_a_lower_offer_she_stands_for_what_she_has_signed_until_the_approval()
    {
        var loan = Signed();
        loan.Do(loan.Approval with { Amount = Kesh("30000"), Tally = new(2, [Admin]) });
        Assert.Equal((Kesh("15000"), Kesh("30000")), (loan[Amina].Figures.Amount, loan[Amina].Figures.Exposure));
        Assert.Equal(Kesh("15000"), loan.Agreed()[Amina].Figures.Exposure);
    }

    /// <summary>Two instalments are missed: 4,401 for Amina and for Beth, and 2,200 for Carol.</summary>
    private static GuaranteedLoan ThreeAreAsked()
    {
        var loan = new GuaranteedLoan().By("24000").By("24000").By("12000").Agreed().PaidOut().Until(new(2026, 3, 20));
        return loan.Agree(loan.Demand).Tell();
    }

    private static ProposeWriteOff WriteOff(GuaranteedLoan loan) =>
        new(Id, loan.NextId, Admin, loan.Today, "gone") { IsEarly = true };

    private static Money Sum(IEnumerable<Money> amounts) => amounts.Aggregate(Kesh("0"), (sum, amount) => sum + amount);
}
