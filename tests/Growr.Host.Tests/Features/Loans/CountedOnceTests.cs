using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Statements;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Payments;
using Growr.Features.Statements;
using Growr.Host.Tests.Support;
using static Growr.Host.Tests.Features.Rails.ArrivalTests;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Loans;

/// <summary>Money that people enter counts once, and is in one account.</summary>
public sealed class CountedOnceTests(CashPhoneHouse house) : IClassFixture<CashPhoneHouse>
{
    private Lender Lender => house.Lender;

    [Fact]
    public async Task A_reference_counts_once_whichever_rail_is_chosen_until_its_entry_is_taken_back_as_wrong()
    {
        var loan = await Lender.LendAsync(await Lender.BorrowerAsync());
        var first = await RepayAsync(loan, "4120", PaymentRail.MobileMoney, "TAB12CD34E");
        await RefusesAsync(Codes.Duplicate, RepayAsync(loan, "4120", PaymentRail.Bank, "TAB12CD34E"));
        await RefusesAsync(Codes.Duplicate, RepayAsync(loan, "412", PaymentRail.Bank, "tab12 cd34e"));
        await RefusesAsync(Codes.Duplicate, FundAsync("TAB12CD34E"));
        await TakeBackAsync(first);
        Assert.Equal(PaymentStatus.Confirmed, (await RepayAsync(loan, "4120", PaymentRail.Bank, "TAB12CD34E")).Status);
    }

    [Fact]
    public async Task Of_two_entries_at_the_same_moment_one_counts()
    {
        var loan = await Lender.LendAsync(await Lender.BorrowerAsync());
        foreach (var proof in Enumerable.Range(1, 3).Select(number => $"AT ONCE {number}"))
            await RefusesAsync(Codes.Duplicate, Task.WhenAll(
                RepayAsync(loan, "10", PaymentRail.Bank, proof),
                RepayAsync(loan, "10", PaymentRail.MobileMoney, proof)));
        Assert.Equal(3, (await Lender.LoanAsync(loan)).Payments.Length);
    }

    [Fact]
    public async Task Receipts_that_differ_only_in_the_place_of_a_slash_count_once_each()
    {
        var loan = await Lender.LendAsync(await Lender.BorrowerAsync());
        var first = await RepayAsync(loan, "100", PaymentRail.Bank, "5/12");
        await RepayAsync(loan, "200", PaymentRail.Bank, "51/2");
        foreach (var again in (string[])["5-12", "51/2", "512"])
            await RefusesAsync(Codes.Duplicate, RepayAsync(loan, "300", PaymentRail.Bank, again));
        await TakeBackAsync(first);
        await RefusesAsync(Codes.Duplicate, FundAsync("51/2"));
        await FundAsync("5/12");
    }

    [Fact]
    public async Task Cash_that_an_agent_has_banked_is_matched_in_the_statement_and_cannot_be_entered_again()
    {
        var member = await Lender.BorrowerAsync();
        var (loan, agent) = (await Lender.LendAsync(member), Lender.Agent.Caller);
        var cash = await Lender.DoAsync(new RequestPaymentCode(loan, Kes("3000")), agent);
        var code = TextInbox.CodeIn(await house.TextAsync(member, "PAID 3000"));
        await Lender.DoAsync(new ConfirmRepayment(cash.Key, code), agent);
        await RepayAsync(loan, "1", PaymentRail.Bank, "DEP-2040");
        await RefusesAsync(Codes.Duplicate, Lender.DoAsync(new DepositCash(Kes("3000"), "DEP-2040"), agent));
        await Lender.DoAsync(new DepositCash(Kes("3000"), "DEP-2041"), agent);

        Assert.Equal((ReconciledAs.Matched, MovementKind.Cash), await ComparedAsync("3000.00", "DEP-2041"));
        await RefusesAsync(Codes.Duplicate, RepayAsync(loan, "3000", PaymentRail.Bank, "DEP-2041"));
        await RefusesAsync(Codes.Duplicate, FundAsync("DEP-2041"));
    }

    [Fact]
    public async Task Cash_that_the_office_draws_and_brings_back_moves_between_bank_and_cash()
    {
        var cash = await Lender.BalanceAsync(LedgerAccount.Cash);
        var bank = await Lender.BalanceAsync(LedgerAccount.Bank);
        var draw = new WithdrawCash(Kes("25000"), "CHQ-77");
        await RefusesAsync(Codes.Forbidden, Lender.DoAsync(draw, Lender.Agent.Caller));
        await Lender.DoAsync(draw);
        await RefusesAsync(Codes.Duplicate, Lender.DoAsync(draw));
        await RefusesAsync(Codes.Validation, Lender.DoAsync(new DepositOfficeCash(Kes("25001"), "DEP-78")));
        Assert.Equal(
            new OfficeCash(Kes("25000"), Kes("5000")),
            await Lender.DoAsync(new DepositOfficeCash(Kes("5000"), "DEP-78")));
        Assert.Equal(cash + Kes("20000"), await Lender.BalanceAsync(LedgerAccount.Cash));
        Assert.Equal(bank - Kes("20000"), await Lender.BalanceAsync(LedgerAccount.Bank));
        Assert.Equal((ReconciledAs.Matched, MovementKind.Cash), await ComparedAsync("-25000.00", "CHQ-77"));
    }

    private async Task<(ReconciledAs, MovementKind?)> ComparedAsync(string amount, string reference)
    {
        var found = Assert.Single((await Lender.AskAsync(
            new Reconcile($"Date,Amount,Reference\n{house.Portal.Clock.Today:O},{amount},{reference}\n"))).Entries);
        return (found.Outcome, found.Booked?.Kind);
    }

    private Task<PaymentView> RepayAsync(LoanKey loan, string amount, PaymentRail rail, string proof) =>
        Lender.DoAsync(new AddRepayment(loan, Kes(amount), rail, proof));

    private async Task FundAsync(string proof) => await Lender.DoAsync(new Fund(Lender.Project,
        new() { SourceId = "own", Amount = Kes("3000"), Proof = proof, ValueDate = house.Portal.Clock.Today }));

    private async Task TakeBackAsync(PaymentView payment)
    {
        foreach (var admin in (Caller[])[Lender.Admin, Lender.SecondAdmin])
            await Lender.DoAsync(new ReversePayment(payment.Key, "Mistyped", EnteredWrongly: true), admin);
    }
}
