using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tests.Accounting;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>60,000 at 18 % for twelve months, with a fee of 2 %, a tax of 20 % on it, and a premium of 1 %.</summary>
public sealed class ChargeTests
{
    internal static readonly LoanCharge
        Tax = new() { Kind = ChargeKind.Tax, Rate = RateE4.FromPercent(20), Base = ChargeBase.Fee },
        Premium = new() { Kind = ChargeKind.Insurance, Rate = RateE4.FromPercent(1), IsRefundable = true };

    private static readonly LoanTerms Plain = new()
    {
        Type = LoanType.Declining,
        InterestRate = RateE4.FromPercent(18),
        DisbursementFeeRate = RateE4.FromPercent(2),
        CurrencyMultiple = 100,
    };

    private static readonly LoanTerms Charged = Plain with { Charges = [Tax, Premium] };

    private BookedLoan _books = Lent(Charged);

    private LoanAccount Account => _books.Loan.Account!;

    public static TheoryData<string, LoanCharge[]> WrongCharges => new()
    {
        { "charges", [Tax, Tax, Tax, Tax, Tax] },
        { "charges[1]", [Tax, Tax with { Rate = null }] },
        { "charges[0]", [Premium with { Fixed = Kesh("50") }] },
        { "charges[0]", [Tax with { Rate = null, Fixed = Kesh("50") }] },
        { "charges[0]", [Tax with { Rate = RateE4.Zero }] },
        { "charges[0]", [Tax with { Rate = RateE4.FromPercent(101) }] },
        { "charges[0]", [Tax with { IsRefundable = true }] },
        { "charges[0]", [Premium with { Rate = null, Fixed = Kesh("50.50") }] },
        { "charges[0]", [Premium with { Rate = null, Fixed = -Kesh("50") }] },
        { "charges[0]", [Premium with { Rate = null, Fixed = Money.Parse("50", Currency.Parse("USD")) }] },
    };

    [Theory]
    [MemberData(nameof(WrongCharges), DisableDiscoveryEnumeration = true)]
    public void A_wrong_charge_is_named(string field, LoanCharge[] charges) =>
        Assert.Equal(field, Assert.Single((Plain with { Charges = [.. charges] }).Problems(Kes, 3)).Name);

    [Fact]
    public void Terms_with_the_same_charges_are_equal()
    {
        Assert.Equal(Charged, Plain with { Charges = [Tax, Premium] });
        Assert.NotEqual(Charged, Plain with { Charges = [Tax] });
    }

    [Theory]
    [InlineData(FeeMode.Deduct, "57960", "58800")]
    [InlineData(FeeMode.Add, "59160", "60000")]
    [InlineData(FeeMode.Finance, "59160", "60000")]
    public void The_project_pays_the_charges_that_the_borrower_does_not_get(FeeMode mode, string payout, string outlay)
    {
        var story = new LoanStories();
        var application = Application with { Amount = Kesh("60000"), Duration = 12 };
        var loan = story.Do(Loan.Empty(Id), new LoanCommands.Apply(Id, story.NextId, Borrower, application));
        var held = story.Held(Growr.Actors.Projects.ApprovalMode.Auto);

        loan = story.Do(loan, held with { Terms = Charged with { FeeMode = mode } });

        Assert.Equal(Kesh(outlay), Assert.IsType<FundingCommands.ReserveForLoan>(loan.PendingStep!.Message).Amount);
        Assert.Equal(Kesh(payout), loan.Contract!.Payout);
        Assert.Equal(9, story.Do(loan, story.Funded).AgreementVersion);
    }

    [Fact]
    public void Charges_count_in_the_cost_but_in_neither_the_cost_cap_nor_the_cash_back()
    {
        var terms = Charged with { InterestRate = RateE4.Zero, CashBackRate = RateE4.FromPercent(5) };
        var contract = new LoanContract(terms, Kesh("60000"), 12);
        Assert.Equal(Kesh("2040"), CostDisclosure.Of(RepaymentSchedule.Of(contract, PaidOutOn)).TotalCost);
        Assert.Equal(Kesh("1200"), contract.CashBackFor(Kesh("60000")));
        Assert.Equal(Kesh("60000"), contract.CostMax);
    }

    [Fact]
    public void Reversing_the_payout_reverses_the_charges()
    {
        Assert.Equal((-240, -600, -1200), (Owed(ChargeKind.Tax), Owed(), _books.Of(LedgerAccount.Fees)));
        _books.On(PaidOutOn.AddDays(2));

        _books.Try(new LoanCommands.ReverseDisbursement(Id, _books.Story.NextId, Admin, new("out"), "came back"));

        Assert.Equal((0, 0, 0), (Owed(ChargeKind.Tax), Owed(), _books.Of(LedgerAccount.Bank)));
    }

    [Theory]
    [InlineData(0, 0, 600)]
    [InlineData(0, 1, 550)]
    [InlineData(4, 0, 400)]
    [InlineData(4, 1, 350)]
    [InlineData(11, 0, 50)]
    [InlineData(11, 1, 0)]
    [InlineData(13, 0, 0)]
    public void Settling_early_keeps_the_tax_and_refunds_the_unused_whole_months(int months, int days, int refund)
    {
        Settle(PaidOutOn.AddMonths(months).AddDays(days));

        Assert.Equal((LoanStatus.Repaid, Kesh($"{refund}")), (_books.Loan.Status, Account.CreditBalance));
        Assert.Equal((-240, refund - 600, -refund), (Owed(ChargeKind.Tax), Owed(), _books.Of(LedgerAccount.Credit)));
    }

    [Fact]
    public void A_weekly_loan_is_refunded_only_months_that_are_whole()
    {
        // Twelve weeks begin three months, and only two of them are whole.
        _books = Lent(Charged with { PeriodUnit = PeriodUnit.Week });
        Settle(PaidOutOn.AddDays(7));
        Assert.Equal(Kesh("200"), Account.PremiumRefund);
    }

    [Fact]
    public void A_premium_is_refunded_only_if_the_terms_say_so()
    {
        _books = Lent(Plain with { Charges = [Premium with { IsRefundable = false }] });
        Settle(PaidOutOn.AddMonths(4));
        Assert.Equal((Kesh("0"), -600), (Account.CreditBalance, Owed()));
    }

    [Fact]
    public void Reversing_the_settlement_undoes_the_refund()
    {
        Settle(PaidOutOn.AddMonths(4));
        _books.Try(_books.Reversal("all"));
        Assert.Equal((Kesh("0"), -600, 0), (Account.CreditBalance, Owed(), _books.Of(LedgerAccount.Credit)));
    }

    [Fact]
    public void A_refund_that_was_paid_is_owed_again_after_a_bounce_and_the_funds_do_not_lack_it()
    {
        Settle(PaidOutOn.AddMonths(4), more: "100");
        GiveBack(_books, "back");

        _books.Try(_books.Reversal("all"));

        Assert.Equal((Kesh("500"), Kesh("100")), (Account.Overdrawn, Account.OverdrawnOfFunds));
        Assert.Equal(Kesh("100"), _books.Loan.Notices.Last(notice => notice.Kind == NoticeKind.Overdrawn).Overdrawn);
        Assert.Equal((-600, 500), (Owed(), _books.Of(LedgerAccount.Credit)));
    }

    [Fact]
    public void A_new_plan_and_a_write_off_neither_add_nor_refund_charges()
    {
        _books.On(PaidOutOn.AddMonths(1));
        Assert.True(_books.Try(_books.Story.Plan(Charged with { Charges = [Premium, Premium] }, 24)));
        _books.On(PaidOutOn.AddMonths(9));
        Assert.True(_books.Try(new LoanCommands.ProposeWriteOff(Id, _books.Story.NextId, Admin, _books.Today, "gone")));
        Settle(_books.Today.AddDays(1));
        Assert.Equal((-240, -600), (Owed(ChargeKind.Tax), Owed()));
    }

    [Fact]
    public void An_imported_loan_has_no_charges()
    {
        var import = ImportedLoanTests.Declining();
        var loan = _books.Story.Do(Loan.Empty(Id), import with { Terms = import.Terms with { Charges = [Premium] } });
        Assert.Null(LoanViews.Of(loan).Charges);
    }

    [Fact]
    public void The_same_payments_give_the_project_the_same_with_and_without_charges()
    {
        for (var seed = 0; seed < 60; seed++)
        {
            var dice = new Random(seed);
            var terms = Plain with { Type = seed % 2 == 0 ? LoanType.Flat : LoanType.Declining };
            BookedLoan[] twins = [Lent(terms), Lent(terms with { Charges = [Tax, Premium] })];
            for (var step = 0; step < 8; step++)
            {
                var day = twins[0].Today.AddDays(dice.Next(1, 25));
                Array.ForEach(twins, books => books.On(day));
                var payoff = twins[0].Loan.Account!.PayoffOn(day);
                var amount = dice.Next(2) == 0 ? Kesh("5000") : payoff + Kesh($"{100 * dice.Next(2)}");
                var what = dice.Next(4);
                var bounced = $"p{dice.Next(step + 1)}";
                foreach (var books in twins)
                    if (what == 0)
                        books.Try(books.Reversal(bounced));
                    else if (what == 1)
                        GiveBack(books, $"back{step}");
                    else
                        books.Try(books.Story.Repay($"p{step}", amount.ToDecimalString(), day));
                Assert.Equal((seed, step, ResultOf(twins[0])), (seed, step, ResultOf(twins[1])));
                // From here on the borrower with charges owes more, so she would not make the same payments.
                if (twins[1].Loan.Account!.Overdrawn != twins[0].Loan.Account!.Overdrawn)
                    break;
            }
        }

        static object ResultOf(BookedLoan books) => (
            LoanFunds.On([books.Today], books.Past(), books.Calendar)[0], books.Loan.Account!.OverdrawnOfFunds,
            books.Of(LedgerAccount.Fees), books.Of(LedgerAccount.Interest));
    }

    private static BookedLoan Lent(LoanTerms terms) => BookedLoan.Lent(terms, "60000", 12, PaidOutOn);

    private static void GiveBack(BookedLoan books, string key) => books.Try(new LoanCommands.RegisterReturn(
        Id, books.Story.NextId, Admin, new(key), PaymentDirection.Refund, books.Loan.Account!.CreditBalance,
        books.Today));

    private decimal Owed(ChargeKind kind = ChargeKind.Insurance) =>
        _books.Of(kind == ChargeKind.Tax ? LedgerAccount.LoanTax : LedgerAccount.Premiums);

    private void Settle(DateOnly on, string more = "0")
    {
        if (on > _books.Today)
            _books.On(on);
        _books.Pay("all", (Account.PayoffOn(on) + Kesh(more)).ToDecimalString());
    }
}
