using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Record;
using Growr.Features.OpenId;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Outbound;

namespace Growr.Host.Tests.Web.OpenId;

/// <summary>A borrower whose record one node keeps, with an issuer and verifier of another.</summary>
public sealed class AbroadTests(TwoNodes nodes) : IClassFixture<TwoNodes>
{
    private const string Offer = "mutation($id: ID!, $credential: NewCredentialInput!) { offerCredential(commandId: $id, credential: $credential) { link transactionCode } }";
    private const string Get = "mutation($id: ID!, $offer: String!, $code: String) { getVC(commandId: $id, offer: $offer, transactionCode: $code) { id category issuer } }";
    private const string Ask = "mutation($id: ID!, $key: ID!, $loan: LoanWishInput!) { askWallet(commandId: $id, projectKey: $key, loan: $loan) { requestId link } }";
    private const string Show = "mutation($id: ID!, $request: String!, $digest: String) { createVCPresentation(commandId: $id, request: $request, digest: $digest) { presentations { credentialId } redirectUri } }";

    [Fact]
    public async Task An_offer_is_taken_up_once_and_a_repeat_gets_what_came_of_it()
    {
        var borrower = await nodes.Lender.MemberAsync("BORROWER", "+254750000001");
        var (link, code) = await OfferAsync(await nodes.Issuer.MemberAsync("BORROWER", "+254750000002"));
        Assert.Equal("VALIDATION", await borrower.CodeAsync(Get, new { id = "no-code", offer = link, code = (string?)null }));
        Assert.Equal("CODE_INVALID", await borrower.CodeAsync(Get, new { id = "wrong", offer = link, code = Guess.Wrong(code) }));
        var got = (await borrower.DataAsync(Get, new { id = "get", offer = link, code })).GetProperty("getVC");
        Assert.Equal(("kyc", nodes.Issuer.Issuer), (got.GetProperty("category").GetString(), got.GetProperty("issuer").GetString()));
        Assert.Equal(got.ToString(), (await borrower.DataAsync(Get, new { id = "get", offer = link, code })).GetProperty("getVC").ToString());
        Assert.Equal("RAIL_UNAVAILABLE", await borrower.CodeAsync(Get, new { id = "again", offer = link, code }));
        Assert.Single((await borrower.DataAsync("{ listVC { id } }")).GetProperty("listVC").EnumerateArray());
    }

    [Fact]
    public async Task What_came_of_offers_is_kept_until_their_issuers_key_is_known()
    {
        // A document that was read a moment ago is not read again for a key that it lacks.
        Later();
        await nodes.Issuer.Admin.DataAsync("""mutation { rotateIssuerKey(commandId: "read") }""");
        var (borrower, there) = await WithCredentialAsync("+254750000051", "+254750000052");
        await nodes.Issuer.Admin.DataAsync("""mutation { rotateIssuerKey(commandId: "not-read") }""");
        var offers = new[] { await OfferAsync(there, "next"), await OfferAsync(there, "after") };
        foreach (var (offer, code) in offers) Assert.Equal("VC_INVALID", await borrower.CodeAsync(Get, new { id = $"early-{code}", offer, code }));
        Later();
        foreach (var (offer, code) in offers) await borrower.DataAsync(Get, new { id = $"later-{code}", offer, code });
        Assert.Equal(3, (await borrower.DataAsync("{ listVC { id } }")).GetProperty("listVC").GetArrayLength());

        void Later()
        {
            foreach (var node in (ReachedNode[])[nodes.Issuer, nodes.Lender]) node.Clock.Advance(TimeSpan.FromMinutes(1));
        }
    }

    [Fact]
    public async Task Who_has_no_room_for_a_credential_keeps_the_offer()
    {
        var (borrower, there) = (await nodes.Lender.MemberAsync("BORROWER", "+254750000053"), await nodes.Issuer.MemberAsync("BORROWER", "+254750000054"));
        var person = new ActorId((await borrower.DataAsync("{ me { id } }")).GetProperty("me").GetProperty("id").GetString()!);
        var (lender, tenant) = (nodes.Lender.Node, new TenantId(nodes.Lender.Organization));
        var id = WalletGateway.IdOf(tenant, person);
        var holder = WalletGateway.HolderOf((await lender.Wallets.Find(id))!);
        for (var i = 0; i < IdentityLimits.RecordCredentialsMax; i++)
        {
            var order = new IssueOrder { Tenant = tenant, CommandId = new CommandId($"full-{i}"), By = person, CredentialId = $"full-{i}", Category = "kyc", Person = person, Holder = holder, Claims = TestWallet.Kyc() };
            Assert.True(HeldCredential.TryRead(Assert.IsType<IssueOutcome.Issued>(await lender.Issuing.IssueAsync(order)).Text, out var held));
            Assert.IsType<Replies.Done>(await lender.Wallets.StoreAsync(id, order.CommandId, person, held));
        }
        var (offer, code) = await OfferAsync(there);
        Assert.Equal("LIMIT_EXCEEDED", await borrower.CodeAsync(Get, new { id = "full", offer, code }));
        var one = (await borrower.DataAsync("{ listVC { id } }")).GetProperty("listVC")[0].GetProperty("id").GetString();
        await borrower.DataAsync("mutation($id: ID!) { deleteVC(commandId: \"room\", id: $id) { did } }", new { id = one });
        await borrower.DataAsync(Get, new { id = "room-now", offer, code });
    }

    [Fact]
    public async Task A_request_is_read_first_then_answered_and_noted_in_the_record()
    {
        var (borrower, there) = await WithCredentialAsync("+254750000011", "+254750000012");
        var asked = await AskAsync(there, "ask", await ProjectAsync(nodes.Issuer));
        var request = asked.GetProperty("link").GetString();
        var read = await ReadAsync(borrower, request);
        const string Claims = """["aml_clear","given_name","family_name","birthdate"]""";
        Assert.Equal(
            $$"""[{"types":["urn:growr:credential:kyc:1"],"claims":{{Claims}},"isMultiple":false}]""",
            read.GetProperty("credentials").GetRawText());
        var digest = read.GetProperty("digest").GetString();
        await borrower.DataAsync(Show, new { id = "show", request, digest });
        var result = (await there.DataAsync("query($id: ID!) { walletAnswer(requestId: $id) { isEligible checks { code reason } } }", new { id = asked.GetProperty("requestId").GetString() })).GetProperty("walletAnswer");
        Assert.True(result.GetProperty("isEligible").GetBoolean(), result.ToString());
        var use = Assert.Single((await borrower.DataAsync("{ creditRecord { uses { audience types } } }")).GetProperty("creditRecord").GetProperty("uses").EnumerateArray());
        Assert.Equal(read.GetProperty("verifier").GetString(), use.GetProperty("audience").GetString());
        Assert.Equal("RAIL_UNAVAILABLE", await borrower.CodeAsync(Show, new { id = "again", request, digest }));
    }

    [Fact]
    public async Task Nothing_is_shown_but_for_what_was_read()
    {
        var (borrower, there) = await WithCredentialAsync("+254750000013", "+254750000014");
        var read = (await AskAsync(there, "read", await ProjectAsync(nodes.Issuer))).GetProperty("link").GetString();
        var other = (await AskAsync(there, "other", await ProjectAsync(nodes.Issuer, offer => offer.Replace("aml_clear", "kyc_level", StringComparison.Ordinal)))).GetProperty("link").GetString();
        var digest = (await ReadAsync(borrower, read)).GetProperty("digest").GetString();
        Assert.Equal("VALIDATION", await borrower.CodeAsync(Show, new { id = "blind", request = read }));
        Assert.Equal("CONFLICT", await borrower.CodeAsync(Show, new { id = "changed", request = other, digest }));
        Assert.Empty((await borrower.DataAsync("{ creditRecord { uses { audience } } }")).GetProperty("creditRecord").GetProperty("uses").EnumerateArray());
        await borrower.DataAsync(Show, new { id = "same", request = read, digest });
    }

    [Fact]
    public async Task Who_is_named_in_criteria_is_meant_under_each_of_his_names()
    {
        var key = nodes.Issuer.Node.Verifiers.SignerOf(new TenantId(nodes.Issuer.Organization)).Did();
        var project = await ProjectAsync(nodes.Issuer, offer => offer.Replace("""\u0022categories\u0022""", $$"""\u0022issuers\u0022:[\u0022{{key}}\u0022],\u0022categories\u0022""", StringComparison.Ordinal));
        var borrower = await nodes.Issuer.MemberAsync("BORROWER", "+254750000015");
        var borrowerId = (await borrower.DataAsync("{ me { id } }")).GetProperty("me").GetProperty("id").GetString();
        await nodes.Issuer.Admin.DataAsync("mutation($credential: NewCredentialInput!) { issueVC(commandId: \"named\", credential: $credential) { id } }", new { credential = new { category = "kyc", borrowerId, claims = TestWallet.Kyc() } });
        Assert.Equal(nodes.Issuer.Issuer, (await borrower.DataAsync("{ listVC { issuer } }")).GetProperty("listVC")[0].GetProperty("issuer").GetString());
        Assert.Null(await FailureAsync(nodes.Issuer, borrower, "named", project));
    }

    [Fact]
    public async Task A_foreign_credential_counts_for_who_trusts_its_issuer_until_the_issuer_says_otherwise()
    {
        var (borrower, _) = await WithCredentialAsync("+254750000021", "+254750000022");
        Assert.Equal("ISSUER_UNTRUSTED", await FailureAsync(borrower, "stranger"));
        await nodes.Lender.Admin.DataAsync("mutation($issuer: IssuerToTrustInput!) { setTrustedIssuer(commandId: \"trust\", issuer: $issuer) { did } }", new { issuer = new { did = nodes.Issuer.Issuer, categories = new[] { "kyc" }, level = "NETWORK" } });
        Assert.Null(await FailureAsync(borrower, "trusted"));

        var key = (await nodes.Issuer.Admin.DataAsync("""mutation { rotateIssuerKey(commandId: "rotate") }""")).GetProperty("rotateIssuerKey").GetString();
        Assert.StartsWith($"{nodes.Issuer.Issuer}#key-", key, StringComparison.Ordinal);
        nodes.Lender.Clock.Advance(TimeSpan.FromMinutes(1));
        Assert.Null(await FailureAsync(borrower, "rotated"));

        var issued = (await nodes.Issuer.Admin.DataAsync("{ listIssued(first: 100) { edges { node { id } } } }")).GetProperty("listIssued").GetProperty("edges").EnumerateArray().Last().GetProperty("node").GetProperty("id").GetString()!;
        await nodes.Issuer.Admin.DataAsync($$"""mutation { suspendVC(commandId: "suspend", id: "{{issued}}", reason: UNDER_REVIEW) { state } }""");
        nodes.Lender.Clock.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal("VC_SUSPENDED", await FailureAsync(borrower, "suspended"));
    }

    [Fact]
    public async Task A_holders_key_is_not_changed_under_credentials_that_cannot_follow_unless_they_are_given_up()
    {
        var (borrower, _) = await WithCredentialAsync("+254750000041", "+254750000042");
        var refused = await borrower.AskAsync("""mutation { rotateHolderKey(commandId: "r1") { did } }""");
        Assert.Equal("ILLEGAL_STATE", ApiClient.CodeOf(refused));
        Assert.Contains($"kyc by {nodes.Issuer.Issuer}", refused.ToString(), StringComparison.Ordinal);
        Assert.Single((await borrower.DataAsync("{ listVC { id } }")).GetProperty("listVC").EnumerateArray());
        await borrower.DataAsync("""mutation { rotateHolderKey(commandId: "r2", givesUp: true) { did } }""");
        Assert.Empty((await borrower.DataAsync("{ listVC { id } }")).GetProperty("listVC").EnumerateArray());
    }

    [Fact]
    public async Task The_documents_of_node_and_organization_are_public()
    {
        using var http = new HttpClient();
        foreach (var (place, did) in new[] { ("/.well-known/did.json", nodes.Issuer.Issuer.Split(":orgs")[0]), ($"/orgs/{nodes.Issuer.Organization}/did.json", nodes.Issuer.Issuer) })
        {
            var text = await http.GetStringAsync(new Uri(nodes.Issuer.Public.Endpoint, place));
            Assert.True(DidDocument.TryParse(did, text, out var document));
            Assert.NotEmpty(document.Methods);
            Assert.Contains($$"""{"id":"{{did}}#growr","type":"GrowrNode","serviceEndpoint":"{{nodes.Issuer.Url}}/graphql"}""", text, StringComparison.Ordinal);
        }
        using var nobody = await http.GetAsync(new Uri(nodes.Issuer.Public.Endpoint, "/orgs/nobody/did.json"));
        Assert.Equal(HttpStatusCode.NotFound, nobody.StatusCode);
    }

    [Fact]
    public async Task What_people_ask_of_a_slow_place_is_bounded_and_holds_up_neither_others_nor_the_node()
    {
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        var place = $"localhost:{((IPEndPoint)silent.LocalEndpoint).Port}";
        var request = $"openid4vp://?client_id=decentralized_identifier:did:web:x.example&request_uri={Uri.EscapeDataString($"https://{place}/request")}";
        var (asked, open) = (new List<Socket>(), new List<Task<string>>());
        for (var person = 0; person < OutsideWeb.AtOnceMax / CallsElsewhere.OfOneMax; person++)
        {
            var borrower = await nodes.Lender.MemberAsync("BORROWER", $"+25475000006{person}");
            for (var i = 0; i < CallsElsewhere.OfOneMax; i++)
            {
                open.Add(CodeAsync(borrower));
                asked.Add(await silent.AcceptSocketAsync(TestContext.Current.CancellationToken));
            }
            Assert.Equal("RATE_LIMITED", await CodeAsync(borrower));
        }
        var key = nodes.Lender.Node.Verifiers.LearnKeyAsync($"did:web:{Uri.EscapeDataString(place)}#key");
        asked.Add(await silent.AcceptSocketAsync(TestContext.Current.CancellationToken));
        // Or a second attempt to connect would wait there for its whole time.
        silent.Stop();
        foreach (var one in asked) one.Dispose();
        await key;
        Assert.All(await Task.WhenAll(open), code => Assert.Equal("RAIL_UNAVAILABLE", code));

        Task<string> CodeAsync(ApiClient borrower) => borrower.CodeAsync("query($request: String!) { readVCRequest(request: $request) { digest } }", new { request });
    }

    [Theory]
    [InlineData("nothing", "+254750000031")]
    [InlineData("openid-credential-offer://?credential_offer=%7B%7D", "+254750000032")]
    [InlineData("openid-credential-offer://?credential_offer=%7B%7D&credential_offer_uri=http%3A%2F%2Flocalhost%2F", "+254750000033")]
    public async Task What_is_no_offer_is_told_so(string offer, string phone) =>
        Assert.Equal("VALIDATION", await (await nodes.Lender.MemberAsync("BORROWER", phone)).CodeAsync(Get, new { id = "x", offer, code = "1" }));

    /// <summary>A borrower of the lender who holds a credential of the issuer, and the same person there.</summary>
    private async Task<(ApiClient Here, ApiClient There)> WithCredentialAsync(string phone, string phoneThere)
    {
        var borrower = await nodes.Lender.MemberAsync("BORROWER", phone);
        var there = await nodes.Issuer.MemberAsync("BORROWER", phoneThere);
        var (offer, code) = await OfferAsync(there);
        await borrower.DataAsync(Get, new { id = "get", offer, code });
        return (borrower, there);
    }

    private async Task<(string Link, string Code)> OfferAsync(ApiClient there, string command = "offer")
    {
        var borrowerId = (await there.DataAsync("{ me { id } }")).GetProperty("me").GetProperty("id").GetString();
        var offer = (await nodes.Issuer.Admin.DataAsync(Offer, new { id = $"{command}-{borrowerId}", credential = new { category = "kyc", borrowerId, claims = TestWallet.Kyc() } })).GetProperty("offerCredential");
        return (offer.GetProperty("link").GetString()!, offer.GetProperty("transactionCode").GetString()!);
    }

    private static async Task<JsonElement> AskAsync(ApiClient there, string command, string key) =>
        (await there.DataAsync(Ask, new { id = command, key, loan = new { amount = ProjectApiTests.Kes("30000"), duration = 6 } })).GetProperty("askWallet");

    private static async Task<JsonElement> ReadAsync(ApiClient borrower, string? request) =>
        (await borrower.DataAsync("query($request: String!) { readVCRequest(request: $request) { verifier digest credentials { types claims isMultiple } } }", new { request })).GetProperty("readVCRequest");

    /// <summary>What the lender finds wrong with what the borrower shows for a loan; null when it is eligible.</summary>
    private async Task<string?> FailureAsync(ApiClient borrower, string command) => await FailureAsync(nodes.Lender, borrower, command, await ProjectAsync(nodes.Lender));

    private static async Task<string?> FailureAsync(ReachedNode lender, ApiClient borrower, string command, string key)
    {
        var requestId = (await borrower.DataAsync($$"""mutation { createPresentationRequest(commandId: "{{command}}", projectKey: "{{key}}") { id } }""")).GetProperty("createPresentationRequest").GetProperty("id").GetString();
        var presentations = (await borrower.DataAsync($$"""mutation { createVCPresentation(commandId: "show-{{command}}", requestId: "{{requestId}}") { presentations { credentialId text } } }""")).GetProperty("createVCPresentation").GetProperty("presentations");
        var borrowerId = (await borrower.DataAsync("{ me { id } }")).GetProperty("me").GetProperty("id").GetString();
        var result = (await lender.Admin.DataAsync("mutation($id: ID!, $shown: VCToValidateInput!) { validateVC(commandId: $id, shown: $shown) { isEligible checks { isOk code } } }", new
        {
            id = $"check-{command}",
            shown = new { requestId, presentations, borrowerId, loan = new { amount = ProjectApiTests.Kes("30000"), duration = 6, instalment = ProjectApiTests.Kes("5300") } },
        })).GetProperty("validateVC");
        return result.GetProperty("isEligible").GetBoolean() ? null : result.GetProperty("checks").EnumerateArray().First(check => !check.GetProperty("isOk").GetBoolean()).GetProperty("code").GetString();
    }

    private static async Task<string> ProjectAsync(ReachedNode node, Func<string, string>? change = null)
    {
        var offer = JsonSerializer.Serialize(ProjectApiTests.Offer("Shown"));
        var key = (await node.Admin.DataAsync(ProjectApiTests.Create, new { id = change is null ? "abroad" : Ids.NewRandom(), offer = JsonNode.Parse(change?.Invoke(offer) ?? offer) })).GetProperty("createProject").GetProperty("key").GetString()!;
        await ProjectApiTests.OpenAsync(node, key);
        return key;
    }
}
