using Growr.Host.Tests.Features.Loans;
using static Growr.Host.Tests.Web.Portals.Lending.LoanDesk;

namespace Growr.Host.Tests.Web.Portals.Lending;

/// <summary>What the page makes of a statement, for the loan of <see cref="LoanDesk"/>.</summary>
public sealed class StatementPageTests(LendingHouse house)
{
    private const string Page = "office/money/statement";

    [Theory]
    [InlineData("2,240.00")]
    [InlineData("50,000.00")]
    public async Task A_line_that_is_posted_already_or_is_more_than_is_owed_waits_for_a_second_person(string amount)
    {
        var desk = await OpenAsync(house);
        await desk.Admin.DoAsync(desk.Loan, "transfer", Transfer("2240", "FT27022FA1"));
        var line = $"2026-01-12,{amount.Replace(",", "")},FT27022FAI";

        var settled = await SettleAsync(desk, await UploadAsync(desk, line), 1);

        (await desk.Admin.GetAsync(desk.Loan)).Says("Paid KES 2,240.00 of");
        (await desk.Second.GetAsync("office/inbox")).Reads("Repayment: Chebet Koech", $"KES {amount}");
        settled.Reads("This amount is unusual, or may be posted already.", $"KES {amount} now waits");
        settled.Omits("entry is settled");
        var again = await UploadAsync(desk, line);
        again.Reads("Needs review", "The payment waits for approval", "Chebet Koech", $"KES {amount}");
        again.Omits("Settle these");
    }

    [Theory]
    [InlineData("")]
    [InlineData(", account: BANK")]
    public async Task A_cheque_that_is_entered_again_after_nine_days_matches_all_three_lines(string account)
    {
        var desk = await OpenAsync(house);
        await desk.Sandbox.MoveAsync(new(2026, 1, 25));
        var cheque = await PayAsync(desk, Transfer("1220", "000977", "2026-01-14"));
        await BounceAsync(desk, cheque, "2026-01-16");
        await PayAsync(desk, [.. Transfer("1220", "000977", "2026-01-23"), "reusesReference=yes"]);
        const string file =
            @"Date,Amount,Reference\n2026-01-14,1220.00,000977\n2026-01-16,-1220.00,000977\n2026-01-23,1220.00,000977";

        var found = (await desk.Sandbox.Admin.DataAsync(
            $$"""{ reconcile(statement: "{{file}}"{{account}}) { entries { outcome daysApart } missing { key } } }"""))
            .GetProperty("reconcile");

        Assert.Equal(Enumerable.Repeat("MATCHED 0", 3), found.GetProperty("entries").EnumerateArray()
            .Select(entry => $"{entry.GetProperty("outcome")} {entry.GetProperty("daysApart")}"));
        Assert.Empty(found.GetProperty("missing").EnumerateArray());
    }

    [Fact]
    public async Task A_bounced_cheque_is_called_so_until_its_payment_is_reversed()
    {
        var desk = await OpenAsync(house);
        await desk.Sandbox.MoveAsync(new(2026, 1, 20));
        var cheque = await PayAsync(desk, Transfer("1220", "000978", "2026-01-14"));
        string[] lines = ["2026-01-14,1220.00,000978", "2026-01-16,-1220.00,000978"];

        var found = await UploadAsync(desk, lines);

        found.Reads("16 Jan 2026: This money went back, but still counts in our accounts", "Chebet Koech");
        Assert.Equal(cheque, found.LinkTo(Payments));
        await BounceAsync(desk, cheque, "2026-01-16");
        (await UploadAsync(desk, lines)).Reads("In our accounts 2", "Needs review 0");
    }

    [Fact]
    public async Task A_deposit_that_has_its_own_line_explains_no_other()
    {
        var desk = await OpenAsync(house);
        await desk.CollectAsync("200");
        await desk.Sandbox.DoAsync("depositCash", """amount: { amount: "200", currency: "KES" }, reference: "SLIP7" """,
            "{ __typename }", desk.Sandbox.Agent);

        var found = await UploadAsync(desk, "2026-01-12,200.00,SLIP7", "2026-01-12,200.00,FT27031");

        found.Omits("Probably cash");
        Assert.Equal("2", found.Form("settle")["entries"]);
    }

    [Fact]
    public async Task Credits_without_a_reference_are_settled_once_or_entered_by_hand()
    {
        var desk = await OpenAsync(house);
        await desk.Sandbox.MoveAsync(new(2026, 1, 20));
        string[] lines = ["2026-01-14,300.00,", "2026-01-14,300.00,", "2026-01-15,450.00,"];

        (await SettleAsync(desk, await UploadAsync(desk, lines), 2)).Says("1 entry is settled.");
        await PayAsync(desk, Transfer("450", "None given", "2026-01-15"));

        var again = await UploadAsync(desk, lines);
        again.Reads("In our accounts 2", "To settle 1", "Needs review 0");
        Assert.Equal("1", again.Form("settle")["entries"]);
        (await desk.Admin.GetAsync(desk.Loan)).Says("Paid KES 750.00 of");
    }

    [Fact]
    public async Task Rows_to_review_name_their_borrowers_and_lead_to_their_entries()
    {
        var desk = await OpenAsync(house);
        var mistyped = await PayAsync(desk, Transfer("700", "FT27041"));
        var missing = await PayAsync(desk, Transfer("800", "FT27042"));
        await desk.Admin.DoAsync("office/money/withdrawal", "withdraw",
            "amount=900", "reference=CHQ43", "valueDate=2026-01-12");

        var found = await UploadAsync(desk, "2026-01-12,70.00,FT27041");

        found.Reads("Another amount than in our accounts Chebet Koech · FT27041");
        found.Reads("but not in the statement Chebet Koech · FT27042");
        Assert.Equal((mistyped, missing), (found.LinkTo(mistyped), found.LinkTo(missing)));
        (await desk.Admin.GetAsync(found.LinkTo("office/money/book/"))).Says("CHQ43");
        (await desk.Admin.GetAsync(found.LinkTo($"office/projects/{desk.Sandbox.Project}/capital/"))).Says("Money in");
    }

    private static Task<PageClient.Shown> UploadAsync(LoanDesk desk, params string[] lines) =>
        desk.Admin.UploadAsync(Page, "upload", $"Date,Amount,Reference\n{string.Join('\n', lines)}\n");

    private static Task<PageClient.Shown> SettleAsync(LoanDesk desk, PageClient.Shown found, int line) =>
        desk.Admin.PostAsync(Page, found.Form("settle", $"who{line}=Chebet Koech", "rail=Bank"));

    /// <returns>The page of the payment.</returns>
    private static async Task<string> PayAsync(LoanDesk desk, string[] transfer) =>
        PaymentOf((await desk.Admin.DoAsync(desk.Loan, "transfer", transfer)).LinkTo("receipts/"));

    private static async Task BounceAsync(LoanDesk desk, string payment, string on)
    {
        foreach (var admin in (PageClient[])[desk.Admin, desk.Second])
            await admin.DoAsync(payment, "reverse", "reason=Bounced", "enteredWrongly=no", $"valueDate={on}");
    }
}
