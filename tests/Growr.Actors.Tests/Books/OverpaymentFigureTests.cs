using Growr.Actors.Books;
using Growr.Actors.Common;
using static Growr.Actors.Tests.Books.Coop;

namespace Growr.Actors.Tests.Books;

/// <summary>Six people have borrowed 10,000 each, and in January the first pays 12,000.</summary>
public sealed class OverpaymentFigureTests
{
    private readonly Coop _coop = new();
    private readonly List<LoanKey> _loans = [];

    [Fact]
    public void The_sum_of_repayments_leaves_out_what_one_person_has_paid_too_much()
    {
        PayJanuary(omitsCredit: true);
        Assert.True(_coop.View(_loans[0]).CreditBalance.IsPositive);
        Assert.Equal((Repaid(), 7), Repayments("2026-01"));
    }

    [Fact]
    public void A_month_that_an_earlier_release_has_closed_keeps_its_sum()
    {
        PayJanuary(omitsCredit: false);
        Assert.Equal((32_000_00, 7), Repayments("2026-01"));
    }

    [Theory, InlineData(0), InlineData(1)]
    public void The_sums_still_agree_after_a_payment_of_that_person_was_reversed(int reversed)
    {
        _coop.Reverse(PayJanuary(omitsCredit: true)[reversed]);
        foreach (var loan in _loans.Skip(1)) _coop.RepayMobile(loan, Shillings(3_000_00));
        _coop.Ledger.GoTo(2026, 3, 3);
        Assert.Equal((Repaid() - Repayments("2026-01").Sum, 5), Repayments("2026-02"));
    }

    /// <returns>The two payments of the first person.</returns>
    private PaymentKey[] PayJanuary(bool omitsCredit)
    {
        _coop.Ledger.OmitsCredit = omitsCredit;
        for (var person = 0; person < 6; person++) _loans.Add(_coop.Lend(person, Shillings(10_000_00)));
        PaymentKey[] paid =
            [_coop.RepayMobile(_loans[0], Shillings(3_000_00)), _coop.RepayMobile(_loans[0], Shillings(9_000_00))];
        foreach (var loan in _loans.Skip(1)) _coop.RepayMobile(loan, Shillings(4_000_00));
        _coop.Ledger.GoTo(2026, 2, 3);
        return paid;
    }

    private long Repaid() => _loans.Sum(loan => _coop.View(loan).RepaidAmount.MinorUnits);

    private (long Sum, int Count) Repayments(string month)
    {
        var cells = _coop.Ledger.Book("payments", isPublic: true)[BookKeys.PaymentMonth(Public, month)]["cells"]!;
        var cell = cells.AsArray().Single(one => (string?)one!["direction"] == "REPAYMENT")!;
        return (Money.Parse((string)cell["sum"]!, Kes).MinorUnits, (int)cell["count"]!);
    }
}
