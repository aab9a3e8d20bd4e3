using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Identity.Issuing;

namespace Growr.Host.Tests.Web.Api;

public sealed class CredentialApiTests(ApiNode node)
{
    private const string Issue = "mutation($id: ID!, $credential: NewCredentialInput!) { issueVC(commandId: $id, credential: $credential) { id category statusIndex state expiresAt } }";

    [Fact]
    public async Task An_issuer_without_a_domain_name_is_told_what_a_new_key_needs()
    {
        var answer = await node.Admin.AskAsync("""mutation { rotateIssuerKey(commandId: "no-domain") }""");
        Assert.Contains("a domain name, not an IP address", answer.GetRawText(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_credential_is_issued_shown_for_a_request_and_found_good()
    {
        var (borrower, id) = await BorrowerAsync("+254730000001");
        var issued = await IssueAsync("ok", id);
        Assert.Equal(("kyc", "VALID"), (issued.GetProperty("category").GetString(), issued.GetProperty("state").GetString()));
        var held = Assert.Single((await borrower.DataAsync("{ listVC { id category issuer } }")).GetProperty("listVC").EnumerateArray());
        var details = await borrower.DataAsync("query($id: ID!) { getVCDetails(id: $id) { claims } }", new { id = held.GetProperty("id").GetString() });
        Assert.Equal("Amina", details.GetProperty("getVCDetails").GetProperty("claims").GetProperty("given_name").GetString());
        var request = await RequestAsync(borrower, "ok");
        var presentations = await PresentAsync(borrower, "ok", request);
        var result = await ValidateAsync("ok", id, request, presentations);
        Assert.True(result.GetProperty("isEligible").GetBoolean(), result.ToString());
        Assert.DoesNotContain("Amina", result.ToString(), StringComparison.Ordinal);
        Assert.DoesNotContain("checked_at", Claims(presentations), StringComparison.Ordinal);
        var used = Assert.Single((await borrower.DataAsync("{ creditRecord { uses { audience types } } }")).GetProperty("creditRecord").GetProperty("uses").EnumerateArray());
        Assert.Equal("kyc", used.GetProperty("types")[0].GetString());
    }

    [Fact]
    public async Task A_repeat_issues_nothing_twice_and_other_claims_under_its_id_are_a_conflict()
    {
        var (borrower, id) = await BorrowerAsync("+254730000002");
        Assert.Equal((await IssueAsync("twice", id)).ToString(), (await IssueAsync("twice", id)).ToString());
        Assert.Single((await borrower.DataAsync("{ listVC { id } }")).GetProperty("listVC").EnumerateArray());
        Assert.Equal("CONFLICT", await node.Admin.CodeAsync(Issue, new { id = $"twice.{id}", credential = Credential(id, name: "Other") }));
    }

    [Fact]
    public async Task A_revoked_credential_is_worth_nothing_from_then_on_and_a_suspended_one_until_it_is_resumed()
    {
        var (borrower, id) = await BorrowerAsync("+254730000003");
        var credential = (await IssueAsync("state", id)).GetProperty("id").GetString()!;
        Assert.Equal("VC_SUSPENDED", await StateAfterAsync("suspendVC", "UNDER_REVIEW"));
        Assert.Null(await StateAfterAsync("resumeVC", "REVIEW_OVER"));
        Assert.Equal("VC_REVOKED", await StateAfterAsync("revokeVC", "FACTS_CHANGED"));
        Assert.Equal("ILLEGAL_STATE", await node.Admin.CodeAsync(Set("resumeVC", "REVIEW_OVER", "late")));

        async Task<string?> StateAfterAsync(string field, string reason)
        {
            await node.Admin.DataAsync(Set(field, reason, field));
            var request = await RequestAsync(borrower, field);
            var result = await ValidateAsync(field, id, request, await PresentAsync(borrower, field, request));
            return result.GetProperty("checks").EnumerateArray().FirstOrDefault(check => !check.GetProperty("isOk").GetBoolean()) is { ValueKind: JsonValueKind.Object } failed
                ? failed.GetProperty("code").GetString()
                : null;
        }
        string Set(string field, string reason, string command) => $$"""mutation { {{field}}(commandId: "{{command}}", id: "{{credential}}", reason: {{reason}}) { state } }""";
    }

    [Fact]
    public async Task Of_several_credentials_one_that_counts_is_shown_unless_she_chooses_another()
    {
        var (borrower, id) = await BorrowerAsync("+254730000113");
        await IssueHerdAsync(validityMonths: 3);
        // Newer, and good for longer: by itself it would come first.
        var newest = await IssueHerdAsync(validityMonths: 6);
        await node.Admin.DataAsync($$"""mutation { suspendVC(commandId: "count.{{id}}", id: "{{newest}}", reason: UNDER_REVIEW) { state } }""");
        var held = (await borrower.DataAsync("{ listVC { id localStatus } }")).GetProperty("listVC");
        Assert.Equal(["VALID", "SUSPENDED"], held.EnumerateArray().Select(one => one.GetProperty("localStatus").GetString()));

        var offer = JsonSerializer.SerializeToNode(ProjectApiTests.Offer("Herds"))!;
        offer["eligibilityCriteria"] = """{"version":1,"credentials":[{"id":"herd","categories":["ownership"]}],"rule":{"==":[{"var":"herd.unit"},"HEAD"]}}""";
        var key = (await node.Admin.DataAsync(ProjectApiTests.Create, new { id = "herds", offer })).GetProperty("createProject").GetProperty("key").GetString()!;
        await ProjectApiTests.OpenAsync(node, key);
        Assert.True((await CheckAsync("best", null)).GetProperty("isEligible").GetBoolean());
        Assert.False((await CheckAsync("chosen", [held[1].GetProperty("id").GetString()!])).GetProperty("isEligible").GetBoolean());

        async Task<string?> IssueHerdAsync(int validityMonths) => (await node.Admin.DataAsync(Issue, new
        {
            id = $"{validityMonths}.{id}", credential = new { category = "ownership", borrowerId = id, validityMonths, claims = new { asset_type = "LIVESTOCK", quantity = "7", unit = "HEAD", encumbered = false, as_of = "2026-01-01" } },
        })).GetProperty("issueVC").GetProperty("id").GetString();

        async Task<JsonElement> CheckAsync(string command, string[]? credentials)
        {
            var request = (await borrower.DataAsync(RequestText, new { id = command, key })).GetProperty("createPresentationRequest").GetProperty("id").GetString()!;
            var shown = await borrower.DataAsync("mutation($id: ID!, $request: ID!, $credentials: [ID!]) { createVCPresentation(commandId: $id, requestId: $request, credentials: $credentials) { presentations { credentialId text } } }", new { id = command, request, credentials });
            return await ValidateAsync(command, id, request, shown.GetProperty("createVCPresentation").GetProperty("presentations"));
        }
    }

    [Fact]
    public async Task An_issuer_finds_what_a_borrower_holds_by_kind_and_standing()
    {
        var ((_, id), (_, other)) = (await BorrowerAsync("+254730000115"), await BorrowerAsync("+254730000116"));
        await IssueAsync("others", other);
        var issued = (await IssueAsync("found", id)).GetProperty("id").GetString();
        Assert.Equal([issued], await FoundAsync(node.Admin, "category: \"kyc\", state: VALID"));
        Assert.Empty(await FoundAsync(node.Admin, "category: \"ownership\""));
        Assert.Empty(await FoundAsync(node.Admin, "state: REVOKED"));
        Assert.Empty(await FoundAsync(node.Stranger, "state: VALID"));

        async Task<IEnumerable<string?>> FoundAsync(ApiClient client, string which) =>
            (await client.DataAsync($$"""{ listIssued(borrowerId: "{{id}}", {{which}}) { edges { node { id } } } }""")).GetProperty("listIssued").Nodes().Select(one => one.GetProperty("id").GetString());
    }

    [Fact]
    public async Task What_is_said_anew_ends_what_was_said_before_about_the_same()
    {
        var (borrower, id) = await BorrowerAsync("+254730000112");
        var before = await EndorseAsync("before", "did:web:neighbour.example", 5);
        await EndorseAsync("other", "did:web:buyer.example", 4);
        var now = await EndorseAsync("now", "did:web:neighbour.example", 1);

        // Nobody goes on showing the better one of before, nor gets it back by a late repeat.
        Assert.Equal(before, await EndorseAsync("before", "did:web:neighbour.example", 5));
        var held = (await borrower.DataAsync("{ listVC { id } }")).GetProperty("listVC").EnumerateArray().Select(one => one.GetProperty("id").GetString()).ToList();
        var strengths = new List<int>();
        foreach (var one in held)
            strengths.Add((await borrower.DataAsync("query($id: ID!) { getVCDetails(id: $id) { claims } }", new { id = one })).GetProperty("getVCDetails").GetProperty("claims").GetProperty("strength").GetInt32());
        Assert.Equal([1, 4], strengths.Order());
        Assert.Equal((CredentialState.Superseded, CredentialState.Valid), (await StateOfAsync(before), await StateOfAsync(now)));

        async Task<int> EndorseAsync(string command, string by, int strength) => (await node.Admin.DataAsync(Issue, new
        {
            id = $"{command}.{id}", credential = new { category = "social-endorsement", borrowerId = id, claims = new { endorser_did = by, relationship = "PEER", known_since = "2020-01-01", strength } },
        })).GetProperty("issueVC").GetProperty("statusIndex").GetInt32();

        async Task<CredentialState> StateOfAsync(int place) =>
            Assert.Single((await node.Node.Entities.Query<IssuedPage>(new IssuerQueries.GetIssuedAt(IssuingGateway.IdOf(new TenantId(node.Organization)), place)))!.Items).State;
    }

    [Fact]
    public async Task Claims_that_do_not_fit_the_category_are_named()
    {
        var (_, id) = await BorrowerAsync("+254730000004");
        var answer = await node.Admin.AskAsync(Issue, new { id = "faults", credential = new { category = "kyc", borrowerId = id, claims = new { given_name = "Amina", shoe_size = 38 } } });
        Assert.Equal("VALIDATION", ApiClient.CodeOf(answer));
        Assert.Contains("additional", answer.GetProperty("errors")[0].GetProperty("extensions").GetProperty("reasons").EnumerateArray().Select(reason => reason.GetString()));
    }

    [Fact]
    public async Task An_organization_says_which_credentials_it_issues_and_for_how_much()
    {
        const string set = "mutation($id: ID!, $isOpen: Boolean!, $price: MoneyInput) { setVCOffer(commandId: $id, category: \"savings-history\", isOpen: $isOpen, price: $price) { category } }";
        var (borrower, id) = await BorrowerAsync("+254730000077");
        Assert.Equal(9, (await borrower.DataAsync("{ vcOffers { category } }")).GetProperty("vcOffers").GetArrayLength());
        await node.Admin.DataAsync(set, new { id = "priced", isOpen = true, price = new { amount = "150", currency = "KES" } });
        Assert.Equal("150.00", (await borrower.DataAsync("""{ getOffer(category: "savings-history") { price { amount currency } } }""")).GetProperty("getOffer").GetProperty("price").GetProperty("amount").GetString());
        Assert.Equal("VALIDATION", await node.Admin.CodeAsync(set, new { id = "foreign", isOpen = true, price = new { amount = "150", currency = "UGX" } }));
        Assert.Equal("VALIDATION", await node.Admin.CodeAsync(set, new { id = "nothing", isOpen = true, price = new { amount = "0", currency = "KES" } }));
        Assert.Equal("FORBIDDEN", await borrower.CodeAsync(set, new { id = "own", isOpen = true }));

        await node.Admin.DataAsync(set, new { id = "shut", isOpen = false });
        Assert.Equal(JsonValueKind.Null, (await borrower.DataAsync("""{ getOffer(category: "savings-history") { price { amount } } }""")).GetProperty("getOffer").ValueKind);
        Assert.Equal("FORBIDDEN", await borrower.CodeAsync("""mutation { requestVC(commandId: "shut", category: "savings-history") { id } }"""));
        var claims = new { currency = "KES", months_observed = 12, deposits_count = 12, on_schedule_ratio = "0.9", first_deposit = "2025-01-01", last_deposit = "2025-12-01" };
        Assert.Equal("FORBIDDEN", await node.Admin.CodeAsync(Issue, new { id = "shut-issue", credential = new { category = "savings-history", borrowerId = id, claims } }));
        await node.Admin.DataAsync(set, new { id = "open", isOpen = true });
    }

    [Fact]
    public async Task A_borrower_learns_what_her_organization_issues()
    {
        var (borrower, _) = await BorrowerAsync("+254730000010");
        var offer = (await borrower.DataAsync("""{ getOffer(category: "ownership") { type validityMonths requiredClaims } getNothing: getOffer(category: "shoes") { type } }"""));
        Assert.Equal(("urn:growr:credential:ownership:1", 24, 5), (offer.GetProperty("getOffer").GetProperty("type").GetString(), offer.GetProperty("getOffer").GetProperty("validityMonths").GetInt32(), offer.GetProperty("getOffer").GetProperty("requiredClaims").GetArrayLength()));
        Assert.Equal(JsonValueKind.Null, offer.GetProperty("getNothing").ValueKind);
        var fields = (await borrower.DataAsync("""{ getOffer(category: "kyc") { fields { name kind isRequired isList choices } } }""")).GetProperty("getOffer").GetProperty("fields").EnumerateArray().Select(field => field.GetRawText()).ToArray();
        Assert.Contains("""{"name":"kyc_level","kind":"CHOICE","isRequired":true,"isList":false,"choices":["BASIC","STANDARD","ENHANCED"]}""", fields);
        Assert.Contains("""{"name":"address.country","kind":"TEXT","isRequired":false,"isList":false,"choices":[]}""", fields);
        Assert.Contains("""{"name":"birthdate","kind":"DATE","isRequired":true,"isList":false,"choices":[]}""", fields);
    }

    [Fact]
    public async Task A_borrower_asks_for_a_credential_and_waits_until_it_is_issued_or_declined()
    {
        var ((borrower, id), (other, otherId)) = (await BorrowerAsync("+254730000011"), await BorrowerAsync("+254730000012"));
        const string ask = """mutation { requestVC(commandId: "wish", category: "kyc") { id borrower category } }""";
        var wish = Assert.Single((await borrower.DataAsync(ask)).GetProperty("requestVC").EnumerateArray());
        Assert.Equal((id, "kyc"), (wish.GetProperty("borrower").GetString(), wish.GetProperty("category").GetString()));
        await other.DataAsync(ask);
        Assert.Equal([id, otherId], (await WaitingAsync(node.Admin)).Where(one => one == id || one == otherId));
        await IssueAsync("wished", id);
        Assert.Empty(await WaitingAsync(borrower));
        var left = (await node.Admin.DataAsync("{ vcRequests(first: 100) { edges { node { id borrower } } } }")).GetProperty("vcRequests").Nodes().Single(one => one.GetProperty("borrower").GetString() == otherId).GetProperty("id").GetString();
        var decline = $$"""mutation { declineVCRequest(commandId: "decline", id: "{{left}}") { id } }""";
        Assert.Equal("FORBIDDEN", await other.CodeAsync(decline));
        Assert.Equal("NOT_FOUND", await node.Stranger.CodeAsync(decline));
        var declined = (await node.Admin.DataAsync(decline)).ToString();
        Assert.Empty(await WaitingAsync(other));
        Assert.Equal(declined, (await node.Admin.DataAsync(decline)).ToString());       // sent again
        Assert.Equal("NOT_FOUND", await node.Admin.CodeAsync(decline.Replace("\"decline\"", "\"decline-2\"", StringComparison.Ordinal)));

        static async Task<IEnumerable<string?>> WaitingAsync(ApiClient client) => (await client.DataAsync("{ vcRequests(first: 100) { edges { node { borrower } } } }")).GetProperty("vcRequests").Nodes().Select(one => one.GetProperty("borrower").GetString());
    }

    [Fact]
    public async Task A_request_is_answered_once()
    {
        var (borrower, id) = await BorrowerAsync("+254730000005");
        await IssueAsync("once", id);
        var request = await RequestAsync(borrower, "once");
        var presentations = await PresentAsync(borrower, "once", request);
        Assert.True((await ValidateAsync("once", id, request, presentations)).GetProperty("isEligible").GetBoolean());
        Assert.Equal("VC_INVALID", await node.Admin.CodeAsync(Validate, Shown("again", id, request, presentations)));
    }

    [Fact]
    public async Task By_a_consent_her_organization_has_credentials_checked_without_her_until_she_takes_it_back()
    {
        var (borrower, id) = await BorrowerAsync("+254730000031");
        await IssueAsync("agreed", id);
        var own = await RequestAsync(borrower, "agreed");
        var key = (await node.Admin.DataAsync(ProjectApiTests.Create, new { id = "vc-project", offer = ProjectApiTests.Offer("Shown") })).GetProperty("createProject").GetProperty("key").GetString()!;
        var audience = (await borrower.DataAsync(RequestText, new { id = "agreed", key })).GetProperty("createPresentationRequest").GetProperty("audience").GetString();
        Assert.Equal("PIN_INVALID", await borrower.CodeAsync(Grant, new { c = Wanted("loan application", "kyc"), pin = "7391" }));
        var (right, otherPurpose, otherType) = (await GrantedAsync("loan application", "kyc"), await GrantedAsync("support", "kyc"), await GrantedAsync("loan application", "ownership"));

        foreach (var consent in (string[])["none", otherPurpose, otherType]) Assert.Equal("CONSENT_REQUIRED", await node.Admin.CodeAsync(Validate, ByConsent($"no-{consent[..4]}", own, consent)));
        var result = (await node.Admin.DataAsync(Validate, ByConsent("yes", own, right))).GetProperty("validateVC");
        Assert.True(result.GetProperty("isEligible").GetBoolean(), result.ToString());
        Assert.Equal(result.ToString(), (await node.Admin.DataAsync(Validate, ByConsent("yes", own, right))).GetProperty("validateVC").ToString());
        var used = Assert.Single((await borrower.DataAsync("{ creditRecord { uses { by consentId } } }")).GetProperty("creditRecord").GetProperty("uses").EnumerateArray());
        Assert.Equal(((await node.Admin.DataAsync("{ me { id } }")).GetProperty("me").GetProperty("id").GetString(), right), (used.GetProperty("by").GetString(), used.GetProperty("consentId").GetString()));

        await borrower.DataAsync("mutation($id: ID!) { revokeConsent(commandId: \"back\", id: $id) { did } }", new { id = right });
        Assert.Equal("CONSENT_REQUIRED", await node.Admin.CodeAsync(Validate, ByConsent("late", await RequestAsync(borrower, "agreed-2"), right)));

        object Wanted(string purpose, string type) => new { audience, purpose, types = new[] { type }, until = node.Clock.GetUtcNow().AddDays(3).ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", System.Globalization.CultureInfo.InvariantCulture) };
        async Task<string> GrantedAsync(string purpose, string type) =>
            (await borrower.DataAsync(Grant, new { c = Wanted(purpose, type), pin = ApiClient.Pin })).GetProperty("grantConsent").GetProperty("consents").EnumerateArray().Last().GetProperty("id").GetString()!;
        object ByConsent(string command, string requestId, string consentId) => new
        {
            id = $"{command}.{id}", shown = new { requestId, consentId, borrowerId = id, loan = new { amount = ProjectApiTests.Kes("30000"), duration = 6, instalment = ProjectApiTests.Kes("5300") } },
        };
    }

    [Fact]
    public async Task Nobody_but_the_borrower_sees_the_record_and_nobody_but_the_issuer_issues()
    {
        var (borrower, id) = await BorrowerAsync("+254730000006");
        foreach (var client in (ApiClient[])[node.Admin, node.Operator]) Assert.Equal("FORBIDDEN", await client.CodeAsync("{ listVC { id } }"));
        foreach (var client in (ApiClient[])[borrower, node.Operator]) Assert.Equal("FORBIDDEN", await client.CodeAsync(Issue, new { id = "no", credential = Credential(id) }));
        Assert.Equal("NOT_FOUND", await node.Stranger.CodeAsync(Issue, new { id = "no", credential = Credential(id) }));
        Assert.Equal("FORBIDDEN", await borrower.CodeAsync("{ listIssued { edges { cursor } } }"));
    }

    [Fact]
    public async Task What_the_record_lacks_is_named()
    {
        var (borrower, _) = await BorrowerAsync("+254730000007");
        var request = await RequestAsync(borrower, "lacks");
        Assert.Equal("VC_MISSING", await borrower.CodeAsync(Present, new { id = "lacks", request }));
    }

    [Fact]
    public async Task Another_organizations_request_does_not_exist()
    {
        var (borrower, _) = await BorrowerAsync("+254730000008");
        Assert.Equal("NOT_FOUND", await borrower.CodeAsync(Present, new { id = "stranger", request = "nobodys" }));
        var strange = (await node.Stranger.DataAsync(ProjectApiTests.Create, new { id = "vc-strange", offer = ProjectApiTests.Offer("Strange") })).GetProperty("createProject").GetProperty("key").GetString();
        Assert.Equal("NOT_FOUND", await borrower.CodeAsync(RequestText, new { id = "strange", key = strange }));
    }

    [Fact]
    public async Task The_issued_index_is_read_page_by_page()
    {
        var (_, id) = await BorrowerAsync("+254730000009");
        var made = new List<string?>();
        for (var i = 0; i < 3; i++) made.Add((await IssueAsync($"page-{i}", id)).GetProperty("id").GetString());
        var (seen, after) = (new List<string?>(), "");
        do
        {
            var page = (await node.Admin.DataAsync($$"""{ listIssued(first: 2{{(after.Length == 0 ? "" : $", after: \"{after}\"")}}) { edges { node { id } } pageInfo { hasNextPage endCursor } } }""")).GetProperty("listIssued");
            seen.AddRange(page.GetProperty("edges").EnumerateArray().Select(item => item.GetProperty("node").GetProperty("id").GetString()));
            after = page.GetProperty("pageInfo").GetProperty("hasNextPage").GetBoolean() ? page.GetProperty("pageInfo").GetProperty("endCursor").GetString()! : "";
        } while (after.Length > 0);
        Assert.Subset(seen.ToHashSet(), made.ToHashSet());
        Assert.Equal(seen.Distinct(), seen);
    }

    private const string RequestText = "mutation($id: ID!, $key: ID!) { createPresentationRequest(commandId: $id, projectKey: $key) { id nonce audience dcqlQuery expiresAt } }";
    private const string Present = "mutation($id: ID!, $request: ID!) { createVCPresentation(commandId: $id, requestId: $request) { presentations { credentialId text } } }";
    private static string Grant => $"mutation($c: NewConsentInput!, $pin: String!) {{ grantConsent(commandId: \"{Ids.NewRandom()}\", consent: $c, pin: $pin) {{ consents {{ id }} }} }}";
    private const string Validate = "mutation($id: ID!, $shown: VCToValidateInput!) { validateVC(commandId: $id, shown: $shown) { isEligible signature checks { check isOk code reason } } }";

    private async Task<(ApiClient Client, string Id)> BorrowerAsync(string phone)
    {
        var client = await node.MemberAsync("BORROWER", phone);
        return (client, (await client.DataAsync("{ me { id } }")).GetProperty("me").GetProperty("id").GetString()!);
    }

    private async Task<JsonElement> IssueAsync(string command, string borrower) =>
        (await node.Admin.DataAsync(Issue, new { id = $"{command}.{borrower}", credential = Credential(borrower) })).GetProperty("issueVC");

    private async Task<string> RequestAsync(ApiClient borrower, string command)
    {
        var key = (await node.Admin.DataAsync(ProjectApiTests.Create, new { id = "vc-project", offer = ProjectApiTests.Offer("Shown") })).GetProperty("createProject").GetProperty("key").GetString()!;
        await ProjectApiTests.OpenAsync(node, key);
        var request = (await borrower.DataAsync(RequestText, new { id = command, key })).GetProperty("createPresentationRequest");
        Assert.Equal("kyc", request.GetProperty("dcqlQuery").GetProperty("credentials")[0].GetProperty("id").GetString());
        return request.GetProperty("id").GetString()!;
    }

    private static async Task<JsonElement> PresentAsync(ApiClient borrower, string command, string request) =>
        (await borrower.DataAsync(Present, new { id = command, request })).GetProperty("createVCPresentation").GetProperty("presentations");

    private async Task<JsonElement> ValidateAsync(string command, string borrower, string request, JsonElement presentations) =>
        (await node.Admin.DataAsync(Validate, Shown(command, borrower, request, presentations))).GetProperty("validateVC");

    private static object Shown(string command, string borrowerId, string requestId, JsonElement presentations) => new
    {
        id = $"{command}.{borrowerId}",
        shown = new { requestId, presentations, borrowerId, loan = new { amount = ProjectApiTests.Kes("30000"), duration = 6, instalment = ProjectApiTests.Kes("5300") } },
    };

    private static object Credential(string borrowerId, string name = "Amina") => new
    {
        category = "kyc", borrowerId,
        claims = new { given_name = name, family_name = "Wanjiru", birthdate = "1990-05-01", kyc_level = "STANDARD", aml_clear = true, checked_at = "2026-01-10", address = new { country = "KE" } },
    };

    // What the disclosures say, of presentations on their way.
    private static string Claims(JsonElement presentations) => string.Join('\n', presentations.EnumerateArray()
        .SelectMany(one => one.GetProperty("text").GetString()!.Split('~')[1..^1]).Select(part => System.Text.Encoding.UTF8.GetString(System.Buffers.Text.Base64Url.DecodeFromChars(part))));
}
