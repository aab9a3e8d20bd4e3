using System.Text;
using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Features.Documents;
using static Growr.Host.Tests.Features.Documents.DocumentSamples;

namespace Growr.Host.Tests.Features.Documents;

public sealed class AccountStatementTests
{
    [Theory]
    [InlineData("Wanjirũ Ngũgĩ")]
    [InlineData("Ọláolúwa Adéṣínà")]
    [InlineData("Kwaku Ɔsɛe")]
    [InlineData("አበበ በቀለ")]
    [InlineData("فاطمة حسن")]
    public void A_name_keeps_its_letters(string name)
    {
        var statement = Statement(Loan(12), [], name);
        var written = Encoding.Latin1.GetString(statement.Content);
        Assert.DoesNotContain("[U+", written, StringComparison.Ordinal);
        Assert.Contains("/FontFile2", written, StringComparison.Ordinal);
    }

    [Fact]
    public void Each_movement_stands_with_its_parts_and_what_is_left_to_pay()
    {
        var text = TextOf(
            Loan(12) with
            {
                Status = LoanStatus.Disbursed,
                Disbursement = PaidOut,
                OutstandingAmount = Shillings(20_800_00),
            },
            [
                new(new DateOnly(2026, 3, 2), MovementKind.Payout, Shillings(20_000_00), Shillings(22_000_00)),
                AccountMovement.Of(Payment(PaymentStatus.Confirmed))!,
            ]
        );
        Assert.Contains("Left to repay: KES 20,800.00", text);
        Assert.Contains("2 Mar 2026 · Payout 20,000.00 22,000.00", text);
        Assert.Contains("1 Apr 2026 · Repayment 1,025.00 800.00 150.00 50.00 25.00 21,000.00", text);
        Assert.Contains("2 Apr 2026 · Recounted -200.00 20,800.00", text);
    }

    [Fact]
    public void A_loan_that_was_repaid_early_owes_nothing_from_that_day()
    {
        var text = TextOf(
            Loan(12) with { Status = LoanStatus.Repaid, Disbursement = PaidOut, OutstandingAmount = Shillings(0) },
            [
                new(new DateOnly(2026, 3, 2), MovementKind.Payout, Shillings(800_00), Shillings(1_100_00)),
                AccountMovement.Of(Payment(PaymentStatus.Confirmed))!,
            ]);

        Assert.Contains("1 Apr 2026 · Recounted -100.00 0", text);
    }

    [Theory]
    [InlineData(PaymentDirection.Refund), InlineData(PaymentDirection.DepositReturn)]
    [InlineData(PaymentDirection.CashBack)]
    public void What_went_back_is_owed_again_from_the_bounce_and_is_not_recounted_interest(PaymentDirection way)
    {
        var paid = Moved(MovementKind.Repayment, 1_025, -1_000) with
        {
            Other = Shillings(way == PaymentDirection.CashBack ? 0 : 25_00),
            Deposited = Shillings(way == PaymentDirection.DepositReturn ? 25_00 : 0),
        };
        var lines = paid.Bounced(new(2026, 4, 2), 9);
        var back = AccountMovement.Of(Payment(PaymentStatus.Confirmed) with
        {
            Direction = way,
            Amount = Shillings(25_00),
        })!;

        var text = TextOf(Owing(1_880, beyondPlan: 25), [Payout, lines[0], back, lines[1]]);

        Assert.Matches(@"that bounced .* 2,000\.00 2 Apr 2026 · Paid back and owed again 25\.00 2,025\.00 "
            + @"2 Apr 2026 · Recounted -145\.00 1,880\.00", text);
        Assert.Contains("is owed again if a payment no longer counts", text);
    }

    [Fact]
    public void A_guarantor_whose_payment_bounces_after_her_refund_owes_it_and_the_borrower_does_not()
    {
        var hers = Moved(MovementKind.GuarantorPayment, 500, -500) with { Guarantee = 1 };
        var lines = hers.Bounced(new(2026, 4, 2), 9);
        var own = Moved(MovementKind.Repayment, 1_200, -1_200) with { Receipt = "B" };
        var back = Moved(MovementKind.GuarantorRefund, 500, 0) with { Receipt = "C", Guarantee = 1 };

        var text = TextOf(Owing(800), [Payout, lines[0], own, back, lines[1]]);

        Assert.Matches("that bounced 500.00 800.00 What is left", text);
    }

    [Fact]
    public void A_total_below_zero_is_explained()
    {
        Assert.Contains("below zero", TextOf(Owing(0), [Payout, Moved(MovementKind.Repayment, 2_100, -2_100)]));
        Assert.DoesNotContain("below zero", TextOf(Owing(0), [Payout, Moved(MovementKind.Repayment, 2_000, -2_000)]));
    }

    [Fact]
    public void A_deposit_that_was_moved_is_neither_returned_nor_a_repayment()
    {
        var text = TextOf(Owing(1_900),
        [
            Payout, Moved(MovementKind.DepositReturn, 100, 0) with { Side = OtherSide.OtherLoan },
            Moved(MovementKind.Repayment, 100, -100) with { Side = OtherSide.Deposit },
        ]);

        Assert.Matches("Taken from your deposit 100.00 .* Paid from your deposit 100.00", text);
    }

    [Fact]
    public void What_never_counted_is_no_movement_and_a_loan_that_was_not_paid_out_owes_nothing()
    {
        Assert.Null(AccountMovement.Of(Payment(PaymentStatus.Failed)));
        Assert.Contains("The loan was not paid out. Nothing is owed.", TextOf(Loan(12), []));
    }

    [Fact]
    public void Late_charges_are_those_that_still_count_in_one_line_for_each_payment()
    {
        var terms = Loan(3).Terms with { Penalty = new() { InterestRate = RateE4.FromPercent(36) } };
        var (on, today) = (new DateOnly(2026, 1, 1), new DateOnly(2026, 4, 21));
        var account = LoanAccount.Open(new LoanContract(terms, Shillings(20_000_00), 3), on).AdvanceTo(today);
        Assert.Equal(3, Charges().Count);
        account = account.Add(new AccountFact.Repaid(on.AddMonths(1), new("p"), Shillings(14_000_00)));
        var left = Assert.Single(Charges());
        Assert.Equal((new DateOnly(2026, 4, 2), account.Penalties), (left.On, left.Change));

        List<AccountMovement> Charges() => [.. AccountMovement.LateCharges(Loan(3) with
        {
            Schedule =
            [
                .. account.Instalments.Select(one =>
                    new ScheduleLine(one.Number, one.PayBy, one.Principal, one.Interest,
                    one.Fee, one.Penalty, one.PaidPrincipal, one.PaidInterest, one.PaidFee, one.PaidPenalty,
                        one.SettledOn)),
            ],
        }, today)];
    }

    private static AccountMovement Payout =>
        new(new DateOnly(2026, 3, 2), MovementKind.Payout, Shillings(1_800_00), Shillings(2_000_00));

    private static AccountMovement Moved(MovementKind kind, int amount, int change) =>
        new(new DateOnly(2026, 4, 1), kind, Shillings(amount * 100), Shillings(change * 100)) { Receipt = "A" };

    private static LoanView Owing(int total, int beyondPlan = 0)
    {
        var none = Shillings(0);
        return Loan(12) with
        {
            Status = LoanStatus.Disbursed,
            Disbursement = PaidOut,
            OutstandingAmount = Shillings(total * 100),
            CreditBalance = none,
            Schedule =
            [
                new ScheduleLine(1, new(2026, 5, 2), Shillings((total - beyondPlan) * 100), none, none, none,
                    none, none, none, none, null),
            ],
        };
    }

    private static LoanPayout PaidOut =>
        new(
            new PaymentKey("p0"),
            new PayoutTo(PaymentRail.Cash),
            Shillings(20_000_00),
            new DateOnly(2026, 3, 2),
            SignedAt
        );

    private static LedgerPayment Payment(PaymentStatus status) =>
        new(
            new PaymentKey("p1"),
            PaymentDirection.Repayment,
            PaymentRail.Cash,
            status,
            Shillings(1_025_00),
            new DateOnly(2026, 4, 1),
            null,
            new PaymentSplit(
                Shillings(800_00),
                Shillings(150_00),
                Shillings(10_00),
                Shillings(40_00),
                Shillings(0),
                Shillings(25_00)
            )
        );

    private static string TextOf(LoanView loan, IReadOnlyList<AccountMovement> movements) =>
        DocumentSamples.TextOf(Statement(loan, movements));
}
