using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Tests.Lending.GuaranteedLoan;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>A lower offer loses no coin of the guarantees, or of the demands.</summary>
public sealed class ShrunkenGuaranteeTests
{
    [Fact]
    public void Three_thirds_cover_the_lower_loan_and_clear_its_arrears()
    {
        var loan = new GuaranteedLoan(security: new(3, RateE4.OneHundredPercent)).By("20000").By("20000").By("20000");
        Lend(loan, Kesh("20000")).Until(new(2026, 3, 20)).Agree(loan.Demand);
        Assert.Equal([Kesh("6666.67"), Kesh("6666.67"), Kesh("6666.66")], AmountsOf(loan));

        foreach (var asked in loan.Security.Guarantees)
            loan.Pay(asked.Figures.Due, asked.Number);

        Assert.Equal((Kesh("0"), 0), (loan.View.AmountDue, loan.View.DaysPastDue));
    }

    [Fact]
    public void Shrunken_guarantees_add_up_to_their_whole_and_their_parts_to_any_debt() => Worlds.Play(100, seed =>
    {
        var random = new Random(seed);
        var loan = new GuaranteedLoan(security: new(1, RateE4.OneHundredPercent));
        var total = 60_000 + (random.Next(2) * random.Next(30_000));
        for (var left = total; left > 0;)
        {
            var part = Math.Min(left, random.Next(5_000, 40_000));
            left -= part;
            loan.By($"{part}");
            if (random.Next(4) == 0)
                loan.By($"{random.Next(1, 9_000)}").Do(loan.Withdraw(loan.Loan.Guarantees.Count));
            else if (random.Next(4) == 0)
                loan.Do(loan.Name($"{random.Next(1, 9_000)}"));
        }
        var lent = Kesh($"{random.Next(1_000, 60_000)}");
        var running = Lend(loan, lent).Loan.Guarantees.FindAll(one => one.Status == GuaranteeStatus.Running);

        var stakes = running.ConvertAll(one => new Stake(one.AmountIn(loan.Loan), one.Base!.Value, Kesh("0")));
        Assert.Equal(lent.MinorUnits * total / 60_000, stakes.Sum(stake => stake.Amount.MinorUnits));
        foreach (var debt in (Money[])[lent, lent with { MinorUnits = random.NextInt64(lent.MinorUnits) }])
            Assert.Equal(debt.MinorUnits, Liability.PartsOf(debt, stakes).Sum(part => part.MinorUnits));
        var amounts = AmountsOf(loan);
        Assert.Equal(amounts, AmountsOf(loan.Agree(loan.Release(Amina))));
    });

    [Fact]
    public void She_who_signs_after_the_lower_offer_reads_the_odd_cent_that_she_may_get()
    {
        var loan = new GuaranteedLoan(security: new(3, RateE4.OneHundredPercent));
        loan.Do(loan.Name("20000")).By("20000").By("20000").Do(loan.Approval with { Amount = Kesh("20000") });
        Assert.Equal(Kesh("6666.67"), loan[Amina].Figures.Amount);
        Assert.Equal(Kesh("6666.67"), loan.Do(loan.Sign(Amina))[Amina].Figures.Amount);
    }

    [Theory]
    [InlineData(0, "6666.67 6666.67 6666.66")]
    [InlineData(1, "6666.66 6666.67 6666.67")]
    [InlineData(3, "6666.66 6666.66 6666.66")]
    public void Nobody_gets_an_odd_cent_that_is_not_on_her_signed_paper(int earlierPapers, string amounts)
    {
        var loan = new GuaranteedLoan(security: new(3, RateE4.OneHundredPercent));
        loan.Do(loan.Name("20000")).Do(loan.Name("20000")).Do(loan.Name("20000"));
        loan.Do(loan.Approval with { Amount = Kesh("20000") });
        foreach (var number in Enumerable.Range(1, 3))
            _ = number <= earlierPapers ? loan.SignedEarlier(number) : loan.Do(loan.Sign(number));

        var expected = amounts.Split(' ').Select(amount => Kesh(amount)).ToList();
        Assert.Equal(expected, AmountsOf(loan));
        Assert.Equal(expected, AmountsOf(loan.Agreed().PaidOut()));
    }

    [Fact]
    public void A_withdrawn_guarantee_keeps_within_its_paper()
    {
        var loan = new GuaranteedLoan(security: new(3, RateE4.OneHundredPercent));
        loan.Do(loan.Name("20000")).Do(loan.Approval with { Amount = Kesh("20000") }).SignedEarlier(Amina);
        Assert.Equal(Kesh("6666.66"), loan.Do(loan.Withdraw(Amina))[Amina].Figures.Amount);
    }

    [Fact]
    public void Signatures_under_a_new_plan_change_no_amount()
    {
        var loan = new GuaranteedLoan(security: new(3, RateE4.OneHundredPercent)).By("20000").By("20000").By("20000");
        var amounts = AmountsOf(Lend(loan, Kesh("20000")));
        loan.Agree(loan.Story.Plan(Declining, 24));

        foreach (var number in Enumerable.Range(1, 3))
            Assert.Equal(amounts, AmountsOf(loan.Do(loan.Sign(number))));
        Assert.All(loan.Security.Guarantees, guarantee => Assert.Null(guarantee.GivenFor));
    }

    private static GuaranteedLoan Lend(GuaranteedLoan loan, Money amount) =>
        loan.Do(loan.Approval with { Amount = amount, Tally = new(2, [Admin]) }).Agreed().PaidOut();

    private static List<Money> AmountsOf(GuaranteedLoan loan) =>
        [.. loan.Security.Guarantees.Select(guarantee => guarantee.Figures.Amount)];
}
