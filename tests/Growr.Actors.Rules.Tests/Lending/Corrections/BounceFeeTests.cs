using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tests.Accounting;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>12,000 are repaid in six instalments of 2,120. A cheque for the first bounces, which can cost 500.
/// </summary>
public sealed class BounceFeeTests
{
    private static readonly DateOnly DueOn = PaidOutOn.AddMonths(1), BouncedOn = DueOn.AddDays(3);

    private static readonly LoanTerms Naming = new()
    {
        Type = LoanType.Flat,
        InterestRate = RateE4.FromPercent(12),
        Penalty = new() { BounceFee = Kesh("500") },
    };

    private BookedLoan _books = Bounced(Naming);

    private LoanAccount Account => _books.Loan.Account!;

    [Fact]
    public void The_fee_is_owed_once_two_admins_agree_and_is_income_when_it_is_paid()
    {
        _books.Loan = _books.Story.Do(_books.Loan, Fee());
        Assert.Equal(Kesh("12720"), Account.Outstanding);
        _books.Try(new LoanCommands.ConfirmProposal(Id, _books.Story.NextId, Other, BouncedOn));
        Assert.Equal(Kesh("2620"), LoanViews.Of(_books.Loan).AmountDue);
        Assert.Equal(0, _books.Of(LedgerAccount.Penalties));

        _books.Pay("cash", "2620");

        Assert.Equal(-500, _books.Of(LedgerAccount.Penalties));
        Assert.Equal(Kesh("10600"), Account.Outstanding);
        Assert.Equal(9, _books.Loan.AgreementVersion);
    }

    [Fact]
    public void An_agreement_that_names_no_fee_allows_none()
    {
        _books = Bounced(Naming with { Penalty = new() });
        Assert.Contains("names no fee", Refusal().Message);
    }

    [Fact]
    public void An_imported_loan_was_signed_elsewhere_and_gets_no_fee()
    {
        var import = ImportedLoanTests.Declining();
        var terms = import.Terms with { Penalty = Naming.Penalty };
        _books.Loan = _books.Story.Do(Loan.Empty(Id), import with { Terms = terms });
        Assert.Contains("names no fee", Refusal().Message);
    }

    [Fact]
    public void Only_a_payment_that_was_reversed_costs_the_fee_and_only_once()
    {
        _books.Pay("good", "100");
        Assert.Equal(Codes.Validation, Refusal("good").Code);
        Assert.Equal(Codes.Validation, Refusal("unknown").Code);

        Assert.True(_books.Try(Fee()));

        Assert.Equal(Codes.Duplicate, Refusal().Code);
    }

    [Theory]
    [InlineData(7, 10, "120")]
    [InlineData(100, 1, "120")]
    public void The_fee_stops_at_the_caps_for_costs_and_for_penalties(int costs, int penalties, string charged)
    {
        _books = Bounced(Naming with
        {
            TotalCostCap = RateE4.FromPercent(costs),
            Penalty = Naming.Penalty with { Cap = RateE4.FromPercent(penalties) },
        });

        _books.Try(Fee());
        _books.Pay("second", "50");
        _books.Try(_books.Reversal("second"));

        Assert.Equal(Kesh(charged), Account.Penalties);
        Assert.Equal(Codes.LimitExceeded, Refusal("second").Code);
    }

    [Fact]
    public void The_fee_can_be_waived()
    {
        _books.Try(Fee());

        var waiver = new LoanCorrection(CorrectionKind.Waive) { Charge = WaivedCharge.Penalty, Amount = Kesh("500") };
        _books.Try(_books.Story.Correct(waiver, BouncedOn));

        Assert.Equal(Kesh("12720"), Account.Outstanding);
    }

    [Fact]
    public void A_paid_fee_goes_when_the_bounce_is_undone_and_its_closed_month_stays()
    {
        _books.Try(Fee());
        _books.Pay("cash", "500");
        var closedUntil = BookingCalendar.EndOfMonth(BouncedOn);
        _books.On(closedUntil.AddDays(2)).Close(closedUntil);
        var closed = _books.Journal(closedUntil);

        _books.Pay("again", "2120", DueOn);

        Assert.Equal((Kesh("0"), Kesh("10100")), (Account.Penalties, Account.Outstanding));
        Assert.Equal(0, _books.Of(LedgerAccount.Penalties));
        Assert.Equal(closed, _books.Journal(closedUntil));
        Assert.Equal(Codes.Validation, Refusal().Code);
    }

    [Fact]
    public void A_cheque_that_is_presented_again_on_a_later_day_leaves_the_fee()
    {
        _books.Try(Fee());

        _books.Pay("again", "2120");

        Assert.Equal(Kesh("500"), Account.Penalties);
    }

    private static BookedLoan Bounced(LoanTerms terms)
    {
        var books = BookedLoan.Lent(terms, "12000", 6, PaidOutOn).On(DueOn);
        books.Pay("cheque", "2120");
        books.On(BouncedOn).Try(books.Reversal("cheque"));
        return books;
    }

    private LoanCommands.ProposeCorrection Fee(string payment = "cheque") =>
        _books.Story.Correct(new(CorrectionKind.ChargeBounceFee) { Payment = new(payment) }, _books.Today);

    private Refusal Refusal(string payment = "cheque") => _books.Story.Refused(_books.Loan, Fee(payment));
}
