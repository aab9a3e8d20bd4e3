using System.IO.Compression;
using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Features.Loans;
using Growr.Host.Tests.Features.Documents;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using static Growr.Host.Tests.Features.Loans.LendingHouse;
using static Growr.Host.Tests.Features.Tenancy.TenancyCalls;

namespace Growr.Host.Tests.Features.Loans;

/// <summary>What an erasure waits for, and what it reaches.</summary>
public sealed class ErasureReachTests(LendingHouse house) : IClassFixture<LendingHouse>
{
    [Fact]
    public void A_loan_that_is_over_is_unsettled_by_each_kind_of_money_that_either_side_owes()
    {
        var (some, loan) = (Support.Lender.Kes("1000"), DocumentSamples.Loan(6));
        var none = Money.Zero(some.Currency);
        var over = loan with
        {
            Status = LoanStatus.Repaid,
            OutstandingAmount = none,
            CreditBalance = none,
            CashBackDue = none,
            RiskDeposit = none,
        };
        Assert.False(LoanLookup.IsUnsettled(over));
        Assert.All(
            [
                over with { Status = LoanStatus.WrittenOff, OutstandingAmount = some },
                over with { CreditBalance = some }, over with { CashBackDue = some }, over with { RiskDeposit = some },
            ],
            one => Assert.True(LoanLookup.IsUnsettled(one)));
    }

    [Fact]
    public async Task A_debtor_is_not_erased_after_a_write_off_until_the_debt_is_paid()
    {
        var (borrower, loan) = await LoanAsync("+254768300001");
        var id = LendingGateway.IdOf(new TenantId(house.Organization), new LoanKey(loan));
        var later = house.Clock.Today.AddYears(2);
        foreach (var command in (ILoanCommand[])
        [
            new LoanCommands.EndDay(id, new(house.NewCommand()), ActorId.System, later),
            new LoanCommands.ProposeWriteOff(id, new(house.NewCommand()), new("one"), later, "Gone."),
            new LoanCommands.ConfirmProposal(id, new(house.NewCommand()), new("two"), later),
        ])
            Assert.Null((await house.Node.Lending.Send(command) as Replies.Refused)?.Refusal);
        Assert.Contains("Money is still owed", $"{await borrower.AskAsync(EraseMe())}", StringComparison.Ordinal);
        Assert.Equal("ILLEGAL_STATE", await house.Admin.CodeAsync(await EraseAsync(borrower)));

        await house.PaidOffAsync(loan, later);
        await house.Admin.EraseEarlyAsync(await borrower.IdAsync(), house.SecondAdmin);
    }

    [Fact]
    public async Task A_borrower_who_is_owed_money_is_not_erased_and_neither_is_the_record()
    {
        var (borrower, loan) = await LoanAsync("+254768300002");
        await house.Admin.DataAsync(Change("addRepayment", $$"""
            loanKey: "{{loan}}", rail: BANK, amount: { amount: "30000", currency: "KES" }, proof: "{{loan}}",
            isUnusual: true
            """));
        Assert.Contains("still owes you", $"{await borrower.AskAsync(EraseRecord())}", StringComparison.Ordinal);
        Assert.Contains("Money is still owed", $"{await borrower.AskAsync(EraseMe())}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_typed_reason_is_read_until_the_erasure_and_is_in_no_event_book_or_later_export()
    {
        const string reason = "Nafula Wekesa has no shed, call 0768300003";
        var (borrower, person) = await house.BorrowerAsync("+254768300003");
        var loan = await house.AppliedAsync(borrower, person);
        var decline = Change("declineLoan", $"key: \"{loan}\", reason: \"{reason}\"");
        await house.Admin.DataAsync(decline);
        await house.Admin.DataAsync(decline);
        Assert.Contains(reason, await StatementAsync(loan), StringComparison.Ordinal);
        Assert.Equal(["texts.jsonl"], await ExportedWithAsync(house.Admin, "Nafula Wekesa"));

        await borrower.DataAsync(EraseMe());
        Assert.DoesNotContain("Nafula", await StatementAsync(loan), StringComparison.Ordinal);
        Assert.Empty(await ExportedWithAsync(house.Admin, "Nafula Wekesa"));
    }

    [Fact]
    public async Task A_new_record_does_not_open_what_the_erased_one_has_sealed_and_the_loan_can_still_be_read()
    {
        var (borrower, person) = await house.BorrowerAsync("+254768300004");
        var loan = await house.AppliedAsync(borrower, person);
        await borrower.DataAsync(Change("cancelLoan", $"key: \"{loan}\", reason: \"Moving to Kitale\""));
        await borrower.DataAsync(EraseRecord());
        await borrower.DataAsync($$"""mutation { createWallet(commandId: "{{house.NewCommand()}}") { __typename } }""");
        Assert.DoesNotContain("Kitale", await StatementAsync(loan), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_second_admin_reads_the_reasons_of_a_running_loan_which_no_event_shows()
    {
        var (_, loan) = await LoanAsync("+254768300005");
        var paid = TextOf(await house.Admin.DataAsync(Change("addRepayment", $$"""
            loanKey: "{{loan}}", rail: BANK, amount: { amount: "300", currency: "KES" }, proof: "{{loan}}"
            """, "key")), "addRepayment", "key");
        foreach (var admin in (ApiClient[])[house.Admin, house.SecondAdmin])
            await admin.DataAsync(
                Change("reversePayment", $"key: \"{paid}\", reason: \"Barasa's cheque\", enteredWrongly: false"));
        var proposed = await house.Admin.DataAsync(Change("rescheduleLoan", $$"""
            key: "{{loan}}", terms: { type: DECLINING, interestRate: "18" }, duration: 6, reason: "Barasa is ill"
            """, "proposal { reason }"));
        Assert.Equal("Barasa is ill", TextOf(proposed, "rescheduleLoan", "proposal", "reason"));
        (await PageClient.Of(house.SecondAdmin).GetAsync($"office/loans/{loan}")).Says("Barasa is ill");
        Assert.Equal(["texts.jsonl"], await ExportedWithAsync(house.Admin, "Barasa"));
    }

    [Fact]
    public async Task The_old_number_of_an_imported_loan_goes_with_its_borrower()
    {
        var (_, admin) = await house.OrganizationAsync("Importing");
        var project = await house.ProjectAsync("Old loans", by: admin);
        await ImportAsync("members?dryRun=false", "name,phone,member no\nAtieno Auma,0768300006,M7771");
        var today = $"{house.Clock.Today:O}";
        await ImportAsync($"loans?projectKey={project}&on={today}&dryRun=false",
            "member no,loan no,loan amount,instalments,paid out on,principal owed,next due date\n"
            + $"M7771,M7771-Auma,20000,12,{house.Clock.Today.AddMonths(-5):O},5000,{house.Clock.Today.AddDays(3):O}");
        const string search =
            """{ loans(search: "M7771-Auma") { edges { node { key reference borrower { id } } } } }""";
        var loan = Assert.Single((await admin.DataAsync(search)).GetProperty("loans").Nodes());
        var (key, read) = (TextOf(loan, "key"), $$"""{ loan(key: "{{TextOf(loan, "key")}}") { reference } }""");
        Assert.Equal("M7771-Auma", TextOf(loan, "reference"));

        var payoff = await admin.DataAsync($$"""{ getPayoff(key: "{{key}}") { amount { amount } } }""");
        await admin.DataAsync(Change("addRepayment", $$"""
            loanKey: "{{key}}", rail: BANK, proof: "LAST",
            amount: { amount: "{{TextOf(payoff, "getPayoff", "amount", "amount")}}", currency: "KES" }
            """));
        await admin.EraseEarlyAsync(TextOf(loan, "borrower", "id"),
            await house.ColleagueAsync(admin, "eraser@importing.example"));
        Assert.Null(TextOf(await admin.DataAsync(read), "loan", "reference"));
        Assert.Empty((await admin.DataAsync(search)).GetProperty("loans").Nodes());
        Assert.Empty(await ExportedWithAsync(admin, "M7771-Auma"));

        async Task ImportAsync(string place, string list)
        {
            using var answer = await admin.SendAsync(
                new ByteArrayContent(Encoding.UTF8.GetBytes(list)), to: new Uri(admin.Endpoint, $"/imports/{place}"));
            Assert.True(answer.IsSuccessStatusCode, await answer.Content.ReadAsStringAsync());
        }
    }

    private async Task<string> StatementAsync(string loan) =>
        $"{await house.Admin.DataAsync($$"""{ getStatement(key: "{{loan}}") { edges { node { data } } } }""")}";

    /// <summary>The files of an organization's export, with all its events and books, that contain a text.</summary>
    internal static async Task<List<string>> ExportedWithAsync(ApiClient admin, string text)
    {
        using var answer = await admin.ExportAsync();
        await using var zip = new ZipArchive(await answer.EnsureSuccessStatusCode().Content.ReadAsStreamAsync());
        var found = new List<string>();
        foreach (var file in zip.Entries)
        {
            using var reader = new StreamReader(await file.OpenAsync());
            if ((await reader.ReadToEndAsync()).Contains(text, StringComparison.Ordinal))
                found.Add(file.FullName);
        }
        return found;
    }

    private async Task<(ApiClient Borrower, string Loan)> LoanAsync(string phone)
    {
        var (borrower, person) = await house.BorrowerAsync(phone);
        var application = await house.ApplicationAsync(borrower, person, await house.ProjectAsync($"Of {phone[^4..]}"));
        var loan = TextOf(
            await borrower.DataAsync(Apply, new { id = house.NewCommand(), application }), "applyForLoan", "key");
        await house.PaidOutAsync(borrower, loan);
        return (borrower, loan);
    }

    private static string EraseMe() => Change("eraseUser", $"secret: \"{ApiClient.Pin}\"");

    private static async Task<string> EraseAsync(ApiClient borrower) =>
        Change("eraseUser", $"userId: \"{await borrower.IdAsync()}\"");

    private string EraseRecord() => $$"""mutation { eraseRecord(commandId: "{{house.NewCommand()}}") }""";
}
