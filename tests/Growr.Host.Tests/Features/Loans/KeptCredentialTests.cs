using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Loans;

/// <summary>Loans of people whose credentials the node keeps, from the issuing on.</summary>
public sealed class KeptCredentialTests(LendingHouse house)
{
    [Fact]
    public async Task A_loan_is_applied_for_with_kept_credentials_and_while_it_is_open_nobody_erases_them()
    {
        var borrower = await house.MemberAsync("BORROWER", "+254733000001");
        var borrowerId = LendingHouse.TextOf(await borrower.DataAsync("{ me { id } }"), "me", "id");
        await house.IssueAsync("kyc", borrowerId, new { given_name = "Kept", family_name = "Demo", birthdate = "1990-04-02", kyc_level = "STANDARD", aml_clear = true, checked_at = "2025-09-01" });
        await house.IssueAsync("community-membership", borrowerId, new { organization_did = "did:web:coop.example.org", role = "MEMBER", member_since = "2021-05-20", standing = "GOOD" });
        Assert.Equal("VC_MISSING", await borrower.CodeAsync(Present(await RequestAsync(borrower))));
        await house.IssueAsync("financial-data", borrowerId, new
        {
            provider_type = "MOBILE_MONEY", period_start = "2025-09-01", period_end = "2025-11-30", currency = "KES", avg_monthly_inflow = "40000.00", avg_monthly_outflow = "8000.00", transactions_count = 214,
        });
        var requestId = await RequestAsync(borrower);
        var presentations = (await borrower.DataAsync(Present(requestId))).GetProperty("createVCPresentation").GetProperty("presentations");
        Assert.Equal(3, presentations.GetArrayLength());
        var applied = await borrower.DataAsync(LendingHouse.Apply, new
        {
            id = house.NewCommand(), application = new { projectKey = house.Project, amount = LendingHouse.Kes("20000"), duration = 6, requestId, presentations },
        });
        Assert.Equal("DRAFT", LendingHouse.TextOf(applied, "applyForLoan", "status"));
        var erase = $$"""mutation { eraseRecord(commandId: "{{house.NewCommand()}}") }""";
        Assert.Equal("ILLEGAL_STATE", await borrower.CodeAsync(erase));
        var key = LendingHouse.TextOf(applied, "applyForLoan", "key");
        await borrower.DataAsync($$"""mutation { cancelLoan(commandId: "{{house.NewCommand()}}", key: "{{key}}", reason: "Not needed") { status } }""");
        await borrower.DataAsync(erase);
        Assert.Equal("NOT_FOUND", await borrower.CodeAsync("{ listVC { id } }"));
    }

    [Fact]
    public async Task No_money_goes_to_who_has_lost_what_a_loan_was_approved_for()
    {
        var borrower = await house.MemberAsync("BORROWER", "+254733000002");
        var kyc = await house.IssueAsync("kyc", LendingHouse.TextOf(await borrower.DataAsync("{ me { id } }"), "me", "id"),
            new { given_name = "Gone", family_name = "Demo", birthdate = "1990-04-02", kyc_level = "STANDARD", aml_clear = true, checked_at = "2025-09-01" });
        var project = await house.ProjectAsync("Checked people", criteria: """{ "version": 1, "credentials": [{ "id": "kyc", "categories": ["kyc"] }], "rule": { "==": [{ "var": "kyc.aml_clear" }, true] } }""");
        var loan = LendingHouse.TextOf(await borrower.DataAsync(LendingHouse.Apply, new { id = house.NewCommand(), application = await house.KeptApplicationAsync(borrower, project) }), "applyForLoan", "key");
        await house.SignedAsync(borrower, loan);
        await house.Admin.DataAsync($$"""mutation { suspendVC(commandId: "{{house.NewCommand()}}", id: "{{kyc}}", reason: UNDER_REVIEW) { state } }""");
        Assert.Equal("VC_SUSPENDED", await house.Admin.CodeAsync(PayOut(loan)));
        await house.Admin.DataAsync($$"""mutation { resumeVC(commandId: "{{house.NewCommand()}}", id: "{{kyc}}", reason: REVIEW_OVER) { state } }""");

        // Money that is on its way stays so, and who asks again gets the same answer.
        var (payOut, other) = (PayOut(loan), PayOut(loan));
        var payment = await house.Admin.DataAsync(payOut);
        await house.Admin.DataAsync($$"""mutation { revokeVC(commandId: "{{house.NewCommand()}}", id: "{{kyc}}", reason: MISUSE) { state } }""");
        Assert.Equal(payment.ToString(), (await house.Admin.DataAsync(payOut)).ToString());
        await house.Admin.DataAsync($$"""mutation { failPayment(commandId: "{{house.NewCommand()}}", key: "{{LendingHouse.TextOf(payment, "addDisbursement", "key")}}", reason: "Nobody came") { status } }""");
        Assert.Equal("VC_REVOKED", await house.Admin.CodeAsync(other));
    }

    [Fact]
    public async Task Another_key_brings_no_money_to_who_has_lost_what_a_loan_was_approved_for()
    {
        var borrower = await house.MemberAsync("BORROWER", "+254733000003");
        var borrowerId = LendingHouse.TextOf(await borrower.DataAsync("{ me { id } }"), "me", "id");
        var kyc = await house.IssueAsync("kyc", borrowerId, new { given_name = "Anew", family_name = "Demo", birthdate = "1990-04-02", kyc_level = "STANDARD", aml_clear = true, checked_at = "2025-09-01" });
        var project = await house.ProjectAsync("Checked people with new keys", criteria: """{ "version": 1, "credentials": [{ "id": "kyc", "categories": ["kyc"] }], "rule": { "==": [{ "var": "kyc.aml_clear" }, true] } }""");
        var loan = LendingHouse.TextOf(await borrower.DataAsync(LendingHouse.Apply, new { id = house.NewCommand(), application = await house.KeptApplicationAsync(borrower, project) }), "applyForLoan", "key");
        await house.SignedAsync(borrower, loan);
        await house.Admin.DataAsync($$"""mutation { suspendVC(commandId: "{{house.NewCommand()}}", id: "{{kyc}}", reason: UNDER_REVIEW) { state } }""");
        await borrower.DataAsync($$"""mutation { rotateHolderKey(commandId: "{{house.NewCommand()}}") { did } }""");
        Assert.Equal("VC_SUSPENDED", await house.Admin.CodeAsync(PayOut(loan)));

        var held = (await house.Admin.DataAsync("query($id: ID!) { listIssued(borrowerId: $id) { edges { node { id } } } }", new { id = borrowerId })).GetProperty("listIssued").GetProperty("edges");
        var anew = LendingHouse.TextOf(Assert.Single(held.EnumerateArray()), "node", "id");
        Assert.NotEqual(kyc, anew);
        await house.Admin.DataAsync($$"""mutation { revokeVC(commandId: "{{house.NewCommand()}}", id: "{{anew}}", reason: MISUSE) { state } }""");
        Assert.Equal("VC_REVOKED", await house.Admin.CodeAsync(PayOut(loan)));
    }

    private string PayOut(string loan) => $$"""mutation { addDisbursement(commandId: "{{house.NewCommand()}}", loanKey: "{{loan}}") { key } }""";

    private static string Present(string request) =>
        $$"""mutation { createVCPresentation(commandId: "show-{{request}}", requestId: "{{request}}") { presentations { credentialId text } } }""";

    private async Task<string> RequestAsync(ApiClient borrower) => LendingHouse.TextOf(
        await borrower.DataAsync($$"""mutation { createPresentationRequest(commandId: "{{house.NewCommand()}}", projectKey: "{{house.Project}}") { id } }"""), "createPresentationRequest", "id");
}
