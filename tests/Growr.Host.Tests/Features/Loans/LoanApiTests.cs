using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;
using Growr.Host.Demo;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Documents;

namespace Growr.Host.Tests.Features.Loans;

public sealed class LoanApiTests(LendingHouse house)
{
    [Fact]
    public async Task A_loan_is_applied_for_approved_signed_paid_out_delivered_and_repaid()
    {
        var (borrower, person) = await house.BorrowerAsync("+254731000001");
        var loan = await house.AppliedAsync(borrower, person);
        await house.PaidOutAsync(borrower, loan);
        var paidOut = (await borrower.DataAsync($$"""{ loan(key: "{{loan}}") { status startDate schedule { n due principal { amount } } } getSchedule(key: "{{loan}}") { n } }"""));
        Assert.Equal("DISBURSED", LendingHouse.TextOf(paidOut, "loan", "status"));
        Assert.Equal(6, paidOut.GetProperty("getSchedule").GetArrayLength());

        var delivery = (await house.Agent.DataAsync($$"""mutation { requestServiceOtp(commandId: "{{house.NewCommand()}}", key: "{{loan}}", service: "Dairy goat", quantity: 2) { services { key status } } }"""))
            .GetProperty("requestServiceOtp").GetProperty("services")[0].GetProperty("key").GetString()!;
        var delivered = await borrower.DataAsync($$"""mutation { confirmService(commandId: "{{house.NewCommand()}}", key: "{{loan}}", serviceKey: "{{delivery}}", otp: "{{await LendingHouse.CodeAsync(borrower, delivery)}}") { services { status method } } }""");
        Assert.Equal("""{"status":"PROVIDED","method":"BORROWER_CODE"}""", delivered.GetProperty("confirmService").GetProperty("services")[0].GetRawText());

        var payoff = LendingHouse.TextOf(await borrower.DataAsync($$"""{ getPayoff(key: "{{loan}}") { amount { amount } } }"""), "getPayoff", "amount", "amount");
        var payment = LendingHouse.TextOf(await house.Agent.DataAsync(RequestCode(loan, payoff)), "requestPaymentCode", "key");
        var confirmed = (await house.Agent.DataAsync($$"""mutation { confirmRepayment(commandId: "{{house.NewCommand()}}", key: "{{payment}}", code: "{{await LendingHouse.CodeAsync(borrower, payment)}}") { status outstandingAfter { amount } } }""")).GetProperty("confirmRepayment");
        Assert.Equal("""{"status":"CONFIRMED","outstandingAfter":{"amount":"0.00"}}""", confirmed.GetRawText());
        Assert.Equal("REPAID", LendingHouse.TextOf(await borrower.DataAsync($$"""{ loan(key: "{{loan}}") { status } }"""), "loan", "status"));
        Assert.Empty((await borrower.DataAsync("{ myCodes { key } }")).GetProperty("myCodes").EnumerateArray());
        var told = (await borrower.DataAsync($$"""{ getStatement(key: "{{loan}}", first: 100) { edges { node { type } } } }""")).GetProperty("getStatement").GetProperty("edges").EnumerateArray()
            .Select(edge => LendingHouse.TextOf(edge, "node", "type"));
        Assert.Equal(["APPLIED", "APPROVED", "SIGNED", "DISBURSED", "SERVICE_PROVIDED", "REPAYMENT", "REPAID"], told);
        var payments = (await house.Admin.DataAsync($$"""{ findByLoan(loanKey: "{{loan}}") { edges { node { key status facts { direction } } } } }""")).GetProperty("findByLoan").GetProperty("edges");
        Assert.Equal(2, payments.GetArrayLength());
    }

    [Fact]
    public async Task Who_is_not_eligible_hears_every_reason_and_has_no_loan_and_may_apply_again()
    {
        var (borrower, person) = await house.BorrowerAsync("+254731000002", standing: "PROBATION");
        var answer = await borrower.AskAsync(LendingHouse.Apply, new { id = house.NewCommand(), application = await house.ApplicationAsync(borrower, person, house.Project, "60000") });
        Assert.Equal("NOT_ELIGIBLE", ApiClient.CodeOf(answer));
        var reasons = answer.GetProperty("errors")[0].GetProperty("extensions").GetProperty("reasons").EnumerateArray().Select(reason => reason.GetString()!).ToList();
        Assert.Contains(reasons, reason => reason.Contains("membership is not in good standing", StringComparison.Ordinal));
        Assert.Contains(reasons, reason => reason.StartsWith("LIMIT_EXCEEDED", StringComparison.Ordinal));
        Assert.Empty((await borrower.DataAsync("{ loans { edges { node { key } } } }")).GetProperty("loans").GetProperty("edges").EnumerateArray());
        await house.ProjectAsync("Later");      // books are in order: what came before stands in them now
        var declined = (await house.Admin.DataAsync($$"""{ declinedApplications(projectKey: "{{house.Project}}") { edges { node { code amount { amount } reasons } } } }""")).GetProperty("declinedApplications").GetProperty("edges");
        Assert.Contains(declined.EnumerateArray(), edge => LendingHouse.TextOf(edge, "node", "code") == "NOT_ELIGIBLE" && LendingHouse.TextOf(edge, "node", "amount", "amount") == "60000.00");
        Assert.Equal("FORBIDDEN", await borrower.CodeAsync("{ declinedApplications { edges { cursor } } }"));
    }

    [Fact]
    public async Task Weekly_instalments_are_weighed_against_a_weeks_income()
    {
        var (borrower, person) = await house.BorrowerAsync("+254730000029");
        var project = await house.ProjectAsync("By the week", periodUnit: "WEEK");
        var tooMuch = await borrower.AskAsync(LendingHouse.Apply, new { id = "weeks", application = await house.ApplicationAsync(borrower, person, project, "40000") });
        Assert.Equal(["NOT_ELIGIBLE: instalment is above half of the proven income: ask for less"],
            tooMuch.GetProperty("errors")[0].GetProperty("extensions").GetProperty("reasons").EnumerateArray().Select(reason => reason.GetString()));
        await borrower.DataAsync(LendingHouse.Apply, new { id = "less", application = await house.ApplicationAsync(borrower, person, project, "40000", 12) });
    }

    [Fact]
    public async Task An_application_sent_again_is_one_application_and_other_content_under_its_id_is_a_conflict()
    {
        var (borrower, person) = await house.BorrowerAsync("+254731000003");
        var (id, application) = (house.NewCommand(), await house.ApplicationAsync(borrower, person, house.Project));
        var first = LendingHouse.TextOf(await borrower.DataAsync(LendingHouse.Apply, new { id, application }), "applyForLoan", "key");
        Assert.Equal(first, LendingHouse.TextOf(await borrower.DataAsync(LendingHouse.Apply, new { id, application }), "applyForLoan", "key"));
        Assert.Equal("CONFLICT", await borrower.CodeAsync(LendingHouse.Apply, new { id, application = await house.ApplicationAsync(borrower, person, house.Project, "21000") }));
        // What was shown for one application is worth nothing for another.
        Assert.Equal("VC_INVALID", await borrower.CodeAsync(LendingHouse.Apply, new { id = house.NewCommand(), application }));
        var again = await borrower.AskAsync(LendingHouse.Apply, new { id = house.NewCommand(), application = await house.ApplicationAsync(borrower, person, house.Project) });
        Assert.Contains("open application", again.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_was_checked_for_a_small_loan_opens_no_larger_one()
    {
        var (borrower, person) = await house.BorrowerAsync("+254731000041");
        var (id, application) = (house.NewCommand(), JsonSerializer.SerializeToNode(await house.ApplicationAsync(borrower, person, house.Project, "5000"))!.AsObject());
        Task<JsonElement> ApplyAsync() => borrower.AskAsync(LendingHouse.Apply, new { id, application });
        Assert.Equal("DRAFT", LendingHouse.TextOf((await ApplyAsync()).GetProperty("data"), "applyForLoan", "status"));
        application["amount"]!["amount"] = "50000";
        Assert.Equal("OtherLoan", (await ApplyAsync()).GetProperty("errors")[0].GetProperty("extensions").GetProperty("reasons")[0].GetString());
        application["amount"]!["amount"] = "5000";
        Assert.Equal("DRAFT", LendingHouse.TextOf((await ApplyAsync()).GetProperty("data"), "applyForLoan", "status"));
    }

    [Fact]
    public async Task An_application_sent_again_finds_its_loan_though_the_project_lends_no_more()
    {
        var (borrower, person) = await house.BorrowerAsync("+254731000042");
        var project = await house.ProjectAsync("Soon over");
        var command = new { id = house.NewCommand(), application = await house.ApplicationAsync(borrower, person, project) };
        var loan = LendingHouse.TextOf(await borrower.DataAsync(LendingHouse.Apply, command), "applyForLoan", "key");
        await house.Admin.DataAsync($$"""mutation { deactivateProject(commandId: "{{house.NewCommand()}}", key: "{{project}}", reason: "Over") { status } }""");
        Assert.Equal(loan, LendingHouse.TextOf(await borrower.DataAsync(LendingHouse.Apply, command), "applyForLoan", "key"));
        Assert.Equal("PROJECT_CLOSED_FOR_LOANS", await borrower.CodeAsync(LendingHouse.Apply, new { id = house.NewCommand(), command.application }));
    }

    [Fact]
    public async Task The_second_admin_confirms_the_change_he_has_read_and_no_other()
    {
        var (borrower, person) = await house.BorrowerAsync("+254731000043");
        var loan = await house.AppliedAsync(borrower, person);
        await house.PaidOutAsync(borrower, loan);
        string Propose(string rate) => $$"""mutation { rescheduleLoan(commandId: "{{house.NewCommand()}}", key: "{{loan}}", terms: { type: DECLINING, interestRate: "{{rate}}" }, duration: 12, reason: "Flood") { status } }""";
        string Confirm(int proposal) => $$"""mutation { confirmLoanChange(commandId: "{{house.NewCommand()}}", key: "{{loan}}", proposal: {{proposal}}) { terms { interestRate } proposal { number } } }""";
        var read = $$"""{ loan(key: "{{loan}}") { proposal { number reason duration terms { interestRate } } } }""";
        await house.Admin.DataAsync(Propose("12"));
        Assert.Equal("""{"number":1,"reason":"Flood","duration":12,"terms":{"interestRate":"12"}}""", (await house.SecondAdmin.DataAsync(read)).GetProperty("loan").GetProperty("proposal").GetRawText());
        foreach (var other in (ApiClient[])[borrower, house.Agent]) Assert.Equal(JsonValueKind.Null, (await other.DataAsync(read)).GetProperty("loan").GetProperty("proposal").ValueKind);
        await house.Admin.DataAsync($$"""mutation { rejectLoanChange(commandId: "{{house.NewCommand()}}", key: "{{loan}}") { status } }""");
        await house.Admin.DataAsync(Propose("0"));
        Assert.Equal("CONFLICT", await house.SecondAdmin.CodeAsync(Confirm(1)));
        Assert.Equal(JsonValueKind.Null, (await house.SecondAdmin.DataAsync(Confirm(2))).GetProperty("confirmLoanChange").GetProperty("proposal").ValueKind);
    }

    [Fact]
    public async Task What_was_asked_for_one_project_opens_no_other()
    {
        var (borrower, person) = await house.BorrowerAsync("+254731000004");
        var other = await house.ProjectAsync("Beans");
        var application = JsonSerializer.SerializeToNode(await house.ApplicationAsync(borrower, person, house.Project))!;
        application["projectKey"] = other;
        Assert.Equal("VC_INVALID", await borrower.CodeAsync(LendingHouse.Apply, new { id = house.NewCommand(), application }));
    }

    [Fact]
    public async Task A_project_that_approves_by_itself_approves_at_once_and_only_while_it_has_funds()
    {
        var project = await house.ProjectAsync("Automatic", "AUTO", funds: "30000");
        var ((first, one), (second, two)) = (await house.BorrowerAsync("+254731000005"), await house.BorrowerAsync("+254731000006"));
        var approved = await first.DataAsync(LendingHouse.Apply, new { id = house.NewCommand(), application = await house.ApplicationAsync(first, one, project) });
        Assert.Equal("APPROVED", LendingHouse.TextOf(approved, "applyForLoan", "status"));
        Assert.Equal("INSUFFICIENT_FUNDS", await second.CodeAsync(LendingHouse.Apply, new { id = house.NewCommand(), application = await house.ApplicationAsync(second, two, project) }));
    }

    [Fact]
    public async Task A_quote_moves_what_is_not_allowed_to_the_nearest_that_is()
    {
        var (borrower, _) = await house.BorrowerAsync("+254731000007");
        var quote = (await borrower.DataAsync($$"""
            { quoteLoan(projectKey: "{{house.Project}}", amount: { amount: "900000", currency: "KES" }, duration: 2000000000) {
                amount { amount } duration total { amount } instalment { amount } cost { effectiveYearlyRate totalCost { amount } } schedule { n due total { amount } balanceAfter { amount } } } }
            """)).GetProperty("quoteLoan");
        Assert.Equal("50000.00", LendingHouse.TextOf(quote, "amount", "amount"));
        Assert.Equal(12, quote.GetProperty("duration").GetInt32());
        Assert.Equal("0.00", LendingHouse.TextOf(quote.GetProperty("schedule")[11], "balanceAfter", "amount"));
        Assert.Equal("VALIDATION", await borrower.CodeAsync($$"""{ quoteLoan(projectKey: "{{house.Project}}", amount: { amount: "9000", currency: "USD" }, duration: 3) { duration } }"""));
    }

    [Fact]
    public async Task A_loan_is_signed_by_its_borrower_alone_with_the_right_pin_and_the_agreement_that_was_read()
    {
        var (borrower, person) = await house.BorrowerAsync("+254731000008");
        var loan = await house.AppliedAsync(borrower, person);
        await house.Admin.DataAsync($$"""mutation { approveLoan(commandId: "{{house.NewCommand()}}", key: "{{loan}}") { status } }""");
        var hash = LendingHouse.TextOf(await borrower.DataAsync($$"""{ loanAgreement(key: "{{loan}}") { hash } }"""), "loanAgreement", "hash");
        string Sign(string contract, string pin) => $$"""mutation { signLoan(commandId: "{{house.NewCommand()}}", key: "{{loan}}", contractHash: "{{contract}}", pin: "{{pin}}") { status signature { method } } }""";
        Assert.Equal("CONFLICT", await borrower.CodeAsync(Sign(new string('0', 64), ApiClient.Pin)));
        Assert.Equal("PIN_INVALID", await borrower.CodeAsync(Sign(hash, "5937")));
        Assert.Equal("FORBIDDEN", await house.Admin.CodeAsync(Sign(hash, ApiClient.Pin)));
        Assert.Equal("PIN", LendingHouse.TextOf(await borrower.DataAsync(Sign(hash, ApiClient.Pin)), "signLoan", "signature", "method"));
    }

    [Fact]
    public async Task A_wallet_of_the_borrowers_own_signs_the_agreement_and_nobody_elses_does()
    {
        var ((borrower, person), (_, other)) = (await house.BorrowerAsync("+254731000038"), await house.BorrowerAsync("+254731000039"));
        var loan = await house.AppliedAsync(borrower, person);
        await house.Admin.DataAsync($$"""mutation { approveLoan(commandId: "{{house.NewCommand()}}", key: "{{loan}}") { status } }""");
        var read = $$"""{ loanAgreement(key: "{{loan}}") { content hash signatures } loan(key: "{{loan}}") { userDid } }""";
        var agreement = (await borrower.DataAsync(read)).GetProperty("loanAgreement");
        string Sign(Person by) => $$"""
            mutation { signLoan(commandId: "by-wallet", key: "{{loan}}", contractHash: "{{LendingHouse.TextOf(agreement, "hash")}}",
              signature: "{{DetachedJws.Sign(agreement.GetProperty("content").GetBytesFromBase64(), house.Clock.GetUtcNow(), by.Signer)}}") { signature { method } } }
            """;
        Assert.Equal("VALIDATION", await borrower.CodeAsync(Sign(other)));
        for (var i = 0; i < 2; i++) Assert.Equal("KEY", LendingHouse.TextOf(await borrower.DataAsync(Sign(person)), "signLoan", "signature", "method"));
        var signed = await borrower.DataAsync(read);
        var signers = signed.GetProperty("loanAgreement").GetProperty("signatures").EnumerateArray().Select(one => DetachedJws.TryParse(one.GetString()!, out var signature) ? signature.Did : null).ToList();
        // The agreement names the borrower by her key in this project, the wallet has another.
        Assert.Equal([LendingHouse.TextOf(signed, "loan", "userDid"), person.Signer.Did()], signers[1..]);
    }

    [Fact]
    public async Task A_wallets_signature_stands_in_an_agreement_that_was_kept_before_the_loan_was_signed()
    {
        var (borrower, person) = await house.BorrowerAsync("+254731000048");
        var loan = await house.AppliedAsync(borrower, person);
        await house.Admin.DataAsync($$"""mutation { approveLoan(commandId: "{{house.NewCommand()}}", key: "{{loan}}") { status } }""");
        var read = $$"""{ loanAgreement(key: "{{loan}}") { title content hash signatures } }""";
        var agreement = (await borrower.DataAsync(read)).GetProperty("loanAgreement");
        var content = agreement.GetProperty("content").GetBytesFromBase64();
        house.Node.Documents.Keep(new TenantId(house.Organization), new SignableDocument(LendingHouse.TextOf(agreement, "title"), content), () => ["of a try that was cut"]);
        var signature = DetachedJws.Sign(content, house.Clock.GetUtcNow(), person.Signer);
        await borrower.DataAsync($$"""mutation { signLoan(commandId: "{{house.NewCommand()}}", key: "{{loan}}", contractHash: "{{LendingHouse.TextOf(agreement, "hash")}}", signature: "{{signature}}") { status } }""");
        Assert.Equal(["of a try that was cut", signature], (await borrower.DataAsync(read)).GetProperty("loanAgreement").GetProperty("signatures").EnumerateArray().Select(one => one.GetString()));
    }

    [Fact]
    public async Task Books_do_not_tell_which_loans_are_one_persons()
    {
        var (borrower, person) = await house.BorrowerAsync("+254731000040");
        var loan = await house.AppliedAsync(borrower, person);
        await house.SignedAsync(borrower, loan);
        var payment = LendingHouse.TextOf(await house.Admin.DataAsync($$"""mutation { addDisbursement(commandId: "{{house.NewCommand()}}", loanKey: "{{loan}}") { key } }"""), "addDisbursement", "key");
        await borrower.DataAsync($$"""mutation { confirmDisbursement(commandId: "{{house.NewCommand()}}", key: "{{payment}}", code: "{{await LendingHouse.CodeAsync(borrower, payment)}}") { status } }""");

        var (me, books) = (LendingHouse.TextOf(await borrower.DataAsync("{ me { id } }"), "me", "id"), house.Node.BooksOf(new TenantId(house.Organization)));
        await books.CaughtUpAsync();
        var rows = books.Handles.Where(book => !book.Kind.IsPublic).SelectMany(book => book.Read().Rows()).Select(row => row.Value.ToJsonString()).ToList();
        Assert.Contains(rows, row => row.Contains(payment, StringComparison.Ordinal));
        Assert.DoesNotContain(rows, row => row.Contains(me, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_signed_agreement_is_kept_with_the_signatures_of_both_and_anybody_can_verify_it()
    {
        var (borrower, person) = await house.BorrowerAsync("+254731000028");
        var loan = await house.AppliedAsync(borrower, person);
        var ask = $$"""{ loanAgreement(key: "{{loan}}") { content hash signatures } loan(key: "{{loan}}") { userDid verifierDid signature { contractHash } } }""";
        Assert.Empty((await borrower.DataAsync(ask)).GetProperty("loanAgreement").GetProperty("signatures").EnumerateArray());
        await house.SignedAsync(borrower, loan);
        var (data, admins) = (await borrower.DataAsync(ask), await house.Admin.DataAsync(ask));
        var agreement = data.GetProperty("loanAgreement");
        Assert.Equal(agreement.ToString(), admins.GetProperty("loanAgreement").ToString());
        Assert.Equal(agreement.GetProperty("hash").GetString(), LendingHouse.TextOf(data, "loan", "signature", "contractHash"));
        using var folder = new TestFolder();
        var paper = Path.Combine(folder.Path, "agreement.pdf");
        await File.WriteAllBytesAsync(paper, agreement.GetProperty("content").GetBytesFromBase64(), TestContext.Current.CancellationToken);
        Assert.Contains("growr-loan-agreement/9", await File.ReadAllTextAsync(paper, TestContext.Current.CancellationToken), StringComparison.Ordinal);
        var signatures = agreement.GetProperty("signatures").EnumerateArray().Select((one, i) => folder.Write($"{i}.jws", one.GetString()!)).ToArray();
        var verified = await InProcess.RunAsync("document", "verify", paper, "--signature", signatures[0], "--signature", signatures[1],
            "--key", LendingHouse.TextOf(data, "loan", "verifierDid"), "--key", LendingHouse.TextOf(data, "loan", "userDid"), "--json");
        Assert.Equal(agreement.GetProperty("hash").GetString(), verified.Json.GetProperty("sha256").GetString());
    }

    [Fact]
    public async Task A_borrower_sees_own_loans_alone_and_decides_nothing()
    {
        var ((borrower, person), (other, _)) = (await house.BorrowerAsync("+254731000009"), await house.BorrowerAsync("+254731000010"));
        var loan = await house.AppliedAsync(borrower, person);
        Assert.Equal(JsonValueKind.Null, (await other.DataAsync($$"""{ loan(key: "{{loan}}") { key } }""")).GetProperty("loan").ValueKind);
        Assert.DoesNotContain(loan, (await other.DataAsync("{ loans(first: 100) { edges { node { key } } } }")).ToString(), StringComparison.Ordinal);
        Assert.Contains(loan, (await borrower.DataAsync("{ loans { edges { node { key } } } }")).ToString(), StringComparison.Ordinal);
        Assert.Contains(loan, (await house.Admin.DataAsync("{ loans(first: 100, status: DRAFT) { edges { node { key } } } }")).ToString(), StringComparison.Ordinal);
        Assert.Equal("NOT_FOUND", await other.CodeAsync($$"""mutation { cancelLoan(commandId: "x", key: "{{loan}}", reason: "mine") { status } }"""));
        Assert.Equal("FORBIDDEN", await borrower.CodeAsync($$"""mutation { approveLoan(commandId: "x", key: "{{loan}}") { status } }"""));
        Assert.Equal("FORBIDDEN", await house.Agent.CodeAsync($$"""mutation { approveLoan(commandId: "x", key: "{{loan}}") { status } }"""));
        Assert.Equal("CANCELLED", LendingHouse.TextOf(await borrower.DataAsync($$"""mutation { cancelLoan(commandId: "{{house.NewCommand()}}", key: "{{loan}}", reason: "Not needed") { status } }"""), "cancelLoan", "status"));
        Assert.Equal("ILLEGAL_STATE", await house.Admin.CodeAsync($$"""mutation { declineLoan(commandId: "{{house.NewCommand()}}", key: "{{loan}}", reason: "late") { status } }"""));
    }

    private string RequestCode(string loan, string amount) =>
        $$"""mutation { requestPaymentCode(commandId: "{{house.NewCommand()}}", loanKey: "{{loan}}", amount: { amount: "{{amount}}", currency: "KES" }) { key status } }""";
}
