using System.Net;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.OpenId;
using Growr.Actors.Identity.Record;
using Growr.Actors.Projects;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Http.Forwarding;

namespace Growr.Host.Tests.Web.OpenId;

public sealed class OfferCredentialTests(ApiNode node) : OfferCredentialStories(node);

[Collection(typeof(PassedOnNodes))]
public sealed class PassedOnOfferCredentialTests(PassedOnApiNode node) : OfferCredentialStories(node);

/// <summary>Credentials issued to wallets that are not the node's (OpenID4VCI), good ways and attacks.</summary>
public abstract class OfferCredentialStories(ApiNode node)
{
    private const string Offer = "mutation($id: ID!, $credential: NewCredentialInput!) { offerCredential(commandId: $id, credential: $credential) { link transactionCode expiresAt } }";

    [Fact]
    public async Task An_offer_is_taken_up_by_the_wallet_with_both_codes_and_bound_to_its_key()
    {
        using var wallet = new TestWallet(node, 21);
        var offer = await OfferedAsync(wallet, "+254732000001");
        var credential = (await IssuedAsync(wallet, offer)).GetProperty("credentials")[0].GetProperty("credential").GetString()!;
        var terms = new PresentationTerms("did:web:verifier.example", PresentationNonce.New(), wallet.Now);
        Assert.True(SdJwtPresenter.TryPresent(credential, [ClaimPath.Whole], terms, wallet.Signer, out var shown));
        var verified = SdJwtVerifier.Verify(shown, terms, new KnownDids());
        Assert.Empty(verified.Failures);
        Assert.True(JsonNode.DeepEquals(TestWallet.Kyc(), verified.Credential!.CategoryClaims()));
    }

    [Fact]
    public async Task Wallets_in_browsers_may_ask_from_pages_of_every_site()
    {
        using var http = new HttpClient();
        foreach (var path in (string[])["/openid4vci/x/token", "/openid4vci/x/credential", "/openid4vp/x/y/response", "/.well-known/openid-credential-issuer/openid4vci/x"])
        {
            using var before = await http.SendAsync(new HttpRequestMessage(HttpMethod.Options, new Uri(node.Public.Endpoint, path)));
            Assert.Equal((HttpStatusCode.NoContent, "*", "GET, POST", "Authorization, Content-Type"), (before.StatusCode, Header(before, "Origin"), Header(before, "Methods"), Header(before, "Headers")));
            using var refused = await http.PostAsync(new Uri(node.Public.Endpoint, path), null);
            Assert.Equal((false, "*", "cross-origin"), (refused.IsSuccessStatusCode, Header(refused, "Origin"), refused.Headers.GetValues("Cross-Origin-Resource-Policy").Single()));
        }
        using var api = await http.SendAsync(new HttpRequestMessage(HttpMethod.Options, node.Public.Endpoint));
        Assert.False(api.Headers.Contains("Access-Control-Allow-Origin"));

        static string Header(HttpResponseMessage answer, string name) => string.Join(", ", answer.Headers.GetValues($"Access-Control-Allow-{name}"));
    }

    [Fact]
    public async Task An_offer_is_used_once()
    {
        using var wallet = new TestWallet(node, 22);
        var offer = await OfferedAsync(wallet, "+254732000002");
        var token = await TokenAsync(wallet, offer);
        using (var issued = await RequestAsync(wallet, offer, token, await ProofAsync(wallet, offer))) Assert.Equal(HttpStatusCode.OK, issued.StatusCode);
        Assert.StartsWith("401 invalid_token", await TestWallet.ErrorAsync(await RequestAsync(wallet, offer, token, await ProofAsync(wallet, offer))), StringComparison.Ordinal);
        Assert.StartsWith("400 invalid_grant", await TestWallet.ErrorAsync(await ExchangeAsync(wallet, offer, offer.TransactionCode)), StringComparison.Ordinal);
        Assert.StartsWith("404 invalid_request", await TestWallet.ErrorAsync(await wallet.GetAsync(offer.Place)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Transaction_codes_cannot_be_guessed()
    {
        using var wallet = new TestWallet(node, 23);
        var offer = await OfferedAsync(wallet, "+254732000003");
        for (var i = 0; i < OpenIdLimits.WrongCodesMax; i++)
            Assert.StartsWith("400 invalid_grant", await TestWallet.ErrorAsync(await ExchangeAsync(wallet, offer, offer.TransactionCode == $"00000{i}" ? "999999" : $"00000{i}")), StringComparison.Ordinal);
        Assert.Equal("400 invalid_grant: This code is unknown, has expired or has already been "
            + "used.", await TestWallet.ErrorAsync(await ExchangeAsync(wallet, offer, offer.TransactionCode)));
    }

    [Fact]
    public async Task A_transaction_code_that_is_empty_was_not_sent_and_counts_as_no_wrong_one()
    {
        using var wallet = new TestWallet(node, 67);
        var offer = await OfferedAsync(wallet, "+254732000067");
        for (var i = 0; i < OpenIdLimits.WrongCodesMax; i++) Assert.Equal("400 invalid_request: tx_code is missing.", await TestWallet.ErrorAsync(await ExchangeAsync(wallet, offer, "")));
        await TokenAsync(wallet, offer);
    }

    [Theory]
    [InlineData("openid-credential-issuer", "openid-credential-issuer")]
    [InlineData("oauth-authorization-server", "oauth-authorization-server")]
    [InlineData("oauth-authorization-server", "openid-configuration")]
    public async Task What_an_issuer_publishes_is_also_where_older_wallets_look(string published, string older)
    {
        using var http = new HttpClient();
        var issuer = $"openid4vci/{node.Organization}";
        var text = await http.GetStringAsync(new Uri(node.Public.Endpoint, $"/.well-known/{published}/{issuer}"));
        Assert.Equal(text, await http.GetStringAsync(new Uri(node.Public.Endpoint, $"/{issuer}/.well-known/{older}")));
    }

    [Fact]
    public async Task A_code_that_comes_twice_takes_the_token_back()
    {
        using var wallet = new TestWallet(node, 24);
        var offer = await OfferedAsync(wallet, "+254732000004");
        var token = await TokenAsync(wallet, offer);
        Assert.StartsWith("400 invalid_grant", await TestWallet.ErrorAsync(await ExchangeAsync(wallet, offer, offer.TransactionCode)), StringComparison.Ordinal);
        Assert.StartsWith("401 invalid_token", await TestWallet.ErrorAsync(await RequestAsync(wallet, offer, token, await ProofAsync(wallet, offer))), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_nonce_proves_one_key_once()
    {
        using var wallet = new TestWallet(node, 25);
        var (_, id) = await BorrowerAsync("+254732000005");
        var (first, second) = (await OfferedToAsync(wallet, id, "first"), await OfferedToAsync(wallet, id, "second"));
        var proof = await ProofAsync(wallet, first);
        using (var issued = await RequestAsync(wallet, first, await TokenAsync(wallet, first), proof)) Assert.Equal(HttpStatusCode.OK, issued.StatusCode);
        var token = await TokenAsync(wallet, second);
        Assert.StartsWith("400 invalid_nonce", await TestWallet.ErrorAsync(await RequestAsync(wallet, second, token, proof)), StringComparison.Ordinal);
        using var again = await RequestAsync(wallet, second, token, await ProofAsync(wallet, second));
        Assert.Equal(HttpStatusCode.OK, again.StatusCode);
    }

    [Fact]
    public async Task Who_takes_up_somebody_elses_offer_has_nothing_to_borrow_with()
    {
        using var wallet = new TestWallet(node, 61);
        using var own = new TestWallet(node, 62);
        var ((_, friend), (_, id)) = (await BorrowerAsync("+254732000061"), await BorrowerAsync("+254732000062"));
        await IssuedAsync(wallet, await OfferedToAsync(wallet, friend, "lent"));

        // Her friend's credentials are in his wallet now. That wallet is hers, for whatever he wants with it.
        var offer = await OfferedToAsync(wallet, id, "mine");
        var token = await TokenAsync(wallet, offer);
        Assert.StartsWith("400 invalid_proof", await TestWallet.ErrorAsync(await RequestAsync(wallet, offer, token, await ProofAsync(wallet, offer))), StringComparison.Ordinal);
        var taken = await node.Node.Holders.BindAsync(WalletGateway.IdOf(new TenantId(node.Organization), new ActorId(id)), new ActorId(id), wallet.Signer.Key, besideCredentials: true);
        Assert.Equal(Codes.HolderMismatch, taken?.Code);
        using var issued = await RequestAsync(own, offer, token, await ProofAsync(own, offer));
        Assert.Equal(HttpStatusCode.OK, issued.StatusCode);
    }

    [Fact]
    public async Task What_she_could_not_show_is_not_issued_to_another_key_of_hers()
    {
        using var wallet = new TestWallet(node, 63);
        using var next = new TestWallet(node, 64);
        var (_, id) = await BorrowerAsync("+254732000063");
        await IssuedAsync(wallet, await OfferedToAsync(wallet, id, "before"));
        Assert.Null(await node.Node.Holders.BindAsync(WalletGateway.IdOf(new TenantId(node.Organization), new ActorId(id)), new ActorId(id), wallet.Signer.Key, besideCredentials: true));

        var offer = await OfferedToAsync(next, id, "renewed");
        var token = await TokenAsync(next, offer);
        Assert.StartsWith("400 invalid_proof", await TestWallet.ErrorAsync(await RequestAsync(next, offer, token, await ProofAsync(next, offer))), StringComparison.Ordinal);
        using var issued = await RequestAsync(wallet, offer, token, await ProofAsync(wallet, offer));
        Assert.Equal(HttpStatusCode.OK, issued.StatusCode);
    }

    [Theory]
    [InlineData("eraseRecord(commandId: \"gone\")", "+254732000065")]
    [InlineData("eraseUser(commandId: \"gone\", secret: \"4829\") { __typename }", "+254732000066")]
    public async Task Nothing_is_issued_any_more_about_who_was_erased(string erase, string phone)
    {
        using var wallet = new TestWallet(node, 65);
        var (borrower, id) = await BorrowerAsync(phone);
        var (open, exchanged) = (await OfferedToAsync(wallet, id, "open"), await OfferedToAsync(wallet, id, "exchanged"));
        var (token, proof) = (await TokenAsync(wallet, exchanged), await ProofAsync(wallet, exchanged));
        await borrower.DataAsync($"mutation {{ {erase} }}");
        Assert.StartsWith("404", await TestWallet.ErrorAsync(await wallet.GetAsync(open.Place)), StringComparison.Ordinal);
        Assert.StartsWith("400 invalid_grant", await TestWallet.ErrorAsync(await ExchangeAsync(wallet, open, open.TransactionCode)), StringComparison.Ordinal);
        Assert.StartsWith("401 invalid_token", await TestWallet.ErrorAsync(await RequestAsync(wallet, exchanged, token, proof)), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("none", "invalid_proof", "+254732000011")]
    [InlineData("swapped", "invalid_proof", "+254732000012")]
    [InlineData("audience", "invalid_proof", "+254732000013")]
    [InlineData("nonce", "invalid_nonce", "+254732000014")]
    [InlineData("garbage", "invalid_proof", "+254732000015")]
    public async Task A_proof_that_was_tampered_with_gets_nothing_and_costs_nothing(string attack, string error, string phone)
    {
        using var wallet = new TestWallet(node, (byte)(40 + int.Parse(phone[^2..], System.Globalization.CultureInfo.InvariantCulture)));
        using var thief = new TestWallet(node, 27);
        var offer = await OfferedAsync(wallet, phone);
        var token = await TokenAsync(wallet, offer);
        var nonce = await NonceAsync(wallet, offer);
        var proof = attack switch
        {
            "none" => Proof(wallet, offer.Issuer, nonce, header => header["alg"] = "none"),
            "swapped" => Proof(wallet, offer.Issuer, nonce, header => header["jwk"] = thief.Signer.Key.ToJwk()),
            "audience" => Proof(wallet, offer.Issuer + "x", nonce),
            "nonce" => Proof(wallet, offer.Issuer, PresentationNonce.New()),
            _ => "a.b.c",
        };
        Assert.StartsWith($"400 {error}", await TestWallet.ErrorAsync(await RequestAsync(wallet, offer, token, proof)), StringComparison.Ordinal);
        using var issued = await RequestAsync(wallet, offer, token, Proof(wallet, offer.Issuer, nonce));
        Assert.Equal(HttpStatusCode.OK, issued.StatusCode);
    }

    [Fact]
    public async Task Requests_that_are_none_have_the_errors_of_the_specifications()
    {
        using var wallet = new TestWallet(node, 28);
        var offer = await OfferedAsync(wallet, "+254732000007");
        var grant = ("grant_type", IssuerMetadata.PreAuthorized);
        Assert.StartsWith("400 unsupported_grant_type", await TestWallet.ErrorAsync(await wallet.PostAsync($"{offer.Issuer}/token", ("grant_type", "password"))), StringComparison.Ordinal);
        Assert.StartsWith("400 invalid_request", await TestWallet.ErrorAsync(await wallet.PostAsync($"{offer.Issuer}/token", ("tx_code", "1"))), StringComparison.Ordinal);
        Assert.StartsWith("400 invalid_request", await TestWallet.ErrorAsync(await wallet.PostAsync($"{offer.Issuer}/token", grant)), StringComparison.Ordinal);
        Assert.StartsWith("400 invalid_grant", await TestWallet.ErrorAsync(await wallet.PostAsync($"{offer.Issuer}/token", grant, ("pre-authorized_code", "guess"), ("tx_code", "1"))), StringComparison.Ordinal);
        Assert.StartsWith("404", await TestWallet.ErrorAsync(await wallet.GetAsync($"https://localhost/.well-known/openid-credential-issuer/openid4vci/nobody")), StringComparison.Ordinal);
        Assert.StartsWith("404", await TestWallet.ErrorAsync(await wallet.GetAsync($"{offer.Issuer}/offers/nobody")), StringComparison.Ordinal);
        Assert.StartsWith("401 invalid_token", await TestWallet.ErrorAsync(await wallet.SendAsync(HttpMethod.Post, $"{offer.Issuer}/credential", JsonContent.Create(new { }))), StringComparison.Ordinal);
        Assert.StartsWith("401 invalid_token", await TestWallet.ErrorAsync(await wallet.SendAsync(HttpMethod.Post, $"{offer.Issuer}/credential", JsonContent.Create(new { }), $"Bearer {node.Admin.Token}")), StringComparison.Ordinal);
        var token = await TokenAsync(wallet, offer);
        foreach (var (body, error) in (ValueTuple<string, string>[])
            [("[]", "invalid_credential_request"), (new string('[', 100_000), "invalid_credential_request"), ("""{"a":1,"a":1}""", "invalid_credential_request"), ("{}", "invalid_credential_request"),
                ("""{"credential_identifier":"x"}""", "unknown_credential_identifier"), ("""{"credential_configuration_id":"kyc"}""", "invalid_proof"),
                ("""{"credential_configuration_id":"savings-history","proofs":{"jwt":["x"]}}""", "unknown_credential_configuration"), ("""{"credential_configuration_id":"kyc","proofs":{"jwt":["x","y"]}}""", "invalid_proof"),
                ("""{"credential_configuration_id":"kyc","proofs":{"jwt":["x"]},"credential_response_encryption":{}}""", "invalid_encryption_parameters")])
            Assert.StartsWith($"400 {error}", await TestWallet.ErrorAsync(await wallet.SendAsync(HttpMethod.Post, $"{offer.Issuer}/credential", new StringContent(body, Encoding.UTF8, "application/json"), $"Bearer {token}")), StringComparison.Ordinal);
        Assert.StartsWith("413", await TestWallet.ErrorAsync(await wallet.SendAsync(HttpMethod.Post, $"{offer.Issuer}/credential", new StringContent(new string(' ', 300_000), Encoding.UTF8, "application/json"), $"Bearer {token}")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_the_issuer_offers_to_its_own_borrowers_and_only_what_fits_the_category()
    {
        var (borrower, id) = await BorrowerAsync("+254732000008");
        Assert.Equal("FORBIDDEN", await borrower.CodeAsync(Offer, new { id = "no", credential = Credential(id) }));
        Assert.Equal("FORBIDDEN", await node.Operator.CodeAsync(Offer, new { id = "no", credential = Credential(id) }));
        Assert.Equal("NOT_FOUND", await node.Stranger.CodeAsync(Offer, new { id = "no", credential = Credential(id) }));
        Assert.Equal("VALIDATION", await node.Admin.CodeAsync(Offer, new { id = "no", credential = new { category = "kyc", borrowerId = id, claims = new { shoe_size = 38 } } }));
        var first = await node.Admin.DataAsync(Offer, new { id = "same-offer", credential = Credential(id) });
        var again = await node.Admin.DataAsync(Offer, new { id = "same-offer", credential = Credential(id) });
        Assert.Equal(first.ToString(), again.ToString());
    }

    private sealed record Offered(string Place, string Issuer, string Code, string TransactionCode);

    private async Task<Offered> OfferedAsync(TestWallet wallet, string phone) => await OfferedToAsync(wallet, (await BorrowerAsync(phone)).Id, "offer");

    private async Task<Offered> OfferedToAsync(TestWallet wallet, string id, string command)
    {
        var offer = (await node.Admin.DataAsync(Offer, new { id = $"{command}-{id}", credential = Credential(id) })).GetProperty("offerCredential");
        var place = TestWallet.Field(TestWallet.Text(offer, "link"), "credential_offer_uri");
        var read = await JsonAsync(await wallet.GetAsync(place));
        var code = read.GetProperty("grants").GetProperty(IssuerMetadata.PreAuthorized).GetProperty("pre-authorized_code").GetString()!;
        Assert.DoesNotContain("Amina", read.ToString(), StringComparison.Ordinal);
        return new Offered(place, TestWallet.Text(read, "credential_issuer"), code, TestWallet.Text(offer, "transactionCode"));
    }

    private static async Task<JsonElement> IssuedAsync(TestWallet wallet, Offered offer) =>
        await JsonAsync(await RequestAsync(wallet, offer, await TokenAsync(wallet, offer), await ProofAsync(wallet, offer)));

    private static Task<HttpResponseMessage> ExchangeAsync(TestWallet wallet, Offered offer, string transactionCode) => wallet.PostAsync($"{offer.Issuer}/token",
        ("grant_type", IssuerMetadata.PreAuthorized), ("pre-authorized_code", offer.Code), ("tx_code", transactionCode));

    private static async Task<string> TokenAsync(TestWallet wallet, Offered offer) => TestWallet.Text(await JsonAsync(await ExchangeAsync(wallet, offer, offer.TransactionCode)), "access_token");

    private static async Task<string> NonceAsync(TestWallet wallet, Offered offer) => TestWallet.Text(await JsonAsync(await wallet.PostAsync($"{offer.Issuer}/nonce")), "c_nonce");

    private static async Task<string> ProofAsync(TestWallet wallet, Offered offer) => Proof(wallet, offer.Issuer, await NonceAsync(wallet, offer));

    private static string Proof(TestWallet wallet, string issuer, string nonce, Action<JsonObject>? change = null)
    {
        var header = new JsonObject { ["alg"] = "EdDSA", ["typ"] = KeyProof.Type, ["jwk"] = wallet.Signer.Key.ToJwk() };
        change?.Invoke(header);
        return Jws.Sign(header, new JsonObject { ["aud"] = issuer, ["iat"] = wallet.Now.ToUnixTimeSeconds(), ["nonce"] = nonce }, wallet.Signer);
    }

    private static Task<HttpResponseMessage> RequestAsync(TestWallet wallet, Offered offer, string token, string proof) => wallet.SendAsync(HttpMethod.Post, $"{offer.Issuer}/credential",
        JsonContent.Create(new { credential_configuration_id = "kyc", proofs = new { jwt = (string[])[proof] } }), $"Bearer {token}");

    private static async Task<JsonElement> JsonAsync(HttpResponseMessage answer)
    {
        using var _ = answer;
        var text = await answer.Content.ReadAsStringAsync();
        Assert.True(answer.IsSuccessStatusCode, text);
        return JsonDocument.Parse(text).RootElement;
    }

    private async Task<(ApiClient Client, string Id)> BorrowerAsync(string phone)
    {
        var client = await node.MemberAsync("BORROWER", phone);
        return (client, (await client.DataAsync("{ me { id } }")).GetProperty("me").GetProperty("id").GetString()!);
    }

    private static object Credential(string borrowerId) => new { category = "kyc", borrowerId, claims = TestWallet.Kyc() };
}
