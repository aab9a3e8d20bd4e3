using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Lending.LoanEvents;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>The cap of the agreement covers all interest and all penalties, under every plan.</summary>
public sealed class CostCapTests
{
    private static readonly DateOnly On = new(2027, 1, 15);
    private static readonly LoanTerms Capped = new()
    {
        Type = LoanType.Declining,
        InterestRate = RateE4.FromPercent(24),
        TotalCostCap = RateE4.FromPercent(20),
    };
    private static readonly LoanTerms Adding = Capped with { GracePeriod = 12, GraceMode = GraceMode.Capitalise };

    private readonly LoanStories _stories = new();

    [Theory]
    [InlineData(LoanType.Declining)]
    [InlineData(LoanType.Flat)]
    public void Interest_that_is_added_to_the_loan_counts_from_the_start_and_with_a_new_plan(LoanType type)
    {
        var terms = Adding with { Type = type, Penalty = Terms.Penalty };
        var first = _stories.Lent(terms, "10000.00", 24, On);
        var replanned = _stories.ReplannedAboveCap(
            _stories.Lent(Capped, "10000.00", 6, On), terms with { TotalCostCap = RateE4.OneHundredPercent }, 24, On);
        Assert.All([first, replanned], loan => Assert.Equal(
            (Kesh("12000.00"), Kesh("12000.00")), (loan.Account!.Outstanding, loan.Account.PayoffOn(On.AddYears(3)))));
    }

    [Fact]
    public void A_running_loan_above_its_cap_is_lowered_when_the_next_day_ends()
    {
        var above = Above();
        Assert.InRange(above.Account!.Outstanding.MinorUnits, 14_390_00, 14_392_00);
        var lowered = _stories.Do(above, _stories.End(On));
        Assert.Equal(
            (Kesh("12000.00"), above.Account.Outstanding - Kesh("12000.00")),
            (lowered.Account!.Outstanding, LoanViews.Of(lowered).Lowered));
        _stories.Unchanged(lowered, _stories.End(On.AddDays(1)));
    }

    [Fact]
    public void What_was_paid_above_the_cap_is_the_borrowers()
    {
        var (above, on, key) = (Above(), On.AddYears(2), PaymentKey.From("p"));
        var after = above.Account!.Add(new AccountFact.Repaid(on, key, Kesh("13000.00")));
        var paid = _stories.Stored(above, meta =>
            new RepaymentRegistered(meta, above.Key, key, Kesh("13000.00"), on, after.Allocations[key],
                after.Outstanding, []));
        var lowered = _stories.Do(paid, _stories.End(on));
        Assert.Equal((LoanStatus.Repaid, Kesh("1000.00")), (lowered.Status, lowered.Account!.CreditBalance));
        Assert.Contains(lowered.Notices, notice => notice.Kind == NoticeKind.Reallocated);
    }

    [Fact]
    public void Late_charges_are_never_more_than_the_principal_that_is_left()
    {
        var terms = new LoanTerms
        {
            Type = LoanType.Flat,
            InterestRate = RateE4.Zero,
            Penalty = new() { LateFee = Kesh("500.00"), InterestRate = RateE4.FromPercent(120) },
        };
        var loan = _stories.Do(_stories.Lent(terms, "60000.00", 24, On), _stories.Repay("p", "57500.00", On));
        Assert.Equal(Kesh("2500.00"), _stories.Do(loan, _stories.End(On.AddYears(3))).Account!.Penalties);
    }

    [Fact]
    public void A_correction_lowers_an_old_loan_to_its_cap_at_once()
    {
        var pause = _stories.Pause(On, On.AddDays(9));
        Assert.Equal(Kesh("12000.00"), _stories.Agree(Above(), pause, On).Account!.Outstanding);
    }

    [Fact]
    public void So_does_the_reversal_of_a_repayment()
    {
        var paid = _stories.StoredRepayment(Above(), "p", Kesh("9000.00"), On);
        var reverse = new LoanCommands.ReverseRepayment(Id, _stories.NextId, Admin, new("p"), "bounced");
        Assert.Equal(Kesh("12000.00"), _stories.Do(paid, reverse).Account!.Outstanding);
    }

    /// <summary>With a new plan as release 1.1.0 stored it.</summary>
    private Loan Above()
    {
        var loan = _stories.WithEarlierBeginnings().Lent(Capped, "10000.00", 6, On);
        return _stories.Stored(loan, meta =>
            new LoanRescheduled(meta, loan.Key, Other, On, Adding, 24, "flood", On.AddYears(2))
            {
                IsCostCapped =
                true
            });
    }
}
