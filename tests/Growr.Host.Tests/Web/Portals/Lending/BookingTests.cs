using System.Text.RegularExpressions;
using Growr.Features.Payments;
using Growr.Features.Registers;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Tenancy;
using Growr.Host.Tests.Support;
using static Growr.Host.Tests.Web.Portals.Lending.LoanDesk;

namespace Growr.Host.Tests.Web.Portals.Lending;

public sealed class BookingTests(LendingHouse house)
{
    [Theory]
    [InlineData("3000", false, null)]
    [InlineData("3000.01", false, AmountDoubt.FarAboveDue)]
    [InlineData("9000", false, null)]
    [InlineData("9000.01", true, AmountDoubt.AboveOwed)]
    [InlineData("1000", true, AmountDoubt.Repeated)]
    public void Up_to_three_instalments_and_the_payoff_are_usual(string amount, bool isRepeated, AmountDoubt? doubt) =>
        Assert.Equal(
            doubt, UnusualAmount.Of(Lender.Kes(amount), Lender.Kes("9000"), Lender.Kes("1000"), isRepeated)?.Doubt);

    [Fact]
    public async Task An_unusual_amount_is_booked_only_with_a_tick_for_that_amount()
    {
        var desk = await OpenAsync(house);
        (await desk.Agent.PostAsync(desk.Loan, "cash", "amount=21000")).Says("is more than the KES 20,000.00");
        var asked = await desk.Admin.PostAsync(desk.Loan, "transfer", Transfer("15000", "ODD-1"));
        asked.Says("KES 15,000.00 is much more than the KES 3,511.00 that we expect.");
        string[] changed = [.. Transfer("16000", "ODD-1"), "unusual=yes"];
        var again = await desk.Admin.PostAsync(desk.Loan, asked.Form("transfer", changed));
        again.Says("Paid KES 0.00 of");
        Assert.Equal(303, (await desk.Admin.PostAsync(desk.Loan, again.Form("transfer", changed))).Status);
        await desk.CollectAsync("500");
        (await desk.Agent.PostAsync(desk.Loan, "cash", "amount=500")).Says("is already posted for this day.");

        string[] drawn = ["amount=2,000,000", "reference=ODD-2", "valueDate=2026-01-12", "unusual=yes"];
        var doubted = await desk.Admin.PostAsync("office/money/withdrawal", "withdraw", drawn);
        doubted.Says("is more than the KES 196,500.00 that we have for payouts.");
        Assert.Equal(303,
            (await desk.Admin.PostAsync("office/money/withdrawal", doubted.Form("withdraw", drawn))).Status);
    }

    [Fact]
    public async Task A_receipt_is_the_same_for_office_and_borrower_and_closed_to_others()
    {
        var desk = await OpenAsync(house);
        await desk.Sandbox.MoveAsync(new(2026, 2, 12));
        var booked = await desk.CollectAsync("1500");
        booked.Reads("Posted KES 1,500.00 for Chebet Koech. KES 2,011.00 is still due now.", "Print the receipt");
        var receipt = booked.LinkTo("receipts/");
        Assert.Equal(receipt, (await desk.Borrower.GetAsync("my")).LinkTo("receipts/"));
        foreach (var reader in (PageClient[])[desk.Agent, desk.Borrower])
            (await reader.GetAsync(receipt)).Reads(
                $"Receipt {ShortNumber.Of(receipt[9..])} KES 1,500.00 Repayment 12 Feb 2026 Borrower Chebet Koech",
                "Entered by Some One", "Principal KES 1,200.00 Interest KES 300.00");
        var neighbour = await house.MemberAsync("BORROWER", NewPhone(), by: desk.Sandbox.Agent);
        foreach (var other in new[] { neighbour, house.Admin, house.Investor })
            Assert.Equal(404, (await PageClient.Of(other).GetAsync(receipt)).Status);

        var waiting = (await desk.Agent.DoAsync(desk.Loan, "cash", "amount=70")).Form("withdraw:")["form"];
        Assert.Equal(404, (await desk.Agent.GetAsync($"receipts/{waiting.Split(':')[1]}")).Status);
        (await desk.Agent.DoAsync(desk.Loan, waiting)).Says("is stopped, and nothing is posted.");
        (await desk.Borrower.GetAsync("my")).Omits("data-code");
    }

    [Fact]
    public async Task An_old_page_decides_nothing_about_a_request_that_has_replaced_the_one_it_shows()
    {
        var desk = await OpenAsync(house);
        var receipt = (await desk.Admin.DoAsync(desk.Loan, "transfer", Transfer("700", "OLD-1"))).LinkTo("receipts/");
        await ProposeAsync("50", "It bounced");
        var old = await desk.Second.GetAsync(desk.Loan);
        await desk.Admin.DoAsync(desk.Loan, "reject");
        await ProposeAsync("80", "It was stolen");
        foreach (var form in (string[])["reject", "accept", "keep:", "reverse:"])
            (await desk.Second.PostAsync(desk.Loan, old.Form(form))).Reads("changed", "It was stolen", "KES 80.00");

        async Task ProposeAsync(string amount, string reason)
        {
            await desk.Admin.DoAsync(desk.Loan, "waive", "charge=Principal", $"amount={amount}", "reason=Ill");
            await desk.Admin.DoAsync(PaymentOf(receipt), "reverse", $"reason={reason}", "enteredWrongly=no");
        }
    }

    [Fact]
    public async Task A_waiver_that_was_forgotten_until_the_loan_was_repaid_is_owed_to_the_borrower()
    {
        var desk = await OpenAsync(house);
        await desk.Sandbox.MoveAsync(new(2026, 1, 20));
        var payoff = Regex.Match((await desk.Admin.GetAsync(desk.Loan)).Text, @"everything today\s*KES ([\d,.]+\d)");
        await desk.Admin.DoAsync(desk.Loan, "transfer", Transfer(payoff.Groups[1].Value, "ALL-1", "2026-01-20"));
        string[] waiver = ["charge=Principal", "amount=200", "reason=Agreed in the flood"];
        await desk.Sandbox.MoveAsync(new(2026, 1, 21));
        (await desk.Admin.PostAsync(desk.Loan, "waive", [.. waiver, "valueDate=2026-01-21"]))
            .Says("a waiver must count from the day of its last payment or earlier.");
        await desk.Admin.DoAsync(desk.Loan, "waive", [.. waiver, "valueDate=2026-01-20"]);
        (await desk.Second.DoAsync(desk.Loan, "accept")).Says("more than was owed.");
    }

    [Fact]
    public async Task Two_admins_post_a_charge_find_it_by_its_reference_and_reverse_it()
    {
        const string book = "office/money/book";
        var desk = await OpenAsync(house);
        (await desk.Admin.DoAsync("office/money/entry", "propose",
                "kind=Charge", "account=Bank", "amount=35", "reference=FEE-31", "valueDate=2026-01-02"))
            .Reads("(not posted)", "KES 35.00", "Another person must confirm it.");
        (await desk.Second.GetAsync("office/inbox")).Says("An entry of the cash book is to be posted");
        var entry = (await desk.Second.GetAsync(book)).LinkTo($"{book}/");
        (await desk.Second.DoAsync(entry, "confirm:")).Says("The entry is posted.");
        (await desk.Admin.GetAsync("office/search?q=fee31")).Says("KES 35.00");
        (await desk.Agent.GetAsync(book)).Says("There are no entries yet.");
        await desk.Admin.DoAsync(entry, "reverse", "reason=It was refunded", "enteredWrongly=no");
        (await desk.Second.DoAsync(entry, "confirm:")).Reads("(reversed)", "KES 35.00", "It was refunded");
        (await desk.Admin.UploadAsync("office/money/statement", "upload",
            "Date,Reference,Amount,Balance\n2020-01-02,A,-5.00,95.00\n2020-01-03,B,-5.00,90.00\n"))
            .Reads("KES 90.00 KES 0.00 KES 90.00", "End of 3 Jan 2020: The balances differ – – KES 90.00");
    }

    [Fact]
    public async Task The_second_admin_takes_a_payment_back_as_it_was_asked_for_or_not_at_all()
    {
        var desk = await OpenAsync(house);
        var receipt = (await desk.Admin.DoAsync(desk.Loan, "transfer", Transfer("700", "BACK-1"))).LinkTo("receipts/");
        string[] wish = ["reason=Her sister paid", "enteredWrongly=yes"];
        (await desk.Admin.DoAsync(PaymentOf(receipt), "reverse", wish)).Omits("data-name=\"reverse:");
        (await desk.Agent.GetAsync(desk.Loan)).Omits("Her sister paid");
        var foreign = await house.Admin.DataAsync(
            $$"""{ reversalRequests(loanKey: "{{desk.Key}}") { edges { cursor } } }""");
        Assert.Equal(0, foreign.GetProperty("reversalRequests").GetProperty("edges").GetArrayLength());
        (await desk.Second.DoAsync(desk.Loan, "keep:")).Omits("Her sister paid");

        await desk.Admin.DoAsync(PaymentOf(receipt), "reverse", wish);
        (await desk.Second.PostAsync(PaymentOf(receipt), "reverse", wish[0], "enteredWrongly=no"))
            .Says("disagree on whether the money arrived");
        var card = await desk.Second.GetAsync(desk.Loan);
        card.Reads("Some Admin asks to reverse this payment: KES 700.00", "Her sister paid The money did arrive");
        var twice = await Task.WhenAll(
            Enumerable.Repeat(card.Form("reverse:"), 2).Select(form => desk.Second.PostAsync(desk.Loan, form)));
        Assert.All(twice, one => Assert.True(one.Status == 303, one.Text));
        var after = await desk.Admin.DoAsync(desk.Loan, "transfer", Transfer("70", "BACK-1"));
        after.Reads("Paid KES 70.00 of", "KES 700.00 reversed", "Some Admin · confirmed by Baraka Her sister paid");
        after.Omits("asks to reverse");
        (await desk.Borrower.GetAsync(receipt)).Says("The receipt is not valid.");
    }

    [Fact]
    public async Task The_request_of_a_blocked_admin_does_not_count()
    {
        var desk = await OpenAsync(house);
        var receipt = (await desk.CollectAsync("700")).LinkTo("receipts/");
        string[] wish = ["reason=Wrong", "enteredWrongly=no"];
        await desk.Second.DoAsync(PaymentOf(receipt), "reverse", wish);
        await desk.Sandbox.DoAsync("blockUser", $"userId: \"{await desk.Checker.IdAsync()}\", reason: \"x\"", "{ id }");
        (await desk.Admin.GetAsync(desk.Loan)).Omits("asks to reverse");
        (await desk.Admin.DoAsync(PaymentOf(receipt), "reverse", wish)).Reads("Some Admin asks to reverse");
        (await desk.Admin.GetAsync(desk.Loan)).Reads("Some Admin asks to reverse", "Paid KES 700.00 of");
    }

    [Fact, Slow]
    public async Task A_request_to_take_back_outlasts_a_restart_but_not_a_day()
    {
        await using var own = new LendingHouse();
        var lender = await Lender.FoundAsync(own.Gate);
        var loan = await lender.LendAsync(await lender.BorrowerAsync());
        var wish = new ReversePayment(
            (await lender.LoanAsync(loan)).Disbursement!.PaymentKey, "Never sent", EnteredWrongly: false);
        await lender.DoAsync(wish);
        await own.RestartAsync(() => Task.CompletedTask);
        lender = new(own.Gate, lender.Tenant);
        var kept = Assert.Single((await lender.AskAsync(new ListReversalRequests())).Edges).Node;
        Assert.Equal("Never sent", kept.Reason);
        own.Clock.Advance(TimeSpan.FromDays(1));
        Assert.Empty((await lender.AskAsync(new ListReversalRequests())).Edges);
        Assert.True((await lender.DoAsync(wish, lender.SecondAdmin)).WaitsForSecondPerson);
    }

    [Fact]
    public async Task A_borrower_confirms_a_delivery_a_payment_and_the_cash_back_on_their_own_page()
    {
        var desk = await OpenAsync(house);
        await desk.Agent.DoAsync(desk.Loan, "deliver", "service=Goat", "quantity=2");
        (await desk.Borrower.DoAsync("my", "delivered:")).Says("The delivery is confirmed.");
        await desk.Sandbox.MoveAsync(new(2026, 2, 12));
        await desk.Agent.DoAsync(desk.Loan, "cash", "amount=20300");
        (await desk.Borrower.DoAsync("my", "confirm:")).Reads(
            "Your payment of KES 20,300.00 is posted. Nothing is owed any more.", "a cash-back of KES 200.00");
        await desk.Admin.DoAsync(desk.Loan, "cashBack");
        var told = await desk.Borrower.GetAsync("my");
        // Confirmed by her, it would still count as the agent's cash.
        told.Omits("Or confirm it here");
        await desk.Agent.DoAsync(desk.Loan, "confirm:", $"code={told.Code}");
        (await desk.Borrower.GetAsync("my")).Omits("You have earned");
        (await desk.Admin.GetAsync(desk.Loan))
            .Reads("Cash-back of KES 200.00 paid", "confirmed by Chebet Koech", "2 × Goat");
    }
}
