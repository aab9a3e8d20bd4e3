using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Statements;
using Growr.Actors.Tenancy;
using Growr.Features.Accounting;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Reports;
using Growr.Features.Statements;
using Growr.Host.Tests.Features.Accounting;
using Growr.Host.Tests.Features.Accounts.Approving;
using Growr.Host.Tests.Support;
using Growr.Web.Portals;
using static Growr.Actors.Accounting.LedgerAccount;
using static Growr.Host.Tests.Features.Accounting.LedgerHouse;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Payments;

[Collection(nameof(LedgerHouse))]
public sealed class HeldMoneyTests(LedgerHouse house)
{
    private Lender Lender => house.Lender;

    [Fact]
    public async Task The_rest_of_a_transfer_is_in_the_bank_account_and_its_month_stays_as_it_was_closed()
    {
        var part = await DivideAsync();
        var first = house.Today;
        var other = part with { LoanKey = await Lender.LendAsync(await Lender.BorrowerAsync()) };
        await house.PassMonthEndAsync();
        await house.CloseMonthAsync();
        var closed = await JournalUntilAsync(house.MonthEnd);
        Assert.Equal(10_000, await house.BalanceAsync(Bank, house.MonthEnd));
        Assert.Equal(-5_760, await house.BalanceAsync(Held, house.MonthEnd));
        await AssertMatchesAsync((first, 10_000, "FT1"));

        await ApproveAsync(Hold("1520", "FT1", first));
        await RefusesAsync(Codes.Duplicate, Lender.DoAsync(other with { Amount = Kes("4241") }));
        await RefusesAsync(Codes.Validation, Lender.DoAsync(new CorrectTransferTotal(part.Rail, "FT1", Kes("5000"))));
        await Lender.PostAsync(other);

        Assert.Equal(closed, await JournalUntilAsync(house.MonthEnd));
        Assert.Equal(10_000, await house.BalanceAsync(Bank, house.Today.AddDays(-1)));
        Assert.Equal(10_000, await house.BalanceAsync(Bank, house.Today));
        Assert.Equal(-1_520, await house.BalanceAsync(Held, house.Today));
        Assert.Empty((await Lender.AskAsync(new ListUndividedTransfers())).Edges);
        await AssertMatchesAsync((first, 10_000, "FT1"));
        var accounts = await house.ExportAsync("balances", first, house.MonthEnd, default);
        Assert.Equal([2050], accounts.Intersect([2020, 2050]));
    }

    [Fact]
    public async Task Under_STRICT_one_admin_cannot_give_the_rest_of_a_finished_division_to_a_loan()
    {
        var part = await DivideAsync() with { Amount = Kes("1000") };
        var second = part with { LoanKey = await Lender.LendAsync(await Lender.BorrowerAsync()) };
        var friends = part with { LoanKey = await Lender.LendAsync(await Lender.BorrowerAsync()) };
        await Lender.ChooseAsync(ApprovalPolicy.Strict);
        Assert.Equal(PaymentStatus.Confirmed, (await Lender.DoAsync(second)).Status);

        var ofAnotherAdmin = await Lender.DoAsync(friends, Lender.SecondAdmin);
        await house.PassDayAsync();
        var ofNextDay = await Lender.DoAsync(friends);
        var withoutTotal = await Lender.DoAsync(friends with { TransferTotal = null, ReusesReference = true });

        Assert.All([ofAnotherAdmin, ofNextDay, withoutTotal], paid => Assert.Equal(PaymentStatus.Pending, paid.Status));
        await RefusesAsync(Codes.Duplicate, Lender.DoAsync(friends with { Amount = Kes("4761") }));
        await RefusesAsync(Codes.Forbidden, Lender.DoAsync(new ConfirmRepayment(ofNextDay.Key, Proof: "FT1")));
        Assert.Equal(-4_760, await house.BalanceAsync(Held, house.Today));
        await Lender.DoAsync(new ConfirmRepayment(ofNextDay.Key, Proof: "FT1"), Lender.SecondAdmin);
        Assert.Equal(-3_760, await house.BalanceAsync(Held, house.Today));
    }

    [Fact]
    public async Task Savings_that_a_corrected_total_leaves_out_match_the_line_together_with_its_parts()
    {
        var part = await DivideAsync();
        await Lender.BothAsync(new CorrectTransferTotal(part.Rail, part.Proof, part.Amount, Reason: "Typo"));
        var savings = Hold("5760", "FT1", house.Today);
        await RefusesAsync(Codes.Duplicate, Lender.DoAsync(savings));

        await ApproveAsync(savings with { ReusesReference = true });

        Assert.Equal(10_000, await house.BalanceAsync(Bank, house.Today));
        await AssertMatchesAsync((house.Today, 10_000, "FT1"));
    }

    [Fact]
    public async Task The_rest_of_a_transfer_that_bounces_goes_back_on_that_day()
    {
        var part = await DivideAsync();
        var first = house.Today;
        await house.PassMonthEndAsync();

        await ReverseAsync((await Lender.LoanAsync(part.LoanKey)).Payments.Single().PaymentKey);

        Assert.Equal(10_000, await house.BalanceAsync(Bank, house.MonthEnd));
        Assert.Equal(0, await house.BalanceAsync(Bank, house.Today));
        await AssertMatchesAsync((first, 10_000, "FT1"), (house.Today, -10_000, "FT1"));
    }

    [Fact]
    public async Task An_unknown_payers_money_is_not_lent_and_leaves_only_with_a_second_admin()
    {
        var stranger = await house.FoundAsync();
        var lender = await house.FoundAsync();
        var first = house.Today;
        var loan = await lender.LendAsync(await lender.BorrowerAsync());
        var free = (await lender.AskAsync(new GetFunding(lender.Project)))!.Available;
        var held = await ApproveAsync(Hold("5000", "FT2", first));
        Assert.Equal(free, (await lender.AskAsync(new GetFunding(lender.Project)))!.Available);
        await RefusesAsync(
            Codes.Duplicate, lender.DoAsync(new AddRepayment(loan, Kes("5000"), PaymentRail.Bank, "FT2")));
        await RefusesAsync(
            Codes.IllegalState, new HeldMoneyGuard(lender.Gate.Node).RequireDeletableAsync(lender.Tenant));
        Assert.Empty((await stranger.AskAsync(new ListHeldMoney(held))).Edges);
        await RefusesAsync(Codes.NotFound, stranger.DoAsync(new MoveToLoan(loan, Kes("1"), held)));
        await house.PassDayAsync();

        var moved = await lender.DoAsync(new MoveToLoan(loan, Kes("2000"), held));
        var late = await lender.DoAsync(new MoveToLoan(loan, Kes("2000"), held));
        var payout = await lender.DoAsync(new ProposeManualEntry(
            CashEntryKind.HeldPayout, PaymentRail.Bank, Kes("3000"), "FT3", house.Today, HeldKey: held));
        await RefusesAsync(Codes.Forbidden, lender.DoAsync(new ConfirmRepayment(moved.Key, Proof: "FT2")));
        await RefusesAsync(Codes.Forbidden, lender.DoAsync(new ConfirmCashEntry(payout.Key)));
        await lender.DoAsync(new ConfirmRepayment(moved.Key, Proof: "FT2"), lender.SecondAdmin);
        await lender.DoAsync(new ConfirmCashEntry(payout.Key), lender.SecondAdmin);
        await RefusesAsync(
            Codes.Validation, lender.DoAsync(new ConfirmRepayment(late.Key, Proof: "FT2"), lender.SecondAdmin));

        Assert.Equal(first, (await lender.LoanAsync(loan)).Payments.Single().On);
        Assert.Equal(0, await house.BalanceAsync(Held, house.Today));
        await AssertBankAsync(2_000);
        await AssertMatchesAsync((first, 5_000, "FT2"), (house.Today, -3_000, "FT3"));
        await ReverseAsync(moved.Key);
        Assert.Equal(Kes("2000"), (await lender.AskAsync(new ListHeldMoney())).Items().Single().Rest);
        Assert.Equal(-2_000, await house.BalanceAsync(Held, house.Today));
        await AssertBankAsync(2_000);
    }

    [Fact]
    public async Task Savings_in_cash_repay_a_loan_and_stay_in_the_cash_box_of_the_office()
    {
        var lender = await house.FoundAsync();
        var loan = await lender.LendAsync(await lender.BorrowerAsync());
        var held = await ApproveAsync(Hold("900", "R17", house.Today) with { Account = PaymentRail.Cash });

        var moved = await lender.DoAsync(new MoveToLoan(loan, Kes("900"), held));
        await lender.DoAsync(new ConfirmRepayment(moved.Key, Proof: "R17"), lender.SecondAdmin);

        var lines = (await lender.AskAsync(new ListCashBoxLines())).Items();
        Assert.Equal((Kes("900"), Kes("900")), (lines[0].Balance, lines.Total(line => line.Amount)));
        Assert.Equal(900, await house.BalanceAsync(Cash, house.Today));
        Assert.Empty((await lender.AskAsync(new ListCashFloats())).Edges);
    }

    [Fact]
    public async Task An_overpayment_moves_to_the_same_borrowers_other_loan_and_back()
    {
        var lender = await house.FoundAsync();
        var member = await lender.BorrowerAsync();
        var paid = await lender.LendAsync(member);
        var running = await lender.LendAsync(member);
        var strangers = await lender.LendAsync(await lender.BorrowerAsync());
        await lender.DoAsync(new AddRepayment(paid, Kes("6700"), PaymentRail.Bank, "FT4"));
        var move = new MoveToLoan(running, Kes("700"), FromLoanKey: paid);
        await RefusesAsync(Codes.Validation, lender.DoAsync(move with { LoanKey = strangers }));
        await RefusesAsync(Codes.LimitExceeded, lender.DoAsync(move with { Amount = Kes("701") }));
        var refund = await lender.DoAsync(new AddReturn(paid, PaymentDirection.Refund, Kes("700")));
        await RefusesAsync(Codes.IllegalState, lender.DoAsync(move));
        await lender.DoAsync(new FailPayment(refund.Key, "She wants it on her other loan"));

        var moved = await lender.DoAsync(move);

        Assert.Equal((Kes("0"), Kes("700")), await FiguresAsync());
        Assert.Equal(Kes("6700"), (await lender.AskAsync(new GetLendingFigures())).Single().Collected);
        var month = new ListCollectionsByMonth(house.Today, house.Today);
        Assert.Equal(Kes("6700"), (await lender.AskAsync(month)).Single().Paid);
        await AssertBankAsync(6_700);
        await AssertMatchesAsync((house.Today, 6_700, "FT4"));
        await RefusesAsync(Codes.IllegalState,
            lender.DoAsync(new ReversePayment(Settlement.KeyOf(moved.Key), "No", EnteredWrongly: false)));
        await ReverseAsync(moved.Key);
        Assert.Equal((Kes("700"), Kes("0")), await FiguresAsync());
        await RefusesAsync(Codes.Validation, lender.DoAsync(new ChargeBounceFee(running, moved.Key, "Bounced")));
        Assert.Equal(0, await house.BalanceAsync(Held, house.Today));

        async Task<(Money, Money)> FiguresAsync() =>
            ((await lender.LoanAsync(paid)).CreditBalance, (await lender.LoanAsync(running)).RepaidAmount);
    }

    private static ProposeManualEntry Hold(string amount, string reference, DateOnly on) =>
        new(CashEntryKind.Held, PaymentRail.Bank, Kes(amount), reference, on, HeldFor: HeldFor.Savings);

    /// <summary>A new lender gets a transfer of 10,000, and enters one part of 4,240.</summary>
    private async Task<AddRepayment> DivideAsync()
    {
        var lender = await house.FoundAsync();
        var part = new AddRepayment(await lender.LendAsync(await lender.BorrowerAsync()), Kes("4240"),
            PaymentRail.Bank, "FT1", house.Today, TransferTotal: Kes("10000"));
        await lender.DoAsync(part);
        return part;
    }

    private async Task<string> ApproveAsync(ProposeManualEntry entry) =>
        (await Lender.DoAsync(new ConfirmCashEntry((await Lender.DoAsync(entry)).Key), Lender.SecondAdmin)).Key;

    private async Task ReverseAsync(PaymentKey payment)
    {
        foreach (var admin in (Caller[])[Lender.Admin, Lender.SecondAdmin])
            await Lender.DoAsync(new ReversePayment(payment, "It went back", EnteredWrongly: false), admin);
    }

    private async Task<List<string>> JournalUntilAsync(DateOnly day) =>
    [
        .. (await Lender.JournalAsync()).Where(posting => posting.On <= day)
            .Select(posting => $"{posting.On} {posting.Text} {string.Join(' ', posting.Lines)}"),
    ];

    private async Task AssertBankAsync(int expected)
    {
        Assert.Equal(expected, await house.BalanceAsync(Bank, house.Today));
        Assert.Equal(await Lender.BalanceAsync(Bank),
            (await Lender.AskAsync(new ListMoneyBalances())).Single(money => money.Account == Bank.Number).Balance);
    }

    private async Task AssertMatchesAsync(params (DateOnly On, int Amount, string Reference)[] lines)
    {
        var statement = string.Concat(lines.Select(line => $"\n{line.On:O},{line.Amount}.00,{line.Reference}"));
        var found =
            await Lender.AskAsync(new Reconcile($"Date,Amount,Reference{statement}", Account: PaymentRail.Bank));
        Assert.Equal(lines.Select(_ => (ReconciledAs.Matched, 0)),
            found.Entries.Select(entry => (entry.Outcome, entry.DaysApart)));
        Assert.DoesNotContain(found.Missing, movement => movement.Kind != MovementKind.Funding);
    }
}
