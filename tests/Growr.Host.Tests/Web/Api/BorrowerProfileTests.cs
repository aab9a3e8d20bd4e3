using System.Text.Json;

namespace Growr.Host.Tests.Web.Api;

public sealed class BorrowerProfileTests(ApiNode node)
{
    private const string Form = """{ consentVersion: "2026-01", fields: [{ name: "village", kind: TEXT }, { name: "birthYear", kind: YEAR }] }""";

    [Fact]
    public async Task A_borrower_says_of_herself_what_is_asked_once_she_has_agreed_and_others_see_it_for_a_reason()
    {
        var (_, admin) = await node.OrganizationAsync("Kendu");
        var (agent, other) = (await node.MemberAsync("ORIGINATOR_AGENT", "+254733000001", by: admin), await node.MemberAsync("ORIGINATOR_AGENT", "+254733000002", by: admin));
        var borrower = await node.MemberAsync("BORROWER", "+254733000003", by: agent);
        Assert.Equal("VALIDATION", await borrower.CodeAsync(Update("a1", 1, """profile: [{ field: "village", value: "Kendu Bay" }]""")));       // nothing is asked yet
        await admin.DataAsync($$"""mutation { updateOrganization(commandId: "form", expectedVersion: 1, changes: { profileForm: {{Form}} }) { profileForm { fields { name } } } }""");
        Assert.Equal("CONSENT_REQUIRED", await borrower.CodeAsync(Update("a2", 1, """profile: [{ field: "village", value: "Kendu Bay" }]""")));
        Assert.Equal("VALIDATION", await borrower.CodeAsync(Update("a3", 1, """consentVersion: "2025-01" """)));
        const string Said = """consentVersion: "2026-01", profile: [{ field: "birthYear", value: "1991" }, { field: "village", value: "Kendu Bay" }]""";
        for (var i = 0; i < 2; i++)
            Assert.Equal("""[{"field":"village","value":"Kendu Bay"},{"field":"birthYear","value":"1991"}]""", Answers(await borrower.DataAsync(Update("a4", 1, Said)), "updateUser"));
        Assert.Equal("VALIDATION", await borrower.CodeAsync(Update("a5", 2, """profile: [{ field: "religion", value: "x" }]""")));
        var me = (await borrower.DataAsync("{ me { id consentVersion consentAt profile { field value } } }")).GetProperty("me");
        Assert.Equal(("2026-01", 2), (me.GetProperty("consentVersion").GetString(), me.GetProperty("profile").GetArrayLength()));

        var id = me.GetProperty("id").GetString()!;
        Assert.Equal(JsonValueKind.Null, (await admin.DataAsync($$"""{ user(id: "{{id}}") { profile { value } } }""")).GetProperty("user").GetProperty("profile").ValueKind);
        Assert.DoesNotContain("Kendu Bay", $"{await admin.DataAsync("{ members { edges { node { profile { value } } } } }")}", StringComparison.Ordinal);
        foreach (var (client, code) in new[] { (node.Stranger, "NOT_FOUND"), (node.Operator, "NOT_FOUND"), (other, "NOT_FOUND"), (borrower, "NOT_FOUND"), (node.Public, "UNAUTHENTICATED") })
            Assert.Equal(code, await client.CodeAsync(Show(id)));
        foreach (var client in (ApiClient[])[agent, admin]) Assert.Contains("Kendu Bay", Answers(await client.DataAsync(Show(id)), "showProfile"), StringComparison.Ordinal);
        var noted = (await admin.DataAsync("{ auditLog { edges { node { action target reason outcome isIntact } } } }")).GetProperty("auditLog").GetProperty("edges").EnumerateArray().Select(edge => $"{edge.GetProperty("node")}").ToList();
        Assert.Equal(2, noted.Count(entry => entry == $$"""{"action":"showProfile","target":"{{id}}","reason":"VISIT","outcome":"DONE","isIntact":true}"""));
        Assert.DoesNotContain(noted, entry => entry.Contains("\"isIntact\":false", StringComparison.Ordinal));
    }

    [Fact]
    public async Task An_admin_corrects_answers_but_agrees_for_nobody()
    {
        var (_, admin) = await node.OrganizationAsync("Kisii");
        await admin.DataAsync($$"""mutation { updateOrganization(commandId: "form", expectedVersion: 1, changes: { profileForm: {{Form}} }) { version } }""");
        var borrower = await node.MemberAsync("BORROWER", "+254733000011", by: admin);
        var id = (await borrower.DataAsync("{ me { id } }")).GetProperty("me").GetProperty("id").GetString()!;
        Assert.Equal("CONSENT_REQUIRED", await admin.CodeAsync(Update("b1", 1, """profile: [{ field: "village", value: "Keroka" }]""", id)));
        Assert.Equal("VALIDATION", await admin.CodeAsync(Update("b2", 1, """consentVersion: "2026-01" """, id)));
        await borrower.DataAsync(Update("b3", 1, """consentVersion: "2026-01" """));
        Assert.Equal(JsonValueKind.Null, (await admin.DataAsync(Update("b4", 2, """profile: [{ field: "village", value: "Keroka" }]""", id))).GetProperty("updateUser").GetProperty("profile").ValueKind);
        Assert.Equal("""[{"field":"village","value":"Keroka"}]""", Answers(await borrower.DataAsync("{ me { profile { field value } } }"), "me"));
        await borrower.DataAsync(Update("b5", 3, """profile: [{ field: "village" }]"""));
        Assert.Equal("[]", Answers(await borrower.DataAsync("{ me { profile { field value } } }"), "me"));

        await borrower.DataAsync(Update("b6", 4, """profile: [{ field: "village", value: "Keroka" }]"""));
        await admin.DataAsync($$"""mutation { eraseUser(commandId: "b7", userId: "{{id}}") { erasedAt } }""");
        Assert.Equal("[]", Answers(await admin.DataAsync(Show(id)), "showProfile"));
    }

    [Fact]
    public async Task A_borrower_who_registers_has_a_did_that_others_are_not_told()
    {
        var (id, otp) = await node.InviteAsync("BORROWER", "+254733000021");
        var came = (await node.Public.DataAsync($$"""mutation { registerBorrower(phone: "+254733000021", otp: "{{otp}}", pin: "{{ApiClient.Pin}}") { accessToken user { did } } }""")).GetProperty("registerBorrower");
        var (borrower, did) = (node.Public.With(came.GetProperty("accessToken").GetString()), came.GetProperty("user").GetProperty("did").GetString());
        Assert.StartsWith("did:key:", did, StringComparison.Ordinal);
        Assert.Equal((did, did), ((await borrower.DataAsync("{ me { did } }")).GetProperty("me").GetProperty("did").GetString(), (await borrower.DataAsync("{ creditRecord { did } }")).GetProperty("creditRecord").GetProperty("did").GetString()));
        Assert.Equal(JsonValueKind.Null, (await node.Admin.DataAsync($$"""{ user(id: "{{id}}") { did } }""")).GetProperty("user").GetProperty("did").ValueKind);
    }

    private static string Answers(JsonElement data, string field) => data.GetProperty(field).GetProperty("profile").GetRawText();

    private static string Update(string command, int version, string changes, string? user = null) =>
        $$"""mutation { updateUser(commandId: "{{command}}", expectedVersion: {{version}}, {{(user is null ? "" : $"userId: \"{user}\", ")}}changes: { {{changes}} }) { profile { field value } } }""";

    private static string Show(string id) => $$"""mutation { showProfile(commandId: "{{Growr.Actors.Common.Ids.NewRandom()}}", userId: "{{id}}", reason: VISIT) { profile { field value } } }""";
}
