using System.Globalization;
using System.Text.Json;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Loans;

public sealed class PaymentApiTests(LendingHouse house)
{
    [Fact]
    public async Task A_payout_takes_two_persons_and_the_code_that_its_borrower_alone_sees()
    {
        var ((borrower, person), (other, _)) = (await house.BorrowerAsync("+254739000001"), await house.BorrowerAsync("+254739000002"));
        var loan = await house.AppliedAsync(borrower, person);
        Assert.Equal("ILLEGAL_STATE", await house.Admin.CodeAsync($$"""mutation { addDisbursement(commandId: "{{house.NewCommand()}}", loanKey: "{{loan}}") { key } }"""));    // not signed
        await house.SignedAsync(borrower, loan);
        var command = house.NewCommand();
        var add = $$"""mutation { addDisbursement(commandId: "{{command}}", loanKey: "{{loan}}") { key status facts { amount { amount } needsChecker } } }""";
        var added = (await house.Admin.DataAsync(add)).GetProperty("addDisbursement");
        var payment = LendingHouse.TextOf(added, "key");
        Assert.Equal("PENDING", LendingHouse.TextOf(added, "status"));
        var code = await LendingHouse.CodeAsync(borrower, payment);
        foreach (var client in (ApiClient[])[house.Admin, house.Agent])
        {
            Assert.DoesNotContain(code, (await client.AskAsync(add)).ToString(), StringComparison.Ordinal);
            Assert.Equal("FORBIDDEN", await client.CodeAsync("{ myCodes { code } }"));
        }
        Assert.Empty((await other.DataAsync("{ myCodes { code } }")).GetProperty("myCodes").EnumerateArray());
        Assert.Equal("NOT_FOUND", await other.CodeAsync(Confirm("confirmDisbursement", payment, code)));
        Assert.Equal("NOT_FOUND", await borrower.CodeAsync(Confirm("confirmRepayment", payment, code)));
        Assert.Equal("FORBIDDEN", await house.Admin.CodeAsync(Confirm("confirmDisbursement", payment, code)));
        Assert.Equal("CODE_INVALID", await house.Agent.CodeAsync(Confirm("confirmDisbursement", payment, Guess.Wrong(code))));
        var confirm = Confirm("confirmDisbursement", payment, code);
        Assert.Equal("CONFIRMED", LendingHouse.TextOf(await house.Agent.DataAsync(confirm), "confirmDisbursement", "status"));
        Assert.Equal("CONFIRMED", LendingHouse.TextOf(await house.Agent.DataAsync(confirm), "confirmDisbursement", "status"));       // sent again
        Assert.Equal("CODE_USED", await house.Agent.CodeAsync(Confirm("confirmDisbursement", payment, code)));
        Assert.Equal(payment, LendingHouse.TextOf((await house.Admin.DataAsync(add)).GetProperty("addDisbursement"), "key"));
    }

    [Fact]
    public async Task A_borrower_cannot_say_that_money_was_paid_which_nobody_took()
    {
        var loan = await PaidOutAsync("+254739000003");
        Assert.Equal("FORBIDDEN", await loan.Borrower.CodeAsync(RequestCode(loan.Key, "1000")));
        Assert.Equal("FORBIDDEN", await loan.Borrower.CodeAsync(AddRepayment(loan.Key, "BANK", "1")));
        Assert.Equal("FORBIDDEN", await house.Agent.CodeAsync(AddRepayment(loan.Key, "BANK", "1")));
        Assert.Equal("VALIDATION", await house.Agent.CodeAsync(RequestCode(loan.Key, "900000")));       // far above the payoff
        // The money is on the float of who asked for the code: nobody else says that he has taken it.
        var payment = LendingHouse.TextOf((await house.Agent.DataAsync(RequestCode(loan.Key, "1000"))).GetProperty("requestPaymentCode"), "key");
        var code = await LendingHouse.CodeAsync(loan.Borrower, payment);
        Assert.Equal("FORBIDDEN", await house.Admin.CodeAsync(Confirm("confirmRepayment", payment, code)));
        Assert.Equal("CONFIRMED", LendingHouse.TextOf(await loan.Borrower.DataAsync(Confirm("confirmRepayment", payment, code)), "confirmRepayment", "status"));
    }

    [Fact]
    public async Task Codes_that_nobody_confirms_are_five_and_then_none_for_a_day()
    {
        var loan = await PaidOutAsync("+254739000006");
        var payments = new List<string>();
        for (var i = 0; i < 5; i++) payments.Add(LendingHouse.TextOf(await house.Agent.DataAsync(RequestCode(loan.Key, "100")), "requestPaymentCode", "key"));
        Assert.Equal("RATE_LIMITED", await house.Agent.CodeAsync(RequestCode(loan.Key, "100")));
        var confirm = Confirm("confirmRepayment", payments[^1], await LendingHouse.CodeAsync(loan.Borrower, payments[^1]));
        await house.Agent.DataAsync(confirm);
        for (var i = 0; i < 5; i++) await house.Agent.DataAsync(RequestCode(loan.Key, "100"));
        await house.Agent.DataAsync(confirm);       // sent again, it confirms nothing more
        Assert.Equal("RATE_LIMITED", await house.Agent.CodeAsync(RequestCode(loan.Key, "100")));
    }

    [Fact]
    public async Task Copies_of_one_request_that_arrive_together_count_as_one_code()
    {
        var loan = await PaidOutAsync("+254739000091");
        var request = RequestCode(loan.Key, "100");

        var answers = await Task.WhenAll(Enumerable.Range(0, 12).Select(_ => house.Agent.DataAsync(request)));

        Assert.Single(answers.Select(answer => LendingHouse.TextOf(answer, "requestPaymentCode", "key")).Distinct());
        for (var i = 0; i < 4; i++) await house.Agent.DataAsync(RequestCode(loan.Key, "100"));
        Assert.Equal("RATE_LIMITED", await house.Agent.CodeAsync(RequestCode(loan.Key, "100")));
    }

    [Fact]
    public async Task What_is_typed_wrongly_uses_up_neither_codes_nor_tries()
    {
        var loan = await PaidOutAsync("+254739000016");
        foreach (var typed in (string[])["900000", "900000", "900000", "-5", "10 thousand", "0"]) Assert.Equal("VALIDATION", await house.Agent.CodeAsync(RequestCode(loan.Key, typed)));
        var payment = LendingHouse.TextOf(await house.Agent.DataAsync(RequestCode(loan.Key, "100")), "requestPaymentCode", "key");
        foreach (var typed in (string[])["12345", "1234567", "O12345", "", "code"]) Assert.Equal("CODE_INVALID", await house.Agent.CodeAsync(Confirm("confirmRepayment", payment, typed)));
        var code = await LendingHouse.CodeAsync(loan.Borrower, payment);
        Assert.Equal("CONFIRMED", LendingHouse.TextOf(await house.Agent.DataAsync(Confirm("confirmRepayment", payment, $" {code[..3]} {code[3..]}")), "confirmRepayment", "status"));
    }

    [Fact]
    public async Task Money_by_bank_counts_once_by_its_proof_and_two_admins_take_it_back()
    {
        var loan = await PaidOutAsync("+254739000004");
        var proof = house.NewCommand();
        var paid = (await house.Admin.DataAsync(AddRepayment(loan.Key, "BANK", proof))).GetProperty("addRepayment");
        Assert.Equal("CONFIRMED", LendingHouse.TextOf(paid, "status"));
        foreach (var typed in (string[])[proof, proof.ToUpperInvariant(), proof.Replace("-", " - ", StringComparison.Ordinal), $"{proof}\u200B."])
            Assert.Equal("DUPLICATE", await house.Admin.CodeAsync(AddRepayment(loan.Key, "BANK", typed)));
        string Reverse(string more = ", enteredWrongly: false") => $$"""mutation { reversePayment(commandId: "{{house.NewCommand()}}", key: "{{LendingHouse.TextOf(paid, "key")}}", reason: "Bounced"{{more}}) { waitsForSecondPerson payment { status } } }""";
        Assert.Equal("""{"waitsForSecondPerson":true,"payment":{"status":"CONFIRMED"}}""", (await house.Admin.DataAsync(Reverse())).GetProperty("reversePayment").GetRawText());
        Assert.True((await house.Admin.DataAsync(Reverse())).GetProperty("reversePayment").GetProperty("waitsForSecondPerson").GetBoolean());
        foreach (var admin in (ApiClient[])[house.SecondAdmin, house.SecondAdmin, house.Admin])
            Assert.Equal("""{"waitsForSecondPerson":false,"payment":{"status":"REVERSED"}}""", (await admin.DataAsync(Reverse())).GetProperty("reversePayment").GetRawText());
        // Money that bounced is proof of nothing; what was typed wrongly may be typed again.
        Assert.Equal("DUPLICATE", await house.Admin.CodeAsync(AddRepayment(loan.Key, "BANK", proof)));
        await house.Admin.DataAsync(Reverse(", enteredWrongly: true"));
        Assert.Equal("CONFIRMED", LendingHouse.TextOf(await house.Admin.DataAsync(AddRepayment(loan.Key, "BANK", proof)), "addRepayment", "status"));
        await house.Admin.DataAsync(Reverse(", enteredWrongly: true"));
        Assert.Equal("DUPLICATE", await house.Admin.CodeAsync(AddRepayment(loan.Key, "BANK", proof)));       // the second entry has it now
    }

    [Fact]
    public async Task Wanting_a_payment_back_counts_only_once_there_is_one()
    {
        var loan = await PaidOutAsync("+254739000007");
        var payment = LendingHouse.TextOf(await house.Agent.DataAsync(RequestCode(loan.Key, "100")), "requestPaymentCode", "key");
        string Reverse() => $$"""mutation { reversePayment(commandId: "{{house.NewCommand()}}", key: "{{payment}}", reason: "Wrong", enteredWrongly: false) { waitsForSecondPerson } }""";
        Assert.Equal("ILLEGAL_STATE", await house.Admin.CodeAsync(Reverse()));
        await house.Agent.DataAsync(Confirm("confirmRepayment", payment, await LendingHouse.CodeAsync(loan.Borrower, payment)));
        Assert.True((await house.SecondAdmin.DataAsync(Reverse())).GetProperty("reversePayment").GetProperty("waitsForSecondPerson").GetBoolean());
    }

    [Fact]
    public async Task Payments_that_wait_are_listed_and_one_that_failed_waits_no_more()
    {
        var loan = await PaidOutAsync("+254739000005");
        var payment = LendingHouse.TextOf((await house.Agent.DataAsync(RequestCode(loan.Key, "700"))).GetProperty("requestPaymentCode"), "key");
        const string waiting = "{ payments(waiting: true, first: 100) { edges { node { key } } } }";
        Assert.Contains(payment, (await house.Admin.DataAsync(waiting)).ToString(), StringComparison.Ordinal);
        await house.Admin.DataAsync($$"""mutation { failPayment(commandId: "{{house.NewCommand()}}", key: "{{payment}}", reason: "Nobody came") { status } }""");
        Assert.DoesNotContain(payment, (await house.Admin.DataAsync(waiting)).ToString(), StringComparison.Ordinal);
        Assert.Empty((await loan.Borrower.DataAsync("{ myCodes { code } }")).GetProperty("myCodes").EnumerateArray());
        Assert.Equal(2, (await loan.Borrower.DataAsync($$"""{ findByLoan(loanKey: "{{loan.Key}}") { edges { node { key } } } }""")).GetProperty("findByLoan").GetProperty("edges").GetArrayLength());
        Assert.Equal(JsonValueKind.Null, (await house.Stranger.DataAsync($$"""{ payment(key: "{{payment}}") { key } }""")).GetProperty("payment").ValueKind);
    }

    [Fact]
    public async Task Payments_are_listed_by_their_days()
    {
        var loan = await PaidOutAsync("+254739000008");
        var payment = (await house.Agent.DataAsync(RequestCode(loan.Key, "300").Replace("{ key }", "{ key facts { on } }", StringComparison.Ordinal))).GetProperty("requestPaymentCode");
        var on = DateOnly.Parse(LendingHouse.TextOf(payment, "facts", "on"), CultureInfo.InvariantCulture);
        Assert.Equal((true, false, false), (await IsInAsync(on, on), await IsInAsync(on.AddDays(-9), on.AddDays(-1)), await IsInAsync(on.AddDays(1), on.AddDays(9))));

        async Task<bool> IsInAsync(DateOnly from, DateOnly until) =>
            (await house.Admin.DataAsync($$"""{ payments(waiting: true, first: 100, fromOn: "{{from:yyyy-MM-dd}}", untilOn: "{{until:yyyy-MM-dd}}") { edges { node { key } } } }""")).ToString().Contains(LendingHouse.TextOf(payment, "key"), StringComparison.Ordinal);
    }

    private async Task<(ApiClient Borrower, string Key)> PaidOutAsync(string phone)
    {
        var (borrower, person) = await house.BorrowerAsync(phone);
        var loan = await house.AppliedAsync(borrower, person);
        await house.PaidOutAsync(borrower, loan);
        return (borrower, loan);
    }

    private string Confirm(string way, string payment, string code) => $$"""mutation { {{way}}(commandId: "{{house.NewCommand()}}", key: "{{payment}}", code: "{{code}}") { status } }""";

    private string RequestCode(string loan, string amount) => $$"""mutation { requestPaymentCode(commandId: "{{house.NewCommand()}}", loanKey: "{{loan}}", amount: { amount: "{{amount}}", currency: "KES" }) { key } }""";

    private string AddRepayment(string loan, string rail, string proof) =>
        $$"""mutation { addRepayment(commandId: "{{house.NewCommand()}}", loanKey: "{{loan}}", amount: { amount: "1000", currency: "KES" }, rail: {{rail}}, proof: "{{proof}}") { key status } }""";
}
