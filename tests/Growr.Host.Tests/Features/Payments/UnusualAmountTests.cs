using System.Text.Json;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals.Lending;
using static Growr.Host.Tests.Features.Loans.LendingHouse;

namespace Growr.Host.Tests.Features.Payments;

/// <summary>The API does not guess where a page asks. The loan owes 20,000, and its instalment is 3,511.</summary>
public sealed class UnusualAmountTests(LendingHouse house)
{
    private const string Shown = "{ key status loan { status repaidAmount { amount } } }";

    [Theory]
    [InlineData("56000", "REPAID")]
    [InlineData("15000", "DISBURSED")]
    public async Task An_unusual_transfer_waits_for_another_admin(string amount, string afterwards)
    {
        var desk = await LoanDesk.OpenAsync(house);

        var entered = await TransferAsync(desk, amount, "ODD 1");

        Assert.Equal("PENDING", TextOf(entered, "status"));
        Assert.Equal("0.00", TextOf(entered, "loan", "repaidAmount", "amount"));
        (await desk.Second.GetAsync("office/inbox")).Says("Repayment: Chebet Koech");
        (await desk.Second.GetAsync(desk.Loan)).Says("This amount is unusual, or may be posted already.");
        var confirmation = $"key: \"{TextOf(entered, "key")}\", proof: \"ODD 1\"";
        Assert.Equal(
            "FORBIDDEN", await desk.Sandbox.Admin.CodeAsync(desk.Sandbox.Command("confirmRepayment", confirmation)));
        var confirmed = await desk.Sandbox.DoAsync("confirmRepayment", confirmation, Shown, desk.Checker);
        Assert.Equal(("CONFIRMED", afterwards), (TextOf(confirmed, "status"), TextOf(confirmed, "loan", "status")));
    }

    [Fact]
    public async Task The_same_amount_on_the_same_day_waits_unless_it_is_meant_or_has_a_used_reference()
    {
        var desk = await LoanDesk.OpenAsync(house);
        Assert.Equal("CONFIRMED", TextOf(await TransferAsync(desk, "5600", "TWIN 1"), "status"));

        Assert.Equal("PENDING", TextOf(await TransferAsync(desk, "5600", "TWIN 2"), "status"));
        Assert.Equal("CONFIRMED", TextOf(await TransferAsync(desk, "5600", "TWIN 3", "isUnusual: true"), "status"));
        Assert.Equal("DUPLICATE", await desk.Sandbox.Admin.CodeAsync(
            desk.Sandbox.Command("addRepayment", Transfer(desk, "56000", "TWIN 1"))));
    }

    [Fact]
    public async Task Only_an_admin_confirms_unusual_cash_unless_it_is_meant()
    {
        var desk = await LoanDesk.OpenAsync(house);
        var agent = desk.Sandbox.Agent;

        var doubted = await CashAsync(desk, "15000");

        foreach (var person in (ApiClient[])[agent, desk.Member])
            Assert.Equal("FORBIDDEN", await person.CodeAsync(desk.Sandbox.Command("confirmRepayment", doubted)));
        (await desk.Admin.GetAsync(desk.Loan)).Says("Code that the borrower says");
        Assert.Equal("CONFIRMED", TextOf(await desk.Sandbox.DoAsync("confirmRepayment", doubted, Shown), "status"));
        var meant = await CashAsync(desk, "5100", "isUnusual: true");
        Assert.Equal(
            "CONFIRMED", TextOf(await desk.Sandbox.DoAsync("confirmRepayment", meant, Shown, agent), "status"));
    }

    [Fact]
    public async Task A_withdrawal_of_more_than_can_be_paid_out_waits_unless_it_is_meant()
    {
        var desk = await LoanDesk.OpenAsync(house);

        Assert.Equal(JsonValueKind.Null, await ProposalAsync("180000", "reference: \"CHQ 1\""));
        Assert.Equal(JsonValueKind.String, await ProposalAsync("2000000", "reference: \"CHQ 2\""));
        Assert.Equal(JsonValueKind.Null, await ProposalAsync("2000000", "reference: \"CHQ 3\", isUnusual: true"));

        async Task<JsonValueKind> ProposalAsync(string amount, string more) => (await desk.Sandbox.DoAsync(
                "withdrawCash", $$"""amount: { amount: "{{amount}}", currency: "KES" }, {{more}}""", "{ proposalId }"))
            .GetProperty("proposalId").ValueKind;
    }

    [Fact]
    public async Task A_reversal_must_say_whether_the_entry_was_a_mistake()
    {
        var desk = await LoanDesk.OpenAsync(house);
        var key = TextOf(await TransferAsync(desk, "5600", "WRONG 1"), "key");
        string[] silent =
        [
            desk.Sandbox.Command("reversePayment", $"key: \"{key}\", reason: \"Wrong loan\"", "{ __typename }"),
            desk.Sandbox.Command("revertFunding",
                $"projectKey: \"{desk.Sandbox.Project}\", fundingKey: \"any\", reason: \"Wrong\"", "{ __typename }"),
        ];

        foreach (var command in silent)
            Assert.Contains("'enteredWrongly'", $"{await desk.Sandbox.Admin.AskAsync(command)}");
        (await desk.Admin.PostAsync(LoanDesk.Payments + key, "reverse", "reason=Wrong loan"))
            .Says("Choose one of the list.");
    }

    private static string Transfer(LoanDesk desk, string amount, string proof) => $$"""
        loanKey: "{{desk.Key}}", amount: { amount: "{{amount}}", currency: "KES" }, rail: BANK, proof: "{{proof}}",
        """;

    private static Task<JsonElement> TransferAsync(LoanDesk desk, string amount, string proof, string more = "") =>
        desk.Sandbox.DoAsync("addRepayment", Transfer(desk, amount, proof) + more, Shown);

    /// <returns>The arguments that confirm it.</returns>
    private static async Task<string> CashAsync(LoanDesk desk, string amount, string more = "")
    {
        var request = $$"""loanKey: "{{desk.Key}}", amount: { amount: "{{amount}}", currency: "KES" } {{more}}""";
        var key = TextOf(await desk.Sandbox.DoAsync("requestPaymentCode", request, by: desk.Sandbox.Agent), "key");
        return $"key: \"{key}\", code: \"{await CodeAsync(desk.Member, key)}\"";
    }
}
