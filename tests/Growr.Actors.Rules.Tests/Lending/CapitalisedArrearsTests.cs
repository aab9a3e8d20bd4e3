using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Tests.Accounting;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>10,000 are lent for six months at a flat 12 %, and a top-up of 11,000 without interest settles them.
/// </summary>
public sealed class CapitalisedArrearsTests
{
    private static readonly DateOnly LateOn = PaidOutOn.AddMonths(3);
    private static readonly PaymentKey Payout = new("out");

    private static readonly LoanTerms Dear = new()
    {
        Type = LoanType.Flat,
        InterestRate = RateE4.FromPercent(12),
        EarlySettlementRebate = EarlySettlementRebate.ProRata,
        Penalty = new() { LateFee = Kesh("100") },
    };

    private static readonly LoanTerms Free = new() { Type = LoanType.Flat, InterestRate = RateE4.Zero };

    private readonly BookedLoan _earlier = BookedLoan.Lent(Dear, "10000", 6, PaidOutOn);

    [Fact]
    public void The_interest_and_penalties_of_a_late_loan_become_income_as_the_top_up_is_repaid()
    {
        var topUp = TopUp(_earlier, LateOn);
        Assert.Equal(new(Kesh("300"), Kesh("200"), Kesh("0")), ArrearsOf(topUp));
        Assert.Equal((0, 0), IncomeOf(_earlier, topUp));
        Assert.Equal(Kesh("10500"), LoanPosition.Of(LoanViews.Of(topUp.Loan)).Lent);

        topUp.On(LateOn.AddDays(1)).Pay("first", "250");
        Assert.Equal((50, 200), IncomeOf(_earlier, topUp));

        topUp.Pay("second", "1000");
        Assert.Equal((300, 200), IncomeOf(_earlier, topUp));
    }

    [Fact]
    public void A_loan_that_is_only_days_late_brings_no_income_either() =>
        Assert.Equal((0, 0), IncomeOf(_earlier, TopUp(_earlier, PaidOutOn.AddMonths(1).AddDays(3))));

    [Fact]
    public void A_loan_that_is_not_late_is_repaid_by_its_top_up()
    {
        var topUp = TopUp(_earlier, PaidOutOn.AddMonths(1));

        Assert.Equal((100, 0), IncomeOf(_earlier, topUp));
        Assert.True(LoanViews.Of(_earlier.Loan).Payments.Single().IsRefinanced);
        Assert.Equal(Kesh("10000"), LoanViews.OutcomeOf(_earlier.Loan, _earlier.Loan.Account!).PrincipalRepaid);
    }

    [Fact]
    public void The_settlement_of_a_late_loan_is_not_repaid_in_a_credit_history()
    {
        TopUp(_earlier, LateOn);

        Assert.True(LoanViews.Of(_earlier.Loan).Payments.Single().IsRefinanced);
        Assert.Equal(Kesh("0"), LoanViews.OutcomeOf(_earlier.Loan, _earlier.Loan.Account!).PrincipalRepaid);
    }

    [Fact]
    public void A_write_off_loses_only_the_money_that_was_lent()
    {
        var topUp = TopUp(_earlier, LateOn);

        topUp.Try(new ProposeWriteOff(Id, topUp.Story.NextId, Admin, LateOn, "gone") { IsEarly = true });

        Assert.Equal((0, 0), IncomeOf(_earlier, topUp));
        Assert.Equal(10_500, topUp.Of(LedgerAccount.Losses));
        Assert.Equal(Kesh("10500"), LoanPosition.Of(LoanViews.Of(topUp.Loan)).Lost);
    }

    [Fact]
    public void A_second_top_up_takes_over_the_arrears_and_the_fee_that_was_kept_back()
    {
        var earlier = BookedLoan.Lent(Dear with { DisbursementFeeRate = RateE4.FromPercent(2) }, "10000", 6, PaidOutOn);
        var first = TopUp(earlier, LateOn);

        var second = TopUp(first, LateOn.AddDays(1), "12000");

        Assert.Equal(new(Kesh("300"), Kesh("200"), Kesh("200")), ArrearsOf(second));
        Assert.Equal((0, 0), IncomeOf(earlier, first, second));
    }

    [Fact]
    public void Arrears_that_a_bounce_brings_back_after_the_top_up_are_capitalised_too()
    {
        _earlier.Pay("cheque", "1766.67", PaidOutOn.AddMonths(1));
        _earlier.Pay("cheque-2", "1766.67", PaidOutOn.AddMonths(1));
        var topUp = TopUp(_earlier, PaidOutOn.AddMonths(2));
        Assert.Null(ArrearsOf(topUp));

        _earlier.Try(_earlier.Reversal("cheque"));
        _earlier.Try(_earlier.Reversal("cheque-2"));
        Tell(_earlier, topUp);

        Assert.Equal(Kesh("100"), ArrearsOf(topUp)?.Penalty);
        Assert.True(IncomeOf(_earlier, topUp) is { Interest: <= 0, Penalties: 0 });
    }

    [Fact]
    public void The_funds_hear_of_the_arrears_and_of_their_end()
    {
        var topUp = TopUp(_earlier, LateOn);
        topUp.Try(new ReverseDisbursement(Id, topUp.Story.NextId, Admin, Payout, "bounced"));

        Assert.Equal([Kesh("500"), Kesh("0")], MessagesOf(topUp).OfType<NoteCapitalised>().Select(note => note.Amount));
    }

    [Fact]
    public void A_settlement_of_an_earlier_release_tells_nothing()
    {
        var settlement = _earlier.Story.Repay("kept", "10500", LateOn) with { TopUp = new(new("next"), Payout, null) };
        _earlier.Story.Storing<LoanEvents.RepaymentRegistered>(
            paid => paid with { TopUp = paid.TopUp! with { TellsArrears = false } });

        var loan = _earlier.Story.Do(_earlier.Loan, settlement);

        Assert.DoesNotContain(loan.Notices, notice => notice.Kind == NoticeKind.Arrears);
        Assert.False(LoanViews.Of(loan).Payments.Single().IsRefinanced);
    }

    private static BookedLoan TopUp(BookedLoan earlier, DateOnly on, string amount = "11000")
    {
        var topUp = new BookedLoan(on);
        topUp.Loan = topUp.Story.Agreed(Free, amount, 6, on);
        topUp.Try(topUp.Story.Begin(Payout.Value) with { Amount = Kesh(amount), On = on });

        var account = earlier.On(on).Loan.Account!;
        var lateness = Lateness.PassedOn(account, on);
        earlier.Try(earlier.Story.Repay("kept", account.PayoffOn(on).ToDecimalString(), on) with
        {
            TopUp = new(new("next"), Payout, lateness),
        });
        Tell(earlier, topUp);
        topUp.Try(topUp.Story.PayOut(Payout.Value) with { Amount = Kesh(amount), On = on, Refinanced = lateness });
        return topUp;
    }

    private static void Tell(BookedLoan earlier, BookedLoan topUp)
    {
        foreach (var told in MessagesOf(earlier).OfType<CapitaliseArrears>())
            topUp.Try(told);
    }

    private static IEnumerable<object> MessagesOf(BookedLoan books) =>
        books.Loan.Notices.Select(notice => notice.Step(books.Loan).Message);

    private static CapitalisedArrears? ArrearsOf(BookedLoan topUp) => topUp.Loan.Account!.Contract.Arrears;

    private static (decimal Interest, decimal Penalties) IncomeOf(params BookedLoan[] loans) =>
        (-loans.Sum(loan => loan.Of(LedgerAccount.Interest)), -loans.Sum(loan => loan.Of(LedgerAccount.Penalties)));
}
