using System.Net;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.OpenId;
using Growr.Actors.Identity.Record;
using Growr.Actors.Identity.Status;
using Growr.Actors.Tenancy;
using Growr.Host.Tests.Web.OpenId;

namespace Growr.Host.Tests.Web.Api;

public sealed class WalletApiTests(ApiNode node)
{
    private const string Passphrase = "seven goats went over the hill";

    [Fact]
    public async Task A_wallet_is_taken_away_and_brought_back_whole()
    {
        var borrower = await WithCredentialAsync("+254740000001");
        var file = (await borrower.DataAsync("mutation($p: String!) { exportWallet(commandId: \"x\", passphrase: $p) }", new { p = Passphrase })).GetProperty("exportWallet").GetString()!;
        Assert.Equal("SELF", await MoveAsync(borrower, "leaveCustody", file));
        Assert.Equal("ILLEGAL_STATE", await borrower.CodeAsync("{ listVC { id } }"));
        Assert.Equal("CUSTODIAL", await MoveAsync(borrower, "importWallet", file));
        Assert.Single((await borrower.DataAsync("{ listVC { id } }")).GetProperty("listVC").EnumerateArray());
    }

    [Fact]
    public async Task A_file_of_nothing_and_a_short_passphrase_are_refused()
    {
        var borrower = await WithCredentialAsync("+254740000002");
        Assert.Equal("VALIDATION", await borrower.CodeAsync("""mutation { exportWallet(commandId: "x", passphrase: "short") }"""));
        Assert.Equal("VALIDATION", await borrower.CodeAsync(Move("leaveCustody"), new { file = "nothing", p = Passphrase }));
        Assert.Equal("VALIDATION", await borrower.CodeAsync(Move("importWallet"), new { file = "nothing", p = Passphrase }));
        Assert.Single((await borrower.DataAsync("{ listVC { id } }")).GetProperty("listVC").EnumerateArray());
    }

    [Fact]
    public async Task A_record_under_another_key_says_the_same()
    {
        var borrower = await WithCredentialAsync("+254740000003");
        var before = (await borrower.DataAsync("{ listVC { id } creditRecord { did } }")).ToString();
        await borrower.DataAsync("""mutation { rotateRecordKey(commandId: "r") { did } }""");
        Assert.Equal(before, (await borrower.DataAsync("{ listVC { id } creditRecord { did } }")).ToString());
    }

    [Fact]
    public async Task A_holder_gets_another_key_and_credentials_for_it_and_the_old_ones_end()
    {
        var borrower = await WithCredentialAsync("+254740000011");
        const string read = "{ creditRecord { did } listVC { id category issuedAt expiresAt } }";
        var before = await borrower.DataAsync(read);
        var old = await IssuedAsync(borrower);
        const string rotate = """mutation { rotateHolderKey(commandId: "holder") { did } }""";
        var did = (await borrower.DataAsync(rotate)).GetProperty("rotateHolderKey").GetProperty("did").GetString();
        Assert.Equal(did, (await borrower.DataAsync(rotate)).GetProperty("rotateHolderKey").GetProperty("did").GetString());
        var after = await borrower.DataAsync(read);
        Assert.NotEqual(before.GetProperty("creditRecord").ToString(), after.GetProperty("creditRecord").ToString());
        var (held, next) = (Assert.Single(before.GetProperty("listVC").EnumerateArray()), Assert.Single(after.GetProperty("listVC").EnumerateArray()));
        Assert.NotEqual(held.GetProperty("id").GetString(), next.GetProperty("id").GetString());
        Assert.Equal(held.GetProperty("issuedAt").GetString(), next.GetProperty("issuedAt").GetString());
        Assert.Equal(held.GetProperty("expiresAt").GetString(), next.GetProperty("expiresAt").GetString());
        var fresh = await IssuedAsync(borrower);
        Assert.Equal((CredentialState.Valid, old.Id), (fresh.State, fresh.Replaces));
        Assert.Equal(CredentialState.Superseded, (await IssuedAtAsync(old.StatusIndex)).State);
    }

    [Fact]
    public async Task Credentials_that_a_cut_left_standing_end_before_the_next_key()
    {
        var borrower = await WithCredentialAsync("+254740000014");
        var (old, id) = (await IssuedAsync(borrower), new ActorId((await borrower.DataAsync("{ me { id } }")).GetProperty("me").GetProperty("id").GetString()!));
        var tenant = new TenantId(node.Organization);
        Assert.IsType<Replies.Done>(await node.Node.WalletMoves.RotateHolderAsync(WalletGateway.IdOf(tenant, id), new CommandId("cut"), id, givesUp: false, _ => true, async (held, key) =>
        {
            var issued = await node.Node.Issuing.IssueAsync(new IssueOrder
            {
                Tenant = tenant, CommandId = new CommandId($"cut.{id}"), By = id, CredentialId = $"cut.{id}", Category = held.Category, Claims = held.Content.CategoryClaims(), Person = id, Holder = key, InPlaceOf = old.StatusIndex,
            });
            Assert.True(HeldCredential.TryRead(Assert.IsType<IssueOutcome.Issued>(issued).Text, out var next));
            return next;
        }));
        var between = await IssuedAsync(borrower);
        await borrower.DataAsync("""mutation { rotateHolderKey(commandId: "next") { did } }""");
        foreach (var one in (IssuedCredential[])[old, between]) Assert.Equal(CredentialState.Superseded, (await IssuedAtAsync(one.StatusIndex)).State);
    }

    [Fact]
    public async Task Nobody_fills_the_status_list_with_one_key_after_the_other()
    {
        var borrower = await WithCredentialAsync("+254740000015");
        static string Rotate(int time) => $"mutation {{ rotateHolderKey(commandId: \"many-{time}\") {{ did }} }}";
        for (var time = 1; time <= LockPolicy.Reissue.TriesMax; time++) await borrower.DataAsync(Rotate(time));
        Assert.Equal("RATE_LIMITED", await borrower.CodeAsync(Rotate(99)));
        await borrower.DataAsync(Rotate(LockPolicy.Reissue.TriesMax));        // a repeat takes nothing
    }

    [Fact]
    public async Task A_record_begins_with_a_wallet_of_ones_own_that_proves_its_key()
    {
        var (borrower, other) = (await node.MemberAsync("BORROWER", "+254740000012"), await node.MemberAsync("BORROWER", "+254740000013"));
        using var wallet = new TestWallet(node, 41);
        const string begin = "mutation($proof: String) { createWallet(commandId: \"own\", custodian: SELF, proof: $proof) { did custodian } }";
        Assert.Equal("VALIDATION", await borrower.CodeAsync(begin));
        Assert.Equal("VALIDATION", await borrower.CodeAsync(begin, new { proof = "mine" }));
        var proof = await ProofAsync(wallet);
        var made = (await borrower.DataAsync(begin, new { proof })).GetProperty("createWallet");
        Assert.Equal((DidKey.Format(wallet.Signer.Key), "SELF"), (made.GetProperty("did").GetString(), made.GetProperty("custodian").GetString()));
        Assert.Equal(made.ToString(), (await borrower.DataAsync(begin, new { proof })).GetProperty("createWallet").ToString());
        Assert.Equal("ILLEGAL_STATE", await borrower.CodeAsync("{ listVC { id } }"));
        Assert.Equal("VALIDATION", await other.CodeAsync(begin, new { proof }));
        Assert.Equal("HOLDER_MISMATCH", await other.CodeAsync(begin, new { proof = await ProofAsync(wallet) }));
    }

    [Fact]
    public async Task An_erased_record_is_gone_and_may_be_begun_anew()
    {
        var borrower = await WithCredentialAsync("+254740000007");
        var before = (await borrower.DataAsync("{ creditRecord { did } }")).ToString();
        const string erase = """mutation { eraseRecord(commandId: "e") }""";
        Assert.True((await borrower.DataAsync(erase)).GetProperty("eraseRecord").GetBoolean());
        Assert.True((await borrower.DataAsync(erase)).GetProperty("eraseRecord").GetBoolean());
        Assert.Equal("NOT_FOUND", await borrower.CodeAsync("{ listVC { id } }"));
        await borrower.DataAsync("""mutation { createWallet(commandId: "again") { did } }""");
        Assert.NotEqual(before, (await borrower.DataAsync("{ creditRecord { did } }")).ToString());
        Assert.Empty((await borrower.DataAsync("{ listVC { id } }")).GetProperty("listVC").EnumerateArray());

        // The first command arrives once more: it was about the record of before.
        await borrower.DataAsync(erase);
        await borrower.DataAsync("""mutation { rotateRecordKey(commandId: "still-mine") { did } }""");
    }

    [Fact]
    public async Task Upper_keys_are_rotated_by_whom_they_belong_to_and_every_record_still_opens()
    {
        var borrower = await WithCredentialAsync("+254740000008");
        const string data = """mutation { rotateDataKey(commandId: "d") }""";
        const string master = """mutation { rotateMasterKey(commandId: "m") }""";
        await node.Admin.DataAsync(data);
        await node.Operator.DataAsync(master);
        Assert.Single((await borrower.DataAsync("{ listVC { id } }")).GetProperty("listVC").EnumerateArray());
        await node.Operator.DataAsync(data);
        Assert.Equal("operator@node.example", (await node.Operator.DataAsync("{ me { email } }")).GetProperty("me").GetProperty("email").GetString());
        Assert.Equal("FORBIDDEN", await borrower.CodeAsync(data));
        foreach (var client in (ApiClient[])[borrower, node.Admin]) Assert.Equal("FORBIDDEN", await client.CodeAsync(master));
    }

    [Fact]
    public async Task A_consent_is_given_seen_and_taken_back()
    {
        var borrower = await WithCredentialAsync("+254740000004");
        var until = node.Clock.GetUtcNow().AddDays(3).ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", System.Globalization.CultureInfo.InvariantCulture);
        var given = (await borrower.DataAsync("mutation($c: NewConsentInput!) { grantConsent(commandId: \"g\", consent: $c, pin: \"4829\") { consents { id purpose types isOnce revokedAt } } }",
            new { c = new { audience = "did:key:zSomebody", purpose = "loan", types = new[] { "kyc" }, until } })).GetProperty("grantConsent").GetProperty("consents");
        var id = Assert.Single(given.EnumerateArray()).GetProperty("id").GetString();
        var taken = (await borrower.DataAsync("mutation($id: ID!) { revokeConsent(commandId: \"t\", id: $id) { consents { revokedAt } } }", new { id })).GetProperty("revokeConsent").GetProperty("consents");
        Assert.Equal(JsonValueKind.String, Assert.Single(taken.EnumerateArray()).GetProperty("revokedAt").ValueKind);
        Assert.Equal("NOT_FOUND", await borrower.CodeAsync("""mutation { revokeConsent(commandId: "n", id: "none") { did } }"""));
    }

    [Fact]
    public async Task A_credential_is_deleted_and_only_a_good_one_comes_in()
    {
        var borrower = await WithCredentialAsync("+254740000005");
        var id = (await borrower.DataAsync("{ listVC { id } }")).GetProperty("listVC")[0].GetProperty("id").GetString();
        await borrower.DataAsync("mutation($id: ID!) { deleteVC(commandId: \"d\", id: $id) { did } }", new { id });
        Assert.Empty((await borrower.DataAsync("{ listVC { id } }")).GetProperty("listVC").EnumerateArray());
        Assert.Equal("NOT_FOUND", await borrower.CodeAsync("mutation($id: ID!) { deleteVC(commandId: \"d2\", id: $id) { did } }", new { id }));
        Assert.Equal("VC_INVALID", await borrower.CodeAsync("""mutation { getVC(commandId: "g", credential: "e30.e30.AA~") { id } }"""));
    }

    [Fact]
    public async Task An_issuer_is_trusted_and_then_no_more()
    {
        const string set = "mutation($id: ID!, $issuer: IssuerToTrustInput!) { setTrustedIssuer(commandId: $id, issuer: $issuer) { did categories level } }";
        var trusted = (await node.Stranger.DataAsync(set, new { id = "t1", issuer = new { did = "did:web:bureau.example.org", categories = new[] { "credit-history" }, level = "NETWORK" } })).GetProperty("setTrustedIssuer");
        Assert.Equal("NETWORK", Assert.Single(trusted.EnumerateArray()).GetProperty("level").GetString());
        Assert.Empty((await node.Admin.DataAsync("{ getTrustedIssuers { did } }")).GetProperty("getTrustedIssuers").EnumerateArray());
        await node.Stranger.DataAsync(set, new { id = "t2", issuer = new { did = "did:web:bureau.example.org", categories = Array.Empty<string>() } });
        Assert.Empty((await node.Stranger.DataAsync("{ getTrustedIssuers { did } }")).GetProperty("getTrustedIssuers").EnumerateArray());
        Assert.Equal("VALIDATION", await node.Stranger.CodeAsync(set, new { id = "t3", issuer = new { did = "bureau", categories = new[] { "kyc" } } }));
        Assert.Equal("FORBIDDEN", await (await node.MemberAsync("ORIGINATOR_AGENT", "+254740000006")).CodeAsync("{ getTrustedIssuers { did } }"));
    }

    [Fact]
    public async Task The_status_list_is_public_signed_and_asked_for_again_by_its_tag()
    {
        using var http = new HttpClient();
        var address = new Uri(node.Public.Endpoint, $"/status-lists/{node.Organization}/1");
        using var answer = await http.GetAsync(address);
        Assert.Equal(("application/statuslist+jwt", "public, max-age=60"), (answer.Content.Headers.ContentType!.ToString(), answer.Headers.CacheControl!.ToString()));
        var token = await answer.Content.ReadAsStringAsync();
        Assert.True(StatusListToken.TryVerify(token, $"https://localhost/status-lists/{node.Organization}/1", IssuerOf(token), node.Clock.GetUtcNow(), new KnownDids(), out var list));
        Assert.Equal((2, 131_072), (list.Bits, list.Count));
        Assert.Equal(64, StatusListToken.BookOf(token)!.Length);
        using var again = new HttpRequestMessage(HttpMethod.Get, address) { Headers = { { "If-None-Match", answer.Headers.ETag!.Tag } } };
        using var same = await http.SendAsync(again);
        Assert.Equal(HttpStatusCode.NotModified, same.StatusCode);
    }

    [Fact]
    public async Task The_status_list_is_also_had_by_the_name_that_credentials_have_for_it()
    {
        const string ask = "query($uri: String!) { getStatusList(uri: $uri) }";
        using var http = new HttpClient();
        var served = await http.GetStringAsync(new Uri(node.Public.Endpoint, $"/status-lists/{node.Organization}/1"));
        Assert.Equal(served, (await node.Public.DataAsync(ask, new { uri = $"https://localhost/status-lists/{node.Organization}/1" })).GetProperty("getStatusList").GetString());
        Assert.Null((await node.Public.DataAsync(ask, new { uri = "https://localhost/status-lists/nobody/1" })).GetProperty("getStatusList").GetString());
    }

    [Theory]
    [InlineData("/status-lists/nobody/1", HttpStatusCode.NotFound)]
    [InlineData("/status-lists/a%2Fb/1", HttpStatusCode.NotFound)]
    [InlineData("/status-lists/nobody/2", HttpStatusCode.NotFound)]
    [InlineData("/status-lists/nobody", HttpStatusCode.NotFound)]
    public async Task What_is_no_status_list_is_not_found(string path, HttpStatusCode status)
    {
        using var http = new HttpClient();
        using var answer = await http.GetAsync(new Uri(node.Public.Endpoint, path));
        Assert.Equal((status, "application/problem+json"), (answer.StatusCode, answer.Content.Headers.ContentType!.MediaType));
    }

    [Fact]
    public async Task A_status_list_is_only_read()
    {
        using var answer = await node.Public.SendAsync(new StringContent("x"), to: new Uri(node.Public.Endpoint, $"/status-lists/{node.Organization}/1"));
        Assert.Equal(HttpStatusCode.MethodNotAllowed, answer.StatusCode);
    }

    /// <summary>The line of the issued index about a borrower's one credential.</summary>
    private async Task<IssuedCredential> IssuedAsync(ApiClient borrower)
    {
        var id = (await borrower.DataAsync("{ me { id } }")).GetProperty("me").GetProperty("id").GetString()!;
        using var opened = await node.Node.Wallets.OpenAsync(WalletGateway.IdOf(new TenantId(node.Organization), new ActorId(id)));
        return await IssuedAtAsync((int)Assert.Single(opened!.Credentials).Content.Status!.Index);
    }

    private async Task<IssuedCredential> IssuedAtAsync(int place) =>
        Assert.Single((await node.Node.Entities.Query<IssuedPage>(new IssuerQueries.GetIssuedAt(IssuingGateway.IdOf(new TenantId(node.Organization)), place)))!.Items);

    private async Task<string> ProofAsync(TestWallet wallet)
    {
        var issuer = $"https://localhost/openid4vci/{node.Organization}";
        using var answer = await wallet.PostAsync($"{issuer}/nonce");
        var nonce = TestWallet.Text(JsonDocument.Parse(await answer.Content.ReadAsStringAsync()).RootElement, "c_nonce");
        return KeyProof.Sign(issuer, nonce, wallet.Now, wallet.Signer);
    }

    private static string IssuerOf(string token) =>
        JsonDocument.Parse(System.Buffers.Text.Base64Url.DecodeFromChars(token.Split('.')[0])).RootElement.GetProperty("kid").GetString()!.Split('#')[0];

    private static string Move(string field) => $"mutation($file: String!, $p: String!) {{ {field}(commandId: \"{field}\", file: $file, passphrase: $p) {{ custodian }} }}";

    private static async Task<string?> MoveAsync(ApiClient borrower, string field, string file) =>
        (await borrower.DataAsync(Move(field), new { file, p = Passphrase })).GetProperty(field).GetProperty("custodian").GetString();

    private async Task<ApiClient> WithCredentialAsync(string phone)
    {
        var borrower = await node.MemberAsync("BORROWER", phone);
        var borrowerId = (await borrower.DataAsync("{ me { id } }")).GetProperty("me").GetProperty("id").GetString()!;
        await node.Admin.DataAsync("mutation($id: ID!, $credential: NewCredentialInput!) { issueVC(commandId: $id, credential: $credential) { id } }", new
        {
            id = $"w.{borrowerId}",
            credential = new { category = "ownership", borrowerId, claims = new { asset_type = "LIVESTOCK", quantity = "7", unit = "HEAD", encumbered = false, as_of = "2026-01-01" } },
        });
        return borrower;
    }
}
