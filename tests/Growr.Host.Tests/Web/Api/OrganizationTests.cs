using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Akka.Actor;
using Growr.Actors.Common;
using Growr.Features.Core;

namespace Growr.Host.Tests.Web.Api;

public sealed class OrganizationTests(ApiNode node) : OrganizationStories(node);

[Collection(typeof(PostgreSqlNodes))]
public sealed class PostgreSqlOrganizationTests(PostgreSqlApiNode node) : OrganizationStories(node);

public abstract class OrganizationStories(ApiNode node)
{
    [Fact]
    public async Task An_organization_is_made_with_its_first_admin_in_one_command()
    {
        string With(string name, string email, string admin = "Amina") => $$"""
            mutation { createOrganization(commandId: "make-{{name}}", organization: { name: "{{name}}", legalName: "{{name}} Ltd", kind: COOPERATIVE, country: "KE", timeZone: "Africa/Nairobi", currency: "KES" },
              admin: { name: "{{admin}}", email: "{{email}}" }) { id admin { otp user { type organizationId } } } }
            """;
        var made = (await node.Operator.DataAsync(With("Gilgil", "amina@gilgil.example"))).GetProperty("createOrganization");
        Assert.Equal(made.ToString(), (await node.Operator.DataAsync(With("Gilgil", "amina@gilgil.example"))).GetProperty("createOrganization").ToString());
        var admin = await node.Public.SignedInAsync("registerOriginator", $"""email: "amina@gilgil.example", otp: "{made.GetProperty("admin").GetProperty("otp")}", password: "{ApiClient.Password}" """);
        Assert.Equal(made.GetProperty("id").GetString(), (await admin.DataAsync("{ me { organizationId } }")).GetProperty("me").GetProperty("organizationId").GetString());
        // What cannot be done whole is not begun.
        foreach (var (document, code) in new[] { (With("Thika", "amina@gilgil.example"), "DUPLICATE"), (With("Thika", "x"), "VALIDATION"), (With("Thika", "amina@thika.example", " "), "VALIDATION") })
            Assert.Equal(code, await node.Operator.CodeAsync(document));
        Assert.DoesNotContain("Thika", await node.Operator.ColumnAsync("organizations", "name"));
    }

    [Fact]
    public async Task An_organization_whose_making_was_cut_short_is_in_nobodys_way_and_gets_its_books_by_the_same_command()
    {
        const string Make = """
            mutation { createOrganization(commandId: "make-Malaba", organization: { name: "Malaba", legalName: "Malaba Ltd", kind: COOPERATIVE, country: "KE", timeZone: "Africa/Nairobi", currency: "KES" }) { id } }
            """;
        var by = (await node.Operator.DataAsync("{ me { id } }")).GetProperty("me").GetProperty("id").GetString()!;
        var command = new CommandId($"api:{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{by}\0make-Malaba")).AsSpan(0, 20))}");
        var id = new AccountKeys(node.Node.Keys, node.Node.PersonKeys.Ring).MadeBy("organization", new ActorId(by), command);
        // Somebody else has the name of its books' actor, so they cannot open yet.
        var inTheWay = node.Node.Actors.ActorOf(Props.Empty, $"books-{id}");
        Assert.Equal("INTERNAL", await node.Operator.CodeAsync(Make));
        await node.Admin.DataAsync("{ books(first: 100) { edges { node { name } } } }");
        await inTheWay.GracefulStop(TimeSpan.FromSeconds(30));
        Assert.Equal(id, (await node.Operator.DataAsync(Make)).GetProperty("createOrganization").GetProperty("id").GetString());
        Assert.Contains(id, await node.Admin.ColumnAsync("books", "organizationId"));
    }

    [Fact]
    public async Task An_operator_goes_through_the_organizations_page_by_page()
    {
        var (seen, after) = (new List<string>(), "");
        for (var hasMore = true; hasMore;)
        {
            var page = (await node.Operator.DataAsync($$"""{ organizations(first: 1{{after}}) { edges { node { id } } pageInfo { hasNextPage endCursor } } }""")).GetProperty("organizations");
            seen.Add(Assert.Single(page.GetProperty("edges").EnumerateArray()).GetProperty("node").GetProperty("id").GetString()!);
            (hasMore, after) = (page.GetProperty("pageInfo").GetProperty("hasNextPage").GetBoolean(), $", after: \"{page.GetProperty("pageInfo").GetProperty("endCursor").GetString()}\"");
        }
        Assert.Equal(seen.Distinct(), seen);
        Assert.Subset(seen.ToHashSet(), new HashSet<string> { node.Organization, node.StrangeOrganization });
    }

    [Fact]
    public async Task An_admin_changes_what_the_organization_says_of_itself_if_nobody_did_meanwhile()
    {
        var (id, admin) = await node.OrganizationAsync("Update");
        var changed = await admin.DataAsync(Update("u1", 1, "name: \"Updated\", timeZone: \"Africa/Kampala\""));
        Assert.Equal("Updated Africa/Kampala Update Cooperative 2", Told(changed.GetProperty("updateOrganization")));
        Assert.Equal("CONFLICT", await admin.CodeAsync(Update("u2", 1, "name: \"Late\"")));
        Assert.Equal("Updated Africa/Kampala Update Cooperative 2", Told((await admin.DataAsync(Update("u1", 1, "name: \"Updated\", timeZone: \"Africa/Kampala\""))).GetProperty("updateOrganization")));
        Assert.Equal("CONFLICT", await admin.CodeAsync(Update("u1", 1, "name: \"Other\"")));
        Assert.Equal("DUPLICATE", await admin.CodeAsync(Update("u3", 2, "name: \"Bomet\"")));
        Assert.Equal("Updated", (await node.Operator.DataAsync($$"""{ organization(id: "{{id}}") { name } }""")).GetProperty("organization").GetProperty("name").GetString());
    }

    [Fact]
    public async Task An_organization_names_where_its_borrowers_ask_and_complain()
    {
        var (_, admin) = await node.OrganizationAsync("Helpful");
        string Change(int version, string contact) => $$"""
            mutation { updateOrganization(commandId: "help-{{version}}-{{contact.Length}}", expectedVersion: {{version}},
              changes: { helpContact: "{{contact}}" }) { helpContact } }
            """;
        Assert.Equal("VALIDATION", await admin.CodeAsync(Change(1, new string('x', 201))));
        Assert.Equal("VALIDATION", await admin.CodeAsync(Change(1, @"two\nlines")));
        foreach (var (version, contact, shown) in ((int, string, string?)[])[(1, " Call 0711 000 002 ", "Call 0711 000 002"), (2, "", null)])
            Assert.Equal(shown, (await admin.DataAsync(Change(version, contact))).GetProperty("updateOrganization").GetProperty("helpContact").GetString());
    }

    [Theory]
    [InlineData("name: \" \"")]
    [InlineData("country: \"Kenya\"")]
    [InlineData("timeZone: \"Mars/Olympus\"")]
    [InlineData("locale: \"!\"")]
    public async Task What_is_no_name_country_zone_or_language_is_refused(string changes) => Assert.Equal("VALIDATION", await node.Admin.CodeAsync(Update("bad", 1, changes)));

    [Fact]
    public async Task Everybody_sees_the_own_organization_and_no_other()
    {
        var borrower = await node.MemberAsync("BORROWER", "+254727000001");
        Assert.Equal(node.Organization, (await borrower.DataAsync("{ myOrganizations { id } }")).GetProperty("myOrganizations")[0].GetProperty("id").GetString());
        Assert.Equal(JsonValueKind.Object, (await borrower.DataAsync($$"""{ organization(id: "{{node.Organization}}") { id } }""")).GetProperty("organization").ValueKind);
        Assert.Equal(JsonValueKind.Null, (await borrower.DataAsync($$"""{ organization(id: "{{node.StrangeOrganization}}") { id } }""")).GetProperty("organization").ValueKind);
        Assert.Equal(0, (await (await node.InvestorAsync("nowhere@funds.example")).DataAsync("{ myOrganizations { id } }")).GetProperty("myOrganizations").GetArrayLength());
    }

    [Fact]
    public async Task Who_runs_the_node_sees_people_of_an_organization_while_its_admin_allows_it()
    {
        var (id, admin) = await node.OrganizationAsync("Oyugis");
        await node.MemberAsync("BORROWER", "+254734000001", by: admin);
        var ask = $$"""{ members(organizationId: "{{id}}") { edges { node { type } } } }""";
        Assert.DoesNotContain("BORROWER", $"{await node.Operator.DataAsync(ask)}", StringComparison.Ordinal);
        Assert.Equal("FORBIDDEN", await node.Operator.CodeAsync(Allow("s0", $"until: \"{node.Clock.GetUtcNow().AddHours(2):O}\"")));
        await admin.DataAsync(Allow("s1", $"until: \"{node.Clock.GetUtcNow().AddHours(2):O}\""));
        Assert.Contains("BORROWER", $"{await node.Operator.DataAsync(ask)}", StringComparison.Ordinal);
        Assert.DoesNotContain("BORROWER", $"{await node.Stranger.DataAsync(ask)}", StringComparison.Ordinal);
        var found = (await admin.DataAsync("""{ members(contact: "+254734000001") { edges { node { phone } } } }""")).GetProperty("members").GetProperty("edges");
        Assert.Equal("+254734000001", Assert.Single(found.EnumerateArray()).GetProperty("node").GetProperty("phone").GetString());
        Assert.Empty((await node.Stranger.DataAsync("""{ members(contact: "+254734000001") { edges { cursor } } }""")).GetProperty("members").GetProperty("edges").EnumerateArray());
        var counts = (await node.Operator.WholeListAsync("memberCounts", "organizationId type status count"))
            .Where(one => one.GetProperty("organizationId").GetString() == id);
        Assert.Equal(["BORROWER ACTIVE 1", "ORIGINATOR_ADMIN ACTIVE 1"], counts.Select(one => $"{one.GetProperty("type")} {one.GetProperty("status")} {one.GetProperty("count")}"));
        Assert.StartsWith("did:", (await admin.DataAsync($$"""{ organization(id: "{{id}}") { did } }""")).GetProperty("organization").GetProperty("did").GetString(), StringComparison.Ordinal);
        Assert.Contains("allowSupport", $"{await admin.DataAsync("{ auditLog { edges { node { action } } } }")}", StringComparison.Ordinal);
        await admin.DataAsync(Allow("s2", ""));
        Assert.DoesNotContain("BORROWER", $"{await node.Operator.DataAsync(ask)}", StringComparison.Ordinal);

        static string Allow(string command, string until) => $$"""mutation { allowSupport(commandId: "{{command}}", {{until}}) { supportUntil } }""";
    }

    [Fact]
    public async Task Everybody_sees_which_business_date_it_is()
    {
        var told = (await node.Admin.DataAsync("{ myOrganizations { businessDate } }")).GetProperty("myOrganizations")[0].GetProperty("businessDate").GetString();
        Assert.Equal($"{await node.Node.Dates.OfAsync(new TenantId(node.Organization)):yyyy-MM-dd}", told);
    }

    [Fact]
    public async Task Members_are_listed_page_by_page_by_type_and_status()
    {
        var (id, admin) = await node.OrganizationAsync("Listing");
        foreach (var phone in (string[])["+254727000011", "+254727000012", "+254727000013"]) await ApiNode.InviteAsync(admin, "BORROWER", phone, null);
        var agent = await node.MemberAsync("ORIGINATOR_AGENT", "+254727000014", by: admin);
        Assert.Equal(["BORROWER +254727000011", "BORROWER +254727000012"], await ListAsync(admin, "first: 2, type: BORROWER"));
        var cursor = (await admin.DataAsync("{ members(first: 2, type: BORROWER) { pageInfo { hasNextPage endCursor } } }")).GetProperty("members").GetProperty("pageInfo");
        Assert.True(cursor.GetProperty("hasNextPage").GetBoolean());
        Assert.Equal(["BORROWER +254727000013"], await ListAsync(admin, $"first: 2, type: BORROWER, after: \"{cursor.GetProperty("endCursor").GetString()}\""));
        Assert.Equal(["ORIGINATOR_ADMIN ", "ORIGINATOR_AGENT +254727000014"], await ListAsync(admin, "status: ACTIVE"));
        Assert.Equal("VALIDATION", await admin.CodeAsync("{ members(first: 101) { edges { cursor } } }"));
        Assert.Equal("VALIDATION", await admin.CodeAsync("{ members(after: \"nonsense\") { edges { cursor } } }"));

        await ApiNode.InviteAsync(agent, "BORROWER", "+254727000016", null);
        Assert.Equal(["BORROWER +254727000016"], await ListAsync(agent, "first: 9"));
        Assert.Empty(await ListAsync(agent, "type: ORIGINATOR_ADMIN"));
        Assert.Equal(["ORIGINATOR_ADMIN "], await ListAsync(node.Operator, $"organizationId: \"{id}\""));
        Assert.Empty(await ListAsync(node.Operator, $"organizationId: \"{id}\", type: BORROWER"));
        Assert.Empty(await ListAsync(node.Admin, $"organizationId: \"{id}\""));
        Assert.Equal("FORBIDDEN", await (await node.MemberAsync("BORROWER", "+254727000015", by: admin)).CodeAsync("{ members { edges { cursor } } }"));
    }

    [Fact]
    public async Task A_user_is_seen_by_himself_and_by_who_runs_the_organization()
    {
        var agent = await node.MemberAsync("ORIGINATOR_AGENT", "+254727000021");
        var borrower = await node.MemberAsync("BORROWER", "+254727000022", by: agent);
        var (agentId, borrowerId) = (await IdAsync(agent), await IdAsync(borrower));
        foreach (var (who, id, sees) in (ValueTuple<ApiClient, string, bool>[])
            [(borrower, borrowerId, true), (borrower, agentId, false), (agent, borrowerId, true), (agent, agentId, true), (node.Admin, agentId, true), (node.Stranger, borrowerId, false), (node.Operator, borrowerId, false), (node.Operator, await IdAsync(node.Admin), true)])
            Assert.Equal((id, sees), (id, (await who.DataAsync($$"""{ user(id: "{{id}}") { name } }""")).GetProperty("user").ValueKind == JsonValueKind.Object));
        Assert.Equal(JsonValueKind.Null, (await agent.DataAsync($$"""{ user(id: "{{await IdAsync(node.Admin)}}") { name } }""")).GetProperty("user").ValueKind);
    }

    [Fact]
    public async Task Who_leaves_is_out_at_once_and_may_be_invited_elsewhere()
    {
        var agent = await node.MemberAsync("ORIGINATOR_AGENT", "+254727000031");
        var id = await IdAsync(agent);
        Assert.Equal("NOT_FOUND", await node.Stranger.CodeAsync(Remove("leave-1", id)));
        Assert.Equal("NOT_FOUND", await node.Operator.CodeAsync(Remove("leave-1", id)));
        foreach (var _ in (int[])[1, 2]) Assert.Equal("LEFT", (await node.Admin.DataAsync(Remove("leave-1", id))).GetProperty("removeMember").GetProperty("status").GetString());
        Assert.False(await agent.IsInAsync());
        Assert.Equal("PIN_INVALID", await node.Public.CodeAsync($$"""mutation { loginByPhone(phone: "+254727000031", pin: "{{ApiClient.Pin}}") {{ApiClient.SignedIn}} }"""));
        Assert.Equal("ILLEGAL_STATE", await node.Admin.CodeAsync(Remove("leave-2", id)));
        Assert.Equal("ILLEGAL_STATE", await node.Admin.CodeAsync($$"""mutation { unblockUser(commandId: "leave-3", userId: "{{id}}", reason: "A test") { status } }"""));
        Assert.Equal("ILLEGAL_STATE", await node.Admin.CodeAsync($$"""mutation { resendInvitation(commandId: "leave-4", userId: "{{id}}") { otp } }"""));
        Assert.True(await (await node.MemberAsync("ORIGINATOR_AGENT", "+254727000031", by: node.Stranger)).IsInAsync());
    }

    [Fact]
    public async Task An_invitation_is_taken_back_and_its_code_opens_nothing()
    {
        var (id, otp) = await node.InviteAsync("BORROWER", "+254727000041");
        await node.Admin.DataAsync(Remove("back", id));
        Assert.Equal("OTP_INVALID", await node.Public.CodeAsync($$"""mutation { registerBorrower(phone: "+254727000041", otp: "{{otp}}", pin: "{{ApiClient.Pin}}") {{ApiClient.SignedIn}} }"""));
    }

    [Fact]
    public async Task The_last_admin_stays_and_so_does_a_borrower_who_has_registered()
    {
        var (id, first) = await node.OrganizationAsync("Leaving");
        var (firstId, borrower) = (await IdAsync(first), await node.MemberAsync("BORROWER", "+254727000051", by: first));
        Assert.Equal("ILLEGAL_STATE", await first.CodeAsync(Remove("last-1", firstId)));
        Assert.Equal("ILLEGAL_STATE", await first.CodeAsync(Remove("last-2", await IdAsync(borrower))));
        var (_, otp) = await ApiNode.InviteAsync(node.Operator, "ORIGINATOR_ADMIN", "second@leaving.example", id);
        Assert.Equal("ILLEGAL_STATE", await first.CodeAsync(Remove("last-3", firstId)));       // who was only invited runs nothing
        var second = await node.Public.SignedInAsync("registerOriginator", $"""email: "second@leaving.example", otp: "{otp}", password: "{ApiClient.Password}" """);
        await first.DataAsync(Remove("last-4", firstId));
        Assert.False(await first.IsInAsync());
        Assert.Equal("ILLEGAL_STATE", await second.CodeAsync(Remove("last-5", await IdAsync(second))));
    }

    [Fact]
    public async Task Two_admins_who_let_each_other_go_at_once_do_not_both_succeed()
    {
        var (id, first) = await node.OrganizationAsync("Quarrel");
        var (_, otp) = await ApiNode.InviteAsync(node.Operator, "ORIGINATOR_ADMIN", "second@quarrel.example", id);
        var second = await node.Public.SignedInAsync("registerOriginator", $"""email: "second@quarrel.example", otp: "{otp}", password: "{ApiClient.Password}" """);
        var (firstId, secondId) = (await IdAsync(first), await IdAsync(second));
        await Task.WhenAll(first.AskAsync(Remove("q1", secondId)), second.AskAsync(Remove("q2", firstId)));
        Assert.Single(new[] { await first.IsInAsync(), await second.IsInAsync() }, isIn => isIn);
    }

    [Fact]
    public async Task A_suspended_organization_has_no_admins_no_new_members_and_one_more_chance()
    {
        var (id, admin) = await node.OrganizationAsync("Suspended");
        var agent = await node.MemberAsync("ORIGINATOR_AGENT", "+254727000061", by: admin);
        var (_, otp) = await ApiNode.InviteAsync(admin, "BORROWER", "+254727000062", null);
        Assert.Equal("FORBIDDEN", await admin.CodeAsync(Step("suspend", "s0", id)));
        foreach (var _ in (int[])[1, 2]) Assert.Equal("SUSPENDED", (await node.Operator.DataAsync(Step("suspend", "s1", id))).GetProperty("suspendOrganization").GetProperty("status").GetString());
        Assert.Equal("ILLEGAL_STATE", await node.Operator.CodeAsync(Step("suspend", "s2", id)));
        Assert.False(await admin.IsInAsync());
        Assert.Equal("UNAUTHENTICATED", await node.Public.CodeAsync($$"""mutation { refreshToken(refreshToken: "{{admin.Refresh}}") {{ApiClient.SignedIn}} }"""));
        Assert.Equal("ORG_SUSPENDED", await node.Public.CodeAsync($$"""mutation { loginByEmail(email: "admin@suspended.example", password: "{{ApiClient.Password}}") {{ApiClient.SignedIn}} }"""));
        Assert.Equal("UNAUTHENTICATED", await node.Public.CodeAsync($$"""mutation { loginByEmail(email: "admin@suspended.example", password: "not the password") {{ApiClient.SignedIn}} }"""));
        Assert.Equal("ORG_SUSPENDED", await node.Public.CodeAsync($$"""mutation { registerBorrower(phone: "+254727000062", otp: "{{otp}}", pin: "{{ApiClient.Pin}}") {{ApiClient.SignedIn}} }"""));
        Assert.Equal("ORG_SUSPENDED", await node.Operator.CodeAsync($$"""mutation { addMember(commandId: "s3", member: { type: ORIGINATOR_ADMIN, organizationId: "{{id}}", name: "A", email: "a@suspended.example" }) { otp } }"""));
        Assert.Equal("ORG_SUSPENDED", await agent.CodeAsync("mutation { addMember(commandId: \"s4\", member: { type: BORROWER, name: \"A\", phone: \"+254727000063\" }) { otp } }"));
        Assert.Equal("FORBIDDEN", await agent.CodeAsync(Update("s5", 1, "name: \"x\"")));
        await node.Public.SignedInAsync("loginByPhone", $"""phone: "+254727000061", pin: "{ApiClient.Pin}" """);

        await node.Operator.DataAsync(Step("resume", "r1", id));
        Assert.Equal("ACTIVE", (await node.Operator.DataAsync(Step("suspend", "s1", id))).GetProperty("suspendOrganization").GetProperty("status").GetString());
        Assert.Equal("ILLEGAL_STATE", await node.Operator.CodeAsync(Step("resume", "r2", id)));
        await node.Public.SignedInAsync("loginByEmail", $"""email: "admin@suspended.example", password: "{ApiClient.Password}" """);
        Assert.True(await (await node.Public.SignedInAsync("registerBorrower", $"""phone: "+254727000062", otp: "{otp}", pin: "{ApiClient.Pin}" """)).IsInAsync());
        Assert.Equal("NOT_FOUND", await node.Operator.CodeAsync(Step("suspend", "s6", "nobody")));
    }

    [Fact]
    public async Task What_was_done_to_an_organization_is_in_the_audit_log()
    {
        var (id, admin) = await node.OrganizationAsync("Noted");
        await admin.DataAsync(Update("n1", 1, "legalName: \"Noted Society\""));
        await node.Operator.DataAsync(Step("suspend", "n2", id));
        var log = await AuditAsync(node, id);
        foreach (var entry in (string[])["createOrganization DONE", "addMember DONE", "updateOrganization DONE", "suspendOrganization DONE", "resumeOrganization DONE"]) Assert.Contains(entry, log, StringComparison.Ordinal);
        Assert.True(await IsInNodesLogAsync(node, "suspendOrganization", id));
    }

    /// <summary>Page after page: all tests of this node write there.</summary>
    private static async Task<bool> IsInNodesLogAsync(ApiNode node, string action, string target)
    {
        for (var after = (string?)null; ;)
        {
            var page = (await node.Operator.DataAsync("query($after: String) { auditLog(after: $after) { edges { node { action target } } pageInfo { hasNextPage endCursor } } }", new { after })).GetProperty("auditLog");
            if (page.GetProperty("edges").EnumerateArray().Select(edge => edge.GetProperty("node")).Any(entry => entry.GetProperty("action").GetString() == action && entry.GetProperty("target").GetString() == target)) return true;
            if (!page.GetProperty("pageInfo").GetProperty("hasNextPage").GetBoolean()) return false;
            after = page.GetProperty("pageInfo").GetProperty("endCursor").GetString();
        }
    }

    private static async Task<string> AuditAsync(ApiNode node, string organization)
    {
        await node.Operator.DataAsync(Step("resume", "n3", organization));
        var admin = await node.Public.SignedInAsync("loginByEmail", $"""email: "admin@noted.example", password: "{ApiClient.Password}" """);
        (admin, _, _) = await admin.WithSecondFactorAsync(node.Clock);
        return string.Join('\n', (await admin.DataAsync("{ auditLog { edges { node { action outcome } } } }")).GetProperty("auditLog").GetProperty("edges").EnumerateArray()
            .Select(edge => $"{edge.GetProperty("node").GetProperty("action").GetString()} {edge.GetProperty("node").GetProperty("outcome").GetString()}"));
    }

    private static async Task<string[]> ListAsync(ApiClient client, string arguments) =>
        [.. (await client.DataAsync($$"""{ members({{arguments}}) { edges { node { type phone } } } }""")).GetProperty("members").GetProperty("edges").EnumerateArray()
            .Select(edge => $"{edge.GetProperty("node").GetProperty("type").GetString()} {edge.GetProperty("node").GetProperty("phone").GetString()}")];

    private static async Task<string> IdAsync(ApiClient client) => (await client.DataAsync("{ me { id } }")).GetProperty("me").GetProperty("id").GetString()!;

    private static string Told(JsonElement organization) =>
        $"{organization.GetProperty("name").GetString()} {organization.GetProperty("timeZone").GetString()} {organization.GetProperty("legalName").GetString()} {organization.GetProperty("version").GetInt64()}";

    private static string Update(string command, int version, string changes) =>
        $$"""mutation { updateOrganization(commandId: "{{command}}", expectedVersion: {{version}}, changes: { {{changes}} }) { name timeZone legalName version } }""";

    private static string Remove(string command, string id) => $$"""mutation { removeMember(commandId: "{{command}}", userId: "{{id}}") { status } }""";

    private static string Step(string step, string command, string id) => $$"""mutation { {{step}}Organization(commandId: "{{command}}", id: "{{id}}", reason: "because") { status } }""";
}
