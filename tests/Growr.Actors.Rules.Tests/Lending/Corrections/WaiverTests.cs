using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Tests.Accounting;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>A waiver holds whatever is entered later, has its day and its posting, and can be undone.</summary>
public sealed class WaiverTests
{
    private static readonly DateOnly On = new(2027, 1, 15), DueOn = new(2027, 2, 15), MonthEnd = new(2027, 2, 28);
    private static readonly LoanTerms Flat = new()
    {
        Type = LoanType.Flat,
        InterestRate = RateE4.FromPercent(12),
        Penalty = new() { LateFee = Kesh("300"), AfterDays = 0 },
    };

    private BookedLoan _loan = BookedLoan.Lent(Flat, "12000", 6, On).On(DueOn.AddDays(10));

    private LoanView View => LoanViews.Of(_loan.Loan);

    [Fact]
    public void Waived_interest_stays_waived_when_a_forgotten_payment_is_entered()
    {
        Waive(WaivedCharge.Interest, "120");
        _loan.Pay("p", "2120", DueOn);
        Assert.Equal((Kesh("10480"), 120m), (View.OutstandingAmount, _loan.Of(LedgerAccount.InterestWaived)));
    }

    [Fact]
    public void A_paid_fee_that_is_waived_goes_to_the_instalment()
    {
        _loan.Pay("p", "2120");
        Waive(WaivedCharge.Penalty, "300");
        Assert.Equal((Kesh("10600"), 0), (View.OutstandingAmount, View.DaysPastDue));
        Assert.Equal((300m, 10_000m), (_loan.Of(LedgerAccount.PenaltiesWaived), _loan.Of(LedgerAccount.Loans)));
        Assert.Equal(Kesh("2000"), Assert.Single(_loan.Loan.Notices[^1].Moved!.Allocation.Lines).Principal);
    }

    [Fact]
    public void The_waiver_of_a_fee_that_was_never_owed_lapses()
    {
        Waive(WaivedCharge.Penalty, "300");
        _loan.Pay("p", "2120", DueOn);
        Assert.Equal((Kesh("10600"), Kesh("0")), (View.OutstandingAmount, View.Waivers?[0].Applied));
    }

    [Theory]
    [InlineData(false, 0)]
    [InlineData(true, 300)]
    public void A_waiver_is_posted_and_undone_on_its_day_while_that_is_open(bool isClosed, decimal inFebruary)
    {
        _loan.On(MonthEnd.AddDays(2));
        Waive(WaivedCharge.Penalty, "300", DueOn.AddDays(5));
        Assert.Equal(300m, _loan.Of(LedgerAccount.PenaltiesWaived, MonthEnd));
        if (isClosed)
            _loan.Close(MonthEnd);
        Assert.True(Undo());
        Assert.Equal((Kesh("13020"), inFebruary, 0m), (View.OutstandingAmount,
            _loan.Of(LedgerAccount.PenaltiesWaived, MonthEnd), _loan.Of(LedgerAccount.PenaltiesWaived)));
        Assert.False(Undo());
    }

    [Theory]
    [InlineData(-1)]
    [InlineData(42)]
    public void Its_day_is_neither_before_the_loan_nor_in_the_future(int days) => Assert.Equal("valueDate",
        _loan.Story.Refused(_loan.Loan, Proposal(WaivedCharge.Principal, "1", On.AddDays(days))).Field);

    [Fact]
    public void A_waived_rest_of_principal_is_a_loss_until_the_waiver_is_undone()
    {
        _loan.Pay("p", "12620", DueOn);
        Assert.Equal("amount", _loan.Story.Refused(_loan.Loan, Proposal(WaivedCharge.Principal, "101", null)).Field);
        Waive(WaivedCharge.Principal, "100");
        Assert.Equal((LoanStatus.Repaid, Kesh("100"), Kesh("100"), 100m),
            (View.Status, View.WrittenOffPrincipal, LoanPosition.Of(View).Lost, _loan.Of(LedgerAccount.Losses)));
        Assert.False(_loan.Loan.Account!.IsOnTime);
        Assert.True(Undo());
        Assert.Equal((LoanStatus.Disbursed, 0m), (View.Status, _loan.Of(LedgerAccount.Losses)));
    }

    [Theory]
    [InlineData(LoanType.Flat, 0)]
    [InlineData(LoanType.Declining, 0)]
    [InlineData(LoanType.Declining, 10)]
    [InlineData(LoanType.Bullet, 10)]
    public void Waived_principal_lowers_the_payoff_by_its_amount(LoanType type, int daysLate)
    {
        _loan = BookedLoan.Lent(Flat with { Type = type }, "12000", 6, On).On(DueOn.AddDays(daysLate));
        var payoff = _loan.Loan.Account!.PayoffOn(_loan.Today) - Kesh("5000");
        Waive(WaivedCharge.Principal, "5000");
        Assert.Equal(Kesh("7000"), View.OutstandingPrincipal);
        _loan.Pay("p", payoff.ToDecimalString());
        Assert.Equal((LoanStatus.Repaid, Kesh("0"), 5000m),
            (View.Status, View.CreditBalance, _loan.Of(LedgerAccount.Losses)));
    }

    [Fact]
    public void Any_waivers_keep_the_money_whole_and_the_payoff_exact() => Worlds.Play(300, seed =>
    {
        var random = new Random(seed);
        var terms = Flat with
        {
            Type = (LoanType)random.Next(4),
            GracePeriod = random.Next(3),
            GraceMode = (GraceMode)random.Next(4),
            PrepaymentMode = (PrepaymentMode)random.Next(3),
            EarlySettlementRebate = (EarlySettlementRebate)random.Next(3),
        };
        var (account, paid) = (LoanAccount.Open(new(terms, Kesh("12000"), 6), On), Kesh("0"));
        for (var step = 1; step <= 6; step++)
        {
            var (on, amount) = (On.AddDays(random.Next(200)), Kesh($"{random.Next(1, 8000)}"));
            var kind = random.Next(5);
            account = account.Add(kind < 3
                ? new AccountFact.Waived(on, (WaivedCharge)kind, amount, step)
                : new AccountFact.Repaid(on, new($"p{step}"), amount));
            paid += kind < 3 ? account.Zero : amount;
            Assert.Equal((paid, paid), (account.Repaid + account.Credited,
                account.Allocations.Values.Aggregate(account.Zero, (sum, one) => sum + one.Total)));
            Assert.DoesNotContain(account.Instalments, one => one.UnpaidInterest.IsNegative || one.Total.IsNegative);
            var payoff = account.PayoffOn(account.AsOf);
            Assert.True(account.IsRepaid ? payoff.IsZero : payoff.IsPositive, $"The payoff is {payoff}.");
            var settled = account.Add(new AccountFact.Repaid(account.AsOf, new("all"), payoff));
            Assert.Equal((true, account.Credited), (settled.IsRepaid, settled.Credited));
        }
    });

    private void Waive(WaivedCharge charge, string amount, DateOnly? on = null) =>
        Assert.True(_loan.Try(Proposal(charge, amount, on)));

    private LoanCommands.ProposeCorrection Proposal(WaivedCharge charge, string amount, DateOnly? on) => _loan.Story
        .Correct(new(CorrectionKind.Waive) { Charge = charge, Amount = Kesh(amount), ValueDate = on }, _loan.Today);

    private bool Undo() => _loan.Try(_loan.Story.Correct(new(CorrectionKind.UndoWaiver) { Waiver = 1 }, _loan.Today));
}
