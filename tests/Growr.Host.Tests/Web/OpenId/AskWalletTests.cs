using System.Net;
using System.Text;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.OpenId;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Credentials;
using Growr.Features.Loans;
using Growr.Features.OpenId;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Web.OpenId;

/// <summary>Presentations of wallets that are not the node's (OpenID4VP), good ones and attacks.</summary>
public sealed class AskWalletTests(ApiNode node)
{
    private const string Ask = "mutation($id: ID!, $key: ID!, $loan: LoanWishInput!) { askWallet(commandId: $id, projectKey: $key, loan: $loan) { requestId link expiresAt } }";
    private const string Result = "query($id: ID!) { walletAnswer(requestId: $id) { isEligible subjectDid verifierDid checks { check isOk code reason } } }";

    [Fact]
    public async Task A_wallets_answer_is_checked_and_the_borrower_finds_the_result()
    {
        using var wallet = new TestWallet(node, 11);
        var (borrower, id, request) = await AskedAsync(wallet, "+254731000001");
        Assert.Equal(JsonValueKind.Null, (await borrower.DataAsync(Result, new { id })).GetProperty("walletAnswer").ValueKind);
        using var answer = await wallet.AnswerAsync(request, wallet.Present(await wallet.GetKycAsync(node, "vp-1"), request));
        Assert.Equal((HttpStatusCode.OK, "{}"), (answer.StatusCode, await answer.Content.ReadAsStringAsync()));
        var result = (await borrower.DataAsync(Result, new { id })).GetProperty("walletAnswer");
        Assert.True(result.GetProperty("isEligible").GetBoolean(), result.ToString());
        Assert.Equal("decentralized_identifier:" + TestWallet.Text(result, "verifierDid"), TestWallet.Text(request, "client_id"));
        Assert.Equal(JsonValueKind.Null, (await node.Admin.AskAsync(Result, new { id })).GetProperty("data").GetProperty("walletAnswer").ValueKind);
    }

    [Fact]
    public async Task The_request_asks_for_what_the_criteria_name_and_is_signed_by_the_verifier()
    {
        using var wallet = new TestWallet(node, 12);
        var (_, _, request) = await AskedAsync(wallet, "+254731000002");
        Assert.Equal(("vp_token", "direct_post"), (TestWallet.Text(request, "response_type"), TestWallet.Text(request, "response_mode")));
        var claims = request.GetProperty("dcql_query").GetProperty("credentials")[0].GetProperty("claims");
        Assert.Equal("""[["aml_clear"],["given_name"],["family_name"],["birthdate"]]""",
            JsonSerializer.Serialize(claims.EnumerateArray().Select(claim => claim.GetProperty("path"))));
        Assert.True(request.GetProperty("growr_identity").GetBoolean());
        Assert.True(request.GetProperty("exp").GetInt64() - request.GetProperty("iat").GetInt64() <= 600);
    }

    [Fact]
    public async Task A_presentation_made_for_another_request_is_refused_and_uses_this_one_up()
    {
        using var wallet = new TestWallet(node, 13);
        var kyc = await wallet.GetKycAsync(node, "vp-3");
        var (_, _, first) = await AskedAsync(wallet, "+254731000003");
        var replayed = wallet.Present(kyc, first);
        using (await wallet.AnswerAsync(first, replayed)) { }
        var (borrower, id, second) = await AskedAsync(wallet, "+254731000004");
        Assert.Contains("400 invalid_request: A presentation was not accepted (KeyBindingNonce)", await TestWallet.ErrorAsync(await wallet.AnswerAsync(second, replayed)), StringComparison.Ordinal);
        Assert.False((await borrower.DataAsync(Result, new { id })).GetProperty("walletAnswer").GetProperty("isEligible").GetBoolean());
        Assert.Contains("400 invalid_request", await TestWallet.ErrorAsync(await wallet.AnswerAsync(second, wallet.Present(kyc, second))), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_same_answer_again_changes_nothing()
    {
        using var wallet = new TestWallet(node, 14);
        var (borrower, id, request) = await AskedAsync(wallet, "+254731000005");
        var presentation = wallet.Present(await wallet.GetKycAsync(node, "vp-5"), request);
        for (var i = 0; i < 2; i++)
        {
            using var answer = await wallet.AnswerAsync(request, presentation);
            Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        }
        Assert.True((await borrower.DataAsync(Result, new { id })).GetProperty("walletAnswer").GetProperty("isEligible").GetBoolean());
    }

    [Theory]
    [InlineData("audience", "KeyBindingAudience", "+254731000011")]
    [InlineData("old", "KeyBindingTime", "+254731000012")]
    [InlineData("holder", "KeyBindingSignature", "+254731000013")]
    [InlineData("cnf", "IssuerSignature", "+254731000014")]
    [InlineData("none", "AlgorithmNotAllowed", "+254731000015")]
    public async Task A_presentation_that_was_tampered_with_is_refused(string attack, string reason, string phone)
    {
        using var wallet = new TestWallet(node, 15);
        using var thief = new TestWallet(node, 16);
        var kyc = await wallet.GetKycAsync(node, $"vp-{attack}");
        var (borrower, id, request) = await AskedAsync(wallet, phone);
        var (audience, nonce) = (TestWallet.Text(request, "client_id"), TestWallet.Text(request, "nonce"));
        var presentation = attack switch
        {
            "audience" => wallet.Present(kyc, audience["decentralized_identifier:".Length..], nonce),
            "old" => wallet.Present(kyc, audience, nonce, at: wallet.Now.AddMinutes(-6)),
            "holder" => wallet.Present(kyc, audience, nonce, thief.Signer),
            "cnf" => thief.Present(Changed(kyc, 1, payload => payload.Replace(wallet.Signer.Key.X, thief.Signer.Key.X, StringComparison.Ordinal)), audience, nonce),
            _ => wallet.Present(Changed(kyc, 0, header => header.Replace("EdDSA", "none", StringComparison.Ordinal)), audience, nonce),
        };
        Assert.Contains($"({reason})", await TestWallet.ErrorAsync(await wallet.AnswerAsync(request, presentation)), StringComparison.Ordinal);
        Assert.False((await borrower.DataAsync(Result, new { id })).GetProperty("walletAnswer").GetProperty("isEligible").GetBoolean());
    }

    [Fact]
    public async Task Who_has_not_read_the_request_cannot_answer_it()
    {
        using var wallet = new TestWallet(node, 17);
        var (_, _, request) = await AskedAsync(wallet, "+254731000006");
        var place = TestWallet.Text(request, "response_uri");
        var token = ("vp_token", """{"kyc":["x"]}""");
        Assert.Equal("400 invalid_request: This state belongs to another request.", await TestWallet.ErrorAsync(await wallet.PostAsync(place, ("state", "guess"), token)));
        Assert.Equal("400 invalid_request: state is missing.", await TestWallet.ErrorAsync(await wallet.PostAsync(place, token)));
        Assert.StartsWith("404 invalid_request", await TestWallet.ErrorAsync(await wallet.PostAsync(place.Replace("/response", "x/response", StringComparison.Ordinal), ("state", "guess"), token)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_body_that_is_no_answer_is_told_so()
    {
        using var wallet = new TestWallet(node, 18);
        var (_, _, request) = await AskedAsync(wallet, "+254731000007");
        var (place, state) = (TestWallet.Text(request, "response_uri"), TestWallet.Text(request, "state"));
        foreach (var token in (string[])["", "[]", "{}", "kyc", """{"kyc":"x"}""", """{"kyc":[]}""", """{"kyc":[{}]}""", """{"a/b":["x"]}""", """{"kyc":["x"],"kyc":["y"]}""", new string('[', 20_000),
            JsonSerializer.Serialize(new { kyc = Enumerable.Repeat("x", 33) })])
            Assert.StartsWith("400 invalid_request", await TestWallet.ErrorAsync(await wallet.PostAsync(place, ("state", state), ("vp_token", token))), StringComparison.Ordinal);
        Assert.StartsWith("400 invalid_request: A form field was sent twice. Send each field once.", await TestWallet.ErrorAsync(await wallet.PostAsync(place, ("state", state), ("state", state))), StringComparison.Ordinal);
        Assert.StartsWith("415 invalid_request", await TestWallet.ErrorAsync(await wallet.SendAsync(HttpMethod.Post, place, new StringContent("{}", Encoding.UTF8, "application/json"))), StringComparison.Ordinal);
        Assert.StartsWith("413 invalid_request", await TestWallet.ErrorAsync(await wallet.PostAsync(place, ("state", new string('s', 300_000)))), StringComparison.Ordinal);
        Assert.StartsWith("405 invalid_request", await TestWallet.ErrorAsync(await wallet.GetAsync(place)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_wallet_that_shows_nothing_ends_the_request()
    {
        using var wallet = new TestWallet(node, 19);
        var (_, _, request) = await AskedAsync(wallet, "+254731000008");
        using (var answer = await wallet.PostAsync(TestWallet.Text(request, "response_uri"), ("state", TestWallet.Text(request, "state")), ("error", "access_denied"))) Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        Assert.StartsWith("404", await TestWallet.ErrorAsync(await wallet.AnswerAsync(request, "x")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_borrowers_ask_and_only_a_few_wallets_at_a_time()
    {
        var (key, loan) = (await ProjectAsync(), Loan);
        Assert.Equal("FORBIDDEN", await node.Admin.CodeAsync(Ask, new { id = "a", key, loan }));
        Assert.Equal("UNAUTHENTICATED", await node.Public.CodeAsync(Ask, new { id = "a", key, loan }));
        var borrower = await node.MemberAsync("BORROWER", "+254731000009");
        for (var i = 0; i < 5; i++) await borrower.DataAsync(Ask, new { id = $"ask-{i}", key, loan });
        Assert.Equal("RATE_LIMITED", await borrower.CodeAsync(Ask, new { id = "ask-5", key, loan }));
        await borrower.DataAsync(Ask, new { id = "ask-0", key, loan });
    }

    [Fact]
    public async Task There_is_no_result_of_an_answer_before_its_identity_is_noted()
    {
        using var wallet = new TestWallet(node, 20);
        var borrower = await node.MemberAsync("BORROWER", "+254731000021");
        var (tenant, by) = (new TenantId(node.Organization), new ActorId((await borrower.DataAsync("{ me { id } }")).GetProperty("me").GetProperty("id").GetString()!));
        using var gone = TestStore.OfFile("/nowhere");
        var desk = new WalletDesk(node.Node, new IdentityNotes(node.Node,
            new Identities(gone, new AccountKeys(node.Node.Keys, node.Node.PersonKeys.Ring))),
            node.Node.Get<LoanLookup>(), "https://localhost");
        var project = (await node.Node.Projects.Find(tenant, new ProjectKey(await ProjectAsync())))!;
        var (amount, today) = (Money.Parse("30000", Currency.Parse("KES")), (await node.Node.Dates.OfAsync(tenant))!.Value);
        var planned = PlannedLoan.Nearest(project.Offer, amount, 6);
        await desk.AskAsync(new WalletOrder(tenant, new CommandId("noted"), by, "noted", project.Key, project.Offer.EligibilityCriteria, "did:key:zSubject", PlannedLoan.FactsOf(planned, amount, 6, today), planned));

        var id = PresentationGateway.IdOf(tenant, "noted");
        Assert.True(Jws.TryParse(await desk.RequestAsync(id), 64 * 1024, out var request));
        var answer = new WalletAnswer(TestWallet.Text(request.Payload, "state"), [new Presentation("kyc", wallet.Present(await wallet.GetKycAsync(node, "vp-noted"), request.Payload))], null);
        await Assert.ThrowsAsync<StorageException>(() => desk.AnswerAsync(id, answer));
        Assert.Null((await node.Node.Presentations.Find(id))!.Result);
    }

    private static object Loan => new { amount = ProjectApiTests.Kes("30000"), duration = 6 };

    private async Task<(ApiClient Borrower, string Id, JsonElement Request)> AskedAsync(TestWallet wallet, string phone)
    {
        var borrower = await node.MemberAsync("BORROWER", phone);
        var asked = (await borrower.DataAsync(Ask, new { id = "ask", key = await ProjectAsync(), loan = Loan })).GetProperty("askWallet");
        return (borrower, TestWallet.Text(asked, "requestId"), await wallet.ReadAsync(TestWallet.Text(asked, "link")));
    }

    private async Task<string> ProjectAsync()
    {
        var key = (await node.Admin.DataAsync(ProjectApiTests.Create, new { id = "vp-project", offer = ProjectApiTests.Offer("By wallet") })).GetProperty("createProject").GetProperty("key").GetString()!;
        await ProjectApiTests.OpenAsync(node, key);
        return key;
    }

    private static string Changed(string credential, int part, Func<string, string> change)
    {
        var pieces = credential.Split('~');
        var jwt = pieces[0].Split('.');
        jwt[part] = Base64UrlText.Encode(Encoding.UTF8.GetBytes(change(Encoding.UTF8.GetString(System.Buffers.Text.Base64Url.DecodeFromChars(jwt[part])))));
        return string.Join('~', [string.Join('.', jwt), .. pieces[1..]]);
    }
}
