using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Features.Tenancy;
using static Growr.Host.Tests.Web.Portals.Lending.LoanDesk;

namespace Growr.Host.Tests.Web.Portals.Lending;

public sealed class ReentryPageTests(LendingHouse house)
{
    [Fact]
    public async Task The_second_admin_reads_that_a_reversed_payout_is_said_to_be_unpaid()
    {
        var desk = await OpenAsync(house);
        await ReverseAsync(desk, Payments + await ReadAsync(desk, "disbursement", "paymentKey"));

        await desk.Admin.DoAsync(desk.Loan, "payout", "valueDate=2026-01-02", "wasNeverPaid=yes");

        var page = await desk.Second.GetAsync(desk.Loan);
        page.Says("Check that the borrower never got that money");
        page.Omits("Do not send this money.");
    }

    [Fact]
    public async Task The_correction_of_a_payout_speaks_of_money_that_has_left()
    {
        var desk = await OpenAsync(house);
        var payout = Payments + await ReadAsync(desk, "disbursement", "paymentKey");
        (await desk.Admin.GetAsync(payout)).Reads("The money did leave", "Day on which the money came back");

        await desk.Admin.DoAsync(payout, "reverse", "reason=Mistyped", "enteredWrongly=yes");
        (await desk.Second.GetAsync("office/inbox"))
            .Reads("A payment to Chebet Koech is to be reversed", "The money did leave");
        (await desk.Second.GetAsync(desk.Loan)).Omits("did arrive");
        await desk.Second.DoAsync(payout, "reverse", "reason=Mistyped", "enteredWrongly=yes");
        await desk.Admin.DoAsync(desk.Loan, "payout", "valueDate=2026-01-12");

        var page = await desk.Second.GetAsync(desk.Loan);
        page.Says("This entry is wrong too");
        page.Omits("No money has moved");
    }

    [Fact]
    public async Task Cash_of_an_earlier_day_comes_with_a_reminder_of_the_late_fee_in_its_amount()
    {
        var desk = await OpenAsync(house);
        (await desk.Agent.GetAsync(desk.Loan)).Omits("of late fees up to today");

        await desk.Sandbox.MoveAsync(new(2026, 2, 20));

        (await desk.Agent.GetAsync(desk.Loan)).Says("includes KES 100.00 of late fees up to today");
    }

    [Fact]
    public async Task The_inbox_names_the_account_from_which_money_is_missing()
    {
        var desk = await OpenAsync(house);
        await desk.Sandbox.DoAsync("proposeManualEntry", """
            kind: SHORTAGE, account: BANK, amount: { amount: "5", currency: "KES" }, reference: "OB 1",
            valueDate: "2026-01-12"
            """);

        (await desk.Second.GetAsync("office/inbox")).Says("Money stolen or missing: KES 5.00, Bank");
    }

    [Fact]
    public async Task Cash_of_an_erased_borrower_is_confirmed_with_its_receipt()
    {
        var desk = await OpenAsync(house);
        var transfer = Transfer("90000", "MUCH-1", $"{await desk.Sandbox.TodayAsync():O}");
        await desk.Admin.DoAsync(desk.Loan, "transfer", [.. transfer, "aboveOwed=yes", "asked=90000"]);
        var amount = $"amount={await ReadAsync(desk, "creditBalance", "amount")}";
        await desk.Admin.DoAsync(desk.Loan, "refund", amount);
        var code = (await desk.Borrower.GetAsync("my")).Code;
        var receipt = (await desk.Second.DoAsync(desk.Loan, "confirm:", $"code={code}")).LinkTo("receipts/");
        await desk.Sandbox.Admin.EraseEarlyAsync(await desk.Member.IdAsync(), desk.Checker);
        await ReverseAsync(desk, PaymentOf(receipt));

        await desk.Admin.DoAsync(desk.Loan, "refund", amount, "isCash=yes");

        (await desk.Second.GetAsync(desk.Loan)).Says("Number of the cash receipt");
        (await desk.Second.DoAsync(desk.Loan, "confirm:", "proof=RECEIPT 7")).Omits("more than was owed");
    }

    private static async Task<string> ReadAsync(LoanDesk desk, string field, string part) => LendingHouse.TextOf(
        await desk.Sandbox.Admin.DataAsync($$"""{ loan(key: "{{desk.Key}}") { {{field}} { {{part}} } } }"""),
        "loan", field, part);

    private static async Task ReverseAsync(LoanDesk desk, string payment)
    {
        await desk.Admin.DoAsync(payment, "reverse", "reason=Mistyped", "enteredWrongly=yes");
        await desk.Second.DoAsync(payment, "reverse", "reason=Mistyped", "enteredWrongly=yes");
    }
}
