using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Projects;
using Growr.Host.Demo;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.OpenId;

namespace Growr.Host.Tests.Features.Loans;

/// <summary>Applications with what a wallet that is not the node's has answered (OpenID4VP).</summary>
public sealed class AnsweredApplicationTests(LendingHouse house)
{
    private const string Ask = "mutation($id: ID!, $key: ID!, $loan: LoanWishInput!) { askWallet(commandId: $id, projectKey: $key, loan: $loan) { requestId link } }";
    private const string Result = "query($id: ID!) { walletAnswer(requestId: $id) { isEligible subjectDid } }";

    [Fact]
    public async Task A_loan_is_applied_for_with_what_ones_own_wallet_answered_and_is_the_same_persons()
    {
        var (borrower, person) = await house.BorrowerAsync("+254734000001");
        var request = await AnsweredAsync(borrower, person);
        var result = (await borrower.DataAsync(Result, new { id = request })).GetProperty("walletAnswer");
        Assert.True(result.GetProperty("isEligible").GetBoolean());
        var application = Application(request);
        var (command, again) = (house.NewCommand(), house.NewCommand());
        var loan = (await borrower.DataAsync(LendingHouse.Apply, new { id = command, application })).GetProperty("applyForLoan");
        Assert.Equal(("DRAFT", LendingHouse.TextOf(result, "subjectDid")), (LendingHouse.TextOf(loan, "status"), LendingHouse.TextOf(loan, "userDid")));

        // The same command gets the same loan; another one none, as an answer is good for one application.
        var repeated = (await borrower.DataAsync(LendingHouse.Apply, new { id = command, application })).GetProperty("applyForLoan");
        Assert.Equal(LendingHouse.TextOf(loan, "key"), LendingHouse.TextOf(repeated, "key"));
        Assert.Equal(("VC_INVALID", "RequestUsed"), await RefusedAsync(borrower, again, application));

        // Neither way of showing credentials makes her another person.
        var shown = await house.ApplicationAsync(borrower, person, house.Project);
        Assert.Equal("NOT_ELIGIBLE", await borrower.CodeAsync(LendingHouse.Apply, new { id = house.NewCommand(), application = shown }));
        Assert.Equal("NOT_ELIGIBLE", await borrower.CodeAsync(LendingHouse.Apply, new { id = house.NewCommand(), application = Application(await AnsweredAsync(borrower, person)) }));
        Assert.Equal(LendingHouse.TextOf(loan, "key"), Assert.Single((await borrower.DataAsync("{ loans { edges { node { key } } } }")).GetProperty("loans").GetProperty("edges").EnumerateArray()).GetProperty("node").GetProperty("key").GetString());
    }

    [Fact]
    public async Task Who_has_a_loan_by_credentials_shown_here_gets_no_second_one_by_a_wallet()
    {
        var (borrower, person) = await house.BorrowerAsync("+254734000002");
        await house.AppliedAsync(borrower, person);
        Assert.Equal("NOT_ELIGIBLE", await borrower.CodeAsync(LendingHouse.Apply, new { id = house.NewCommand(), application = Application(await AnsweredAsync(borrower, person)) }));
    }

    [Fact, Slow]
    public async Task An_answer_from_before_another_loan_does_not_get_past_the_check_of_the_income()
    {
        await using var own = new LendingHouse();
        var (borrower, person) = await own.BorrowerAsync("+254734000014");
        var project = await new Lender(own.Gate, new(own.Organization)).ProjectAsync("Two", criteria: Cast.Criteria);
        var early = await AnsweredFormAsync();
        own.Clock.Advance(TimeSpan.FromSeconds(1));
        var application = await own.ApplicationAsync(borrower, person, own.Project, "45000", 3);
        var first = await borrower.DataAsync(LendingHouse.Apply, new { id = "first", application });
        await own.PaidOutAsync(borrower, LendingHouse.TextOf(first, "applyForLoan", "key"));

        Assert.Contains("has signed another loan", (await RefusedAsync(borrower, "early", early)).Reason);
        Assert.Contains("above half", (await RefusedAsync(borrower, "late", await AnsweredFormAsync())).Reason);

        async Task<object> AnsweredFormAsync() => new
        {
            projectKey = project.Value,
            amount = LendingHouse.Kes("20000"),
            duration = 6,
            requestId = await new AnsweredApplicationTests(own).AnsweredAsync(borrower, person, project: project.Value),
        };
    }

    [Fact]
    public async Task An_answer_counts_for_its_borrower_and_its_loan_alone()
    {
        var (borrower, person) = await house.BorrowerAsync("+254734000003");
        var (thief, _) = await house.BorrowerAsync("+254734000004");
        var request = await AnsweredAsync(borrower, person);
        await thief.DataAsync("{ creditRecord { did } }");
        Assert.Equal("VC_INVALID", (await RefusedAsync(thief, house.NewCommand(), Application(request))).Code);
        Assert.Equal(("VC_INVALID", "OtherLoan"), await RefusedAsync(borrower, house.NewCommand(), Application(request, "30000")));
        var open = (await borrower.DataAsync(Ask, new { id = house.NewCommand(), key = house.Project, loan = Loan })).GetProperty("askWallet");
        Assert.Equal(("VC_INVALID", "RequestNotAnswered"), await RefusedAsync(borrower, house.NewCommand(), Application(LendingHouse.TextOf(open, "requestId"))));
        var shown = (await borrower.DataAsync($$"""mutation { createPresentationRequest(commandId: "{{house.NewCommand()}}", projectKey: "{{house.Project}}") { id } }""")).GetProperty("createPresentationRequest");
        await borrower.AskAsync(LendingHouse.Apply, new { id = house.NewCommand(), application = new { projectKey = house.Project, amount = LendingHouse.Kes("20000"), duration = 6, requestId = LendingHouse.TextOf(shown, "id"), presentations = new[] { new { credentialId = "kyc", text = "x" } } } });
        Assert.Equal(("VC_INVALID", "RequestNotAnswered"), await RefusedAsync(borrower, house.NewCommand(), Application(LendingHouse.TextOf(shown, "id"))));
        Assert.Equal(("VC_INVALID", "RequestUnknown"), await RefusedAsync(borrower, house.NewCommand(), Application("nothing")));
    }

    [Fact]
    public async Task A_wallet_that_does_not_meet_the_criteria_leads_to_a_refusal_with_the_reasons()
    {
        var (borrower, person) = await house.BorrowerAsync("+254734000005", standing: "SUSPENDED");
        var (code, reason) = await RefusedAsync(borrower, house.NewCommand(), Application(await AnsweredAsync(borrower, person)));
        Assert.Equal("NOT_ELIGIBLE", code);
        Assert.NotEmpty(reason);
    }

    [Fact]
    public async Task Another_borrowers_request_is_answered_by_nobody_else()
    {
        var (borrower, person) = await house.BorrowerAsync("+254734000006");
        var (thief, _) = await house.BorrowerAsync("+254734000007");
        var application = await house.ApplicationAsync(borrower, person, house.Project);
        Assert.Equal(("VC_INVALID", "RequestUnknown"), await RefusedAsync(thief, house.NewCommand(), application));
        var request = JsonSerializer.SerializeToElement(application).GetProperty("requestId").GetString()!;
        Assert.Equal("NOT_FOUND", await thief.CodeAsync("mutation($id: ID!, $request: ID!) { createVCPresentation(commandId: $id, requestId: $request) { requestId } }", new { id = house.NewCommand(), request }));
        var answered = await AnsweredAsync(borrower, person);
        Assert.Equal(JsonValueKind.Null, (await thief.DataAsync(Result, new { id = answered })).GetProperty("walletAnswer").ValueKind);
        Assert.Equal("DRAFT", LendingHouse.TextOf(await borrower.DataAsync(LendingHouse.Apply, new { id = house.NewCommand(), application }), "applyForLoan", "status"));
    }

    [Fact]
    public async Task A_wallet_is_one_borrowers_and_a_borrower_has_one()
    {
        var (borrower, person) = await house.BorrowerAsync("+254734000008");
        var (friend, other) = await house.BorrowerAsync("+254734000009");
        await house.AppliedAsync(borrower, person);
        // Whoever borrows already does not borrow once more through a friend, in neither way.
        var (code, reason) = await RefusedAsync(friend, house.NewCommand(), await house.ApplicationAsync(friend, person, house.Project));
        Assert.Equal(("HOLDER_MISMATCH", "HOLDER_MISMATCH: HolderOfAnother"), (code, reason));
        await AnsweredAsync(friend, person, HttpStatusCode.BadRequest);
        Assert.Equal("DRAFT", LendingHouse.TextOf(await friend.DataAsync(LendingHouse.Apply, new { id = house.NewCommand(), application = await house.ApplicationAsync(friend, other, house.Project) }), "applyForLoan", "status"));
        Assert.Equal("HOLDER_MISMATCH: AnotherHolder", (await RefusedAsync(friend, house.NewCommand(), await house.ApplicationAsync(friend, person, house.Project))).Reason);
    }

    [Fact]
    public async Task Somebody_whose_wallet_shows_the_name_of_another_borrower_waits_for_an_admin()
    {
        var project = await house.ProjectAsync("Names by wallet", "AUTO");
        Assert.Equal("APPROVED", await StatusAsync("+254734000012"));
        Assert.Equal("DRAFT", await StatusAsync("+254734000013"));

        async Task<string> StatusAsync(string phone)
        {
            var (borrower, person) = await house.BorrowerAsync(phone, provenName: "Twice By Wallet");
            var requestId = await AnsweredAsync(borrower, person, project: project);
            var application = new { projectKey = project, amount = LendingHouse.Kes("20000"), duration = 6, requestId };
            var loan = await borrower.DataAsync(LendingHouse.Apply, new { id = house.NewCommand(), application });
            return LendingHouse.TextOf(loan, "applyForLoan", "status");
        }
    }

    [Fact]
    public async Task Who_asks_for_a_borrower_says_for_whom()
    {
        const string ask = "mutation($id: ID!, $key: ID!, $borrower: ID) { createPresentationRequest(commandId: $id, projectKey: $key, borrowerId: $borrower) { id } }";
        var (borrower, _) = await house.BorrowerAsync("+254734000010");
        var (_, id) = (house.Project, LendingHouse.TextOf(await borrower.DataAsync("{ me { id } }"), "me", "id"));
        Assert.Equal("VALIDATION", await house.Admin.CodeAsync(ask, new { id = house.NewCommand(), key = house.Project }));
        Assert.Equal("NOT_FOUND", await house.Admin.CodeAsync(ask, new { id = house.NewCommand(), key = house.Project, borrower = "nobody" }));
        await house.Admin.DataAsync(ask, new { id = house.NewCommand(), key = house.Project, borrower = id });
        var (other, _) = await house.BorrowerAsync("+254734000011");
        Assert.Equal("FORBIDDEN", await other.CodeAsync(ask, new { id = house.NewCommand(), key = house.Project, borrower = id }));
    }

    private static object Loan => new { amount = LendingHouse.Kes("20000"), duration = 6 };

    private object Application(string requestId, string amount = "20000") => new { projectKey = house.Project, amount = LendingHouse.Kes(amount), duration = 6, requestId };

    private static async Task<(string Code, string Reason)> RefusedAsync(ApiClient client, string id, object application)
    {
        var extensions = (await client.AskAsync(LendingHouse.Apply, new { id, application })).GetProperty("errors")[0].GetProperty("extensions");
        return (LendingHouse.TextOf(extensions, "code"), extensions.TryGetProperty("reasons", out var reasons) ? reasons[0].GetString()! : "");
    }

    /// <summary>A request that the person's wallet has answered.</summary>
    private async Task<string> AnsweredAsync(ApiClient borrower, Person person, HttpStatusCode expected = HttpStatusCode.OK, string? project = null, string? criteriaJson = null)
    {
        using var wallet = new TestWallet(house.Public.Endpoint, house.Clock, person.Signer);
        var asked = (await borrower.DataAsync(Ask, new { id = house.NewCommand(), key = project ?? house.Project, loan = Loan })).GetProperty("askWallet");
        var request = await wallet.ReadAsync(LendingHouse.TextOf(asked, "link"));
        Assert.True(EligibilityCriteria.TryParse(criteriaJson ?? Cast.Criteria, out var criteria, out _));
        WalletChoice.TryChoose(criteria, person.Wallet, house.Clock.GetUtcNow(), out var chosen, out _);
        var terms = new PresentationTerms(LendingHouse.TextOf(request, "client_id"), LendingHouse.TextOf(request, "nonce"), house.Clock.GetUtcNow());
        var token = new JsonObject(WalletChoice.Present(chosen, terms, person.Signer).Select(one => KeyValuePair.Create(one.CredentialId, (JsonNode?)new JsonArray(one.Text))));
        using var answer = await wallet.PostAsync(LendingHouse.TextOf(request, "response_uri"), ("state", LendingHouse.TextOf(request, "state")), ("vp_token", token.ToJsonString()));
        Assert.Equal(expected, answer.StatusCode);
        return LendingHouse.TextOf(asked, "requestId");
    }
}
