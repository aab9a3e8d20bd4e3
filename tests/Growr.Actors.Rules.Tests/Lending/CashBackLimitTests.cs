using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tests.Accounting;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>Nobody earns money by borrowing, or by a payment that bounces.</summary>
public sealed class CashBackLimitTests
{
    private static readonly DateOnly On = new(2027, 1, 15), DueOn = new(2027, 2, 15);
    private static readonly LoanTerms Rewarding = new()
    {
        Type = LoanType.Declining,
        InterestRate = RateE4.FromPercent(12),
        CashBackRate = RateE4.FromPercent(3),
    };

    [Theory]
    [InlineData(0, false, "0")]
    [InlineData(2, false, "1000")]
    [InlineData(4, false, "1500")]
    [InlineData(0, true, "1500")]
    public void Cash_back_is_at_most_what_the_loan_has_cost(int feePercent, bool isEarlier, string earned)
    {
        var stories = new LoanStories();
        if (isEarlier)
            stories.WithEarlierBeginnings()
                .Storing<LoanEvents.ReservationGranted>(granted => granted with { LimitsCashBack = false });
        var terms = Rewarding with { DisbursementFeeRate = RateE4.FromPercent(feePercent) };
        var loan = stories.Lent(terms, "50000", 12, On);
        Assert.Equal(Kesh(earned), stories.Do(loan, stories.Repay("p", "50000", On)).CashBack);
    }

    [Theory]
    [InlineData(0, "50500", 500)]
    [InlineData(3, "51000", 0)]
    public void Cash_back_is_owed_again_after_a_bounce_unless_it_is_earned_again(int late, string payoff, decimal cost)
    {
        var loan = BookedLoan.Lent(Rewarding, "50000", 1, On).On(DueOn);
        loan.Pay("p", "50500");
        Assert.True(loan.Try(loan.Story.Return("back", PaymentDirection.CashBack, "500") with { On = DueOn }));
        Assert.True(loan.Try(loan.Reversal("p")));
        Assert.Equal((Kesh("51000"), Kesh(payoff)),
            (loan.Loan.Account!.Outstanding, loan.Loan.Account.PayoffOn(DueOn.AddDays(late))));
        loan.On(DueOn.AddDays(late)).Pay("again", payoff);
        var view = LoanViews.Of(loan.Loan);
        Assert.Equal((LoanStatus.Repaid, Kesh("0"), Kesh("0")), (view.Status, view.CreditBalance, view.CashBackDue));
        Assert.Equal((cost, 0m), (loan.Of(LedgerAccount.CashBack), loan.Of(LedgerAccount.Credit)));
    }
}
