using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Features.Accounting;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Reports;
using Growr.Features.Sheets;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Host.Tests.Web.Portals.Lending;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Payments;

/// <summary>A task appears with the first step of a correction, and goes with the last one.</summary>
public sealed class HalfCorrectionTests : IAsyncLifetime
{
    private PortalNode _node = null!;
    private Scene _scene = null!;
    private Member _halima = null!;
    private LoanKey _loan;

    private Lender Lender => _scene.Lender;

    public async ValueTask InitializeAsync()
    {
        _node = await PortalNode.StartAsync(clock: new TestClock());
        _scene = await new Scene(new(), _node, await FoundAsync(_node.Api.Gate)).OpenAsync();
        _halima = await Lender.BorrowerAsync();
        _loan = await Lender.LendAsync(_halima);
    }

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Fact]
    public async Task The_other_parts_of_a_bounced_cheque_are_named_until_they_are_reversed()
    {
        var part = new AddRepayment(_loan, Kes("1000"), PaymentRail.Bank, "CHQ77", TransferTotal: Kes("3500"));
        var other = await Lender.LendAsync(await Lender.BorrowerAsync("Amina Otieno"));
        var first = await Lender.DoAsync(part);
        var second = await Lender.DoAsync(part with { LoanKey = other, Amount = Kes("2000") });
        var held = await ApproveAsync(new ProposeManualEntry(
            CashEntryKind.Held, PaymentRail.Bank, Kes("500"), "CHQ77", _scene.Today, HeldFor: HeldFor.Savings));

        await Lender.ReverseAsync(first.Key, enteredWrongly: false);

        var inbox = await InboxAsync();
        inbox.Says("The transfer CHQ77 has bounced. Reverse the KES 2,000.00 of Amina Otieno");
        inbox.Says("The transfer CHQ77 has bounced. Reverse the KES 500.00 that are held for others");
        Assert.Equal(LoanDesk.Payments + second.Key, inbox.LinkTo(LoanDesk.Payments));
        (await PageAsync("office/money/transfer?rail=Bank&proof=CHQ77"))
            .Reads("This transfer has bounced.", "Halima Njeri (reversed)", "Amina Otieno Rest");
        await Lender.ReverseAsync(second.Key, enteredWrongly: false);
        await ApproveAsync(new ReverseCashEntry(held.Key, "Bounced"));
        (await InboxAsync()).Omits("has bounced");
    }

    [Theory]
    [InlineData("FT1", "7000")]
    [InlineData("FT2", "700")]
    public async Task A_repayment_that_was_a_mistake_is_a_task_until_it_is_entered_again(string proof, string amount)
    {
        var wrong = new AddRepayment(_loan, Kes("700"), PaymentRail.Bank, "FT1", _scene.Today);
        var entered = await Lender.DoAsync(wrong);
        var bounced = await Lender.DoAsync(wrong with { Amount = Kes("900"), Proof = "FT9" });
        await Lender.ReverseAsync(bounced.Key, enteredWrongly: false);

        await Lender.ReverseAsync(entered.Key);
        await _node.PassAsync(days: 7);
        await Lender.DoAsync(wrong with { Proof = "NEXT WEEK", ValueDate = _scene.Today });

        var inbox = await InboxAsync();
        inbox.Says("Enter the KES 700.00 of Halima Njeri again");
        inbox.Omits("KES 900.00");
        Assert.Equal($"office/loans/{_loan}", inbox.LinkTo("office/loans/"));
        await Lender.DoAsync(wrong with { Proof = proof, Amount = Kes(amount) });
        (await InboxAsync()).Omits("Halima Njeri again");
    }

    [Fact]
    public async Task A_mistake_without_a_right_entry_is_a_task_until_its_month_is_closed()
    {
        var month = _scene.Today;
        var invented = await Lender.DoAsync(new AddRepayment(_loan, Kes("700"), PaymentRail.Bank, "FT1"));
        await Lender.ReverseAsync(invented.Key);
        await _node.PassAsync(days: 31);
        (await InboxAsync()).Says("Enter the KES 700.00 of Halima Njeri again");
        (await PageAsync($"office/month?month={month:yyyy-MM}")).Says("A correction in this month is half done.");

        var closing = await Lender.DoAsync(new ProposeMonthClosing(month));
        await Lender.DoAsync(new ConfirmMonthClosing(closing.Id), Lender.SecondAdmin);

        (await InboxAsync()).Omits("Halima Njeri again");
    }

    [Fact]
    public async Task Cash_is_a_task_until_it_is_entered_again_and_so_is_money_that_is_held_instead()
    {
        var cash = await Lender.ConfirmCashAsync(
            _halima, await Lender.DoAsync(new RequestPaymentCode(_loan, Kes("500"))));
        var savings = await Lender.DoAsync(new AddRepayment(_loan, Kes("800"), PaymentRail.Bank, "FT3"));
        await Lender.ReverseAsync(cash.Key);
        await Lender.ReverseAsync(savings.Key);
        (await InboxAsync()).Says("Enter the KES 500.00 of Halima Njeri again");

        await Lender.ConfirmCashAsync(
            _halima, await Lender.DoAsync(new RequestPaymentCode(_loan, Kes("5000"), _scene.Today)));

        var inbox = await InboxAsync();
        inbox.Omits("KES 500.00");
        inbox.Says("Enter the KES 800.00 of Halima Njeri again");
        await ApproveAsync(new ProposeManualEntry(
            CashEntryKind.Held, PaymentRail.Bank, Kes("800"), "FT3", _scene.Today, HeldFor: HeldFor.Savings));
        (await InboxAsync()).Omits("Halima Njeri again");
    }

    [Fact]
    public async Task A_refund_that_has_left_is_a_task_until_it_is_entered_again()
    {
        await Lender.DoAsync(new AddRepayment(_loan, Kes("9000"), PaymentRail.Bank, "FT4"));
        await _node.PassAsync(days: 31);
        var refund = new AddReturn(_loan, PaymentDirection.Refund, Kes("600"));
        var paid = await Lender.DoAsync(refund);
        await Lender.DoAsync(new ConfirmReturn(paid.Key, Proof: "BACK1"), Lender.SecondAdmin);

        await Lender.ReverseAsync(paid.Key);

        (await InboxAsync()).Says("Enter the KES 600.00 that were paid to Halima Njeri again, and send no money");
        await _node.PassAsync(days: 1);
        await Lender.DoAsync(refund with { Amount = Kes("60") });
        (await InboxAsync()).Omits("Halima Njeri again");
    }

    [Fact]
    public async Task Capital_that_was_a_mistake_is_a_task_until_it_is_entered_again()
    {
        var wrong = new Fund(Lender.Project,
            new() { SourceId = "own", Amount = Kes("7500"), Proof = "SWIFT7", ValueDate = _scene.Today });
        var entry = await Lender.DoAsync(wrong);

        await Lender.PostAsync(new RevertFunding(Lender.Project, entry.Row.Key, "Mistyped", EnteredWrongly: true));

        (await InboxAsync()).Reads("Enter the reversed capital of KES 7,500.00 again", "Dairy goats");
        await Lender.DoAsync(wrong with { Funding = wrong.Funding with { Amount = Kes("75000") } });
        (await InboxAsync()).Omits("reversed capital");
    }

    [Theory]
    [InlineData("FEE1", "35")]
    [InlineData("FEE2", "350")]
    public async Task An_entry_of_the_cash_book_that_was_a_mistake_is_a_task_until_it_is_entered_again(
        string reference, string amount)
    {
        var wrong = new ProposeManualEntry(CashEntryKind.Charge, PaymentRail.Bank, Kes("350"), "FEE1", _scene.Today);
        var entry = await ApproveAsync(wrong);
        var invented = await ApproveAsync(wrong with { Amount = Kes("90"), Reference = "FEE9" });
        await ApproveAsync(new ReverseCashEntry(invented.Key, "The bank took nothing"));

        await ReverseAsMistakeAsync(entry);
        await _node.PassAsync(days: 2);
        await ApproveAsync(wrong with { Amount = Kes("20"), Reference = "ANOTHER" });

        var inbox = await InboxAsync();
        inbox.Reads("Enter the reversed KES 350.00 in the cash book again", "FEE1");
        inbox.Omits("KES 90.00");
        Assert.Equal($"office/money/book/{entry.Key}", inbox.LinkTo("office/money/book/"));
        await Lender.DoAsync(wrong with { Reference = reference, Amount = Kes(amount) });
        (await InboxAsync()).Omits("in the cash book again");
    }

    [Fact]
    public async Task Held_money_that_was_a_mistake_is_a_task_until_it_is_entered_as_a_repayment()
    {
        await ReverseAsMistakeAsync(await ApproveAsync(new ProposeManualEntry(
            CashEntryKind.Held, PaymentRail.Bank, Kes("800"), "FT8", _scene.Today, HeldFor: HeldFor.Savings)));
        (await InboxAsync()).Says("Enter the reversed KES 800.00 in the cash book again");

        await Lender.DoAsync(new AddRepayment(_loan, Kes("800"), PaymentRail.Bank, "FT8"));

        (await InboxAsync()).Omits("in the cash book again");
    }

    [Fact]
    public async Task An_agent_whose_line_is_lowered_after_the_handover_is_a_task_until_the_cash_is_explained()
    {
        var meeting = await Meeting.GatherAsync(Lender, members: 1);
        await _node.PassAsync(days: 7);
        var sheet = await meeting.SendAsync(await meeting.OpenAsync(), 500);
        await Lender.DoAsync(new ReceiveCash(Lender.Agent.Id, Kes("500")));

        await meeting.CorrectAsync(sheet, member: 0, paid: 0);

        var inbox = await InboxAsync();
        inbox.Says("Juma Omondi has handed over KES 500.00 more than is posted");
        (await PageAsync(inbox.LinkTo("office/money/"))).Reads("Juma Omondi", "Cash handed over to the office");
        await ApproveAsync(new ProposeManualEntry(
            CashEntryKind.Surplus, PaymentRail.Cash, Kes("500"), "Count", _scene.Today, HolderId: Lender.Agent.Id));
        (await InboxAsync()).Omits("more than is posted");
    }

    [Fact]
    public async Task A_month_is_not_closed_while_one_of_its_entries_waits_for_approval()
    {
        var day = _scene.Today;
        var paid = await Lender.DoAsync(new AddRepayment(_loan, Kes("700"), PaymentRail.Bank, "FT5"));
        var capital = await Lender.DoAsync(new Fund(
            Lender.Project, new() { SourceId = "own", Amount = Kes("7500"), Proof = "SWIFT8", ValueDate = day }));
        await _node.PassAsync(days: 31);
        var charge = new ProposeManualEntry(CashEntryKind.Charge, PaymentRail.Bank, Kes("35"), "FEE", day);
        await Lender.DoAsync(charge with { ValueDate = _scene.Today });
        await Lender.WaitingPayoutAsync(await Lender.BorrowerAsync("Amina Otieno"));

        var proposed = await Lender.DoAsync(charge);
        await RefusedAsync("KES 35.00", new RejectCashEntry(proposed.Proposal!.Id));
        await Lender.DoAsync(new ReversePayment(paid.Key, "Mistyped", EnteredWrongly: true));
        await RefusedAsync("KES 700.00", new RejectReversal(paid.Key));
        var unusual = await Lender.Gate.DoAsync(
            Lender.Admin, Ids.NewRandom(), new AddRepayment(_loan, Kes("50000"), PaymentRail.Bank, "FT6", day));
        await RefusedAsync("KES 50,000.00", new FailPayment(unusual.Key, "These are shares"));
        var reversal = await Lender.DoAsync(new RevertFunding(Lender.Project, capital.Row.Key, "Mistyped", true));
        await RefusedAsync("KES 7,500.00", new RejectFunding(Lender.Project, reversal.Row.Key));

        await Lender.DoAsync(new ReversePayment(paid.Key, "Bounced today", EnteredWrongly: false));
        var closing = await Lender.DoAsync(new ProposeMonthClosing(day));
        Assert.NotNull((await Lender.DoAsync(new ConfirmMonthClosing(closing.Id), Lender.SecondAdmin)).ClosedBy);

        async Task RefusedAsync<T>(string amount, Command<T> decision)
        {
            await RequireOpenAsync(day, amount);
            await Lender.DoAsync(decision);
        }
    }

    [Fact]
    public async Task A_month_is_not_closed_while_a_corrected_sheet_or_a_waiver_of_it_waits()
    {
        var meeting = await Meeting.GatherAsync(Lender, members: 1);
        await _node.PassAsync(days: 7);
        var day = _scene.Today;
        var sheet = await meeting.SendAsync(await meeting.OpenAsync(), 550);
        await _node.PassAsync(days: 31);

        await meeting.DoAsync(new CorrectSheet(sheet.Id, meeting.Loans[0], Kes("650"), "Her schedule is signed."));
        await RequireOpenAsync(day, "KES 650.00");
        await meeting.DoAsync(await Lender.ApprovalAsync(sheet.Id), Lender.SecondAdmin);
        await Lender.DoAsync(new WaiveCharges(_loan, WaivedCharge.Principal, Kes("80"), "Ill", day));
        await RequireOpenAsync(day, "KES 80.00");
    }

    [Fact]
    public async Task A_month_is_not_closed_while_a_write_off_of_it_waits()
    {
        var day = _scene.Today;
        await _node.PassAsync(days: 31);

        await Lender.DoAsync(new WriteOffLoan(_loan, "Deceased", IsEarly: true, ValueDate: day));

        await RequireOpenAsync(day, "A change to a loan");
    }

    [Fact]
    public async Task The_first_admin_cannot_propose_to_reverse_a_payout_that_has_repayments()
    {
        var paid = await Lender.DoAsync(new AddRepayment(_loan, Kes("700"), PaymentRail.Bank, "FT7"));
        var reversal = new ReversePayment((await Lender.LoanAsync(_loan)).Disbursement!.PaymentKey, "Wrong day", true);

        var refusal = await Lender.RefusalAsync(reversal);

        Assert.Contains("the borrower has already repaid", refusal.Message);
        Assert.EndsWith("Reverse those payments first.", refusal.Message);
        Assert.Empty((await Lender.AskAsync(new ListReversalRequests())).Edges);
        await Lender.ReverseAsync(paid.Key);
        Assert.True((await Lender.DoAsync(reversal)).WaitsForSecondPerson);
    }

    private async Task RequireOpenAsync(DateOnly month, string entry)
    {
        Assert.Contains("waits for approval", (await Lender.RefusalAsync(new ProposeMonthClosing(month))).Message);
        var page = await PageAsync($"office/month?month={month:yyyy-MM}");
        page.Reads("These entries of the month wait for approval", entry);
        page.Omits("Propose to close");
    }

    private async Task<CashEntry> ApproveAsync(Command<CashEntry> proposal) =>
        await Lender.DoAsync(new ConfirmCashEntry((await Lender.DoAsync(proposal)).Proposal!.Id), Lender.SecondAdmin);

    private async Task ReverseAsMistakeAsync(CashEntry entry)
    {
        await (await _scene.BrowserAsync())
            .DoAsync($"office/money/book/{entry.Key}", "reverse", "reason=Mistyped", "enteredWrongly=yes");
        (await InboxAsync()).Omits("in the cash book again");
        var proposed = (await Lender.AskAsync(new ListCashEntries(Key: entry.Key))).Edges.Single().Node;
        await Lender.DoAsync(new ConfirmCashEntry(proposed.Proposal!.Id), Lender.SecondAdmin);
    }

    private Task<PageClient.Shown> InboxAsync() => PageAsync("office/inbox");

    private async Task<PageClient.Shown> PageAsync(string place) => await (await _scene.BrowserAsync()).GetAsync(place);
}
