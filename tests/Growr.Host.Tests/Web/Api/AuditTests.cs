using System.Text.Json;

namespace Growr.Host.Tests.Web.Api;

public sealed class AuditTests(ApiNode node) : AuditStories(node);

[Collection(typeof(PostgreSqlNodes))]
public sealed class PostgreSqlAuditTests(PostgreSqlApiNode node) : AuditStories(node);

public abstract class AuditStories(ApiNode node)
{
    [Fact]
    public async Task What_an_admin_does_and_is_refused_stands_in_the_log_of_the_organization_without_persons()
    {
        // Others are refused so much at the same time that not each is noted.
        var (_, admin) = await node.OrganizationAsync("Audited");
        var borrower = await node.MemberAsync("BORROWER", "+254729000031", by: admin);
        var id = (await borrower.DataAsync("{ me { id } }")).GetProperty("me").GetProperty("id").GetString()!;
        await admin.DataAsync($$"""mutation { blockUser(commandId: "audit-1", userId: "{{id}}", reason: "A test") { id } }""");
        await admin.CodeAsync($$"""mutation { blockUser(commandId: "audit-2", userId: "{{id}}", reason: "A test") { id } }""");
        await borrower.With(null).CodeAsync($$"""mutation { loginByPhone(phone: "+254729000031", pin: "{{ApiClient.Pin}}") { accessToken } }""");
        var log = await LogAsync(admin);
        Assert.All(log, entry => Assert.True(entry.GetProperty("isIntact").GetBoolean()));
        Assert.Equal(Enumerable.Range(1, log.Count), log.Select(entry => entry.GetProperty("seq").GetInt32()));
        Assert.Equal(["addMember DONE", "blockUser DONE"], log.Where(entry => entry.GetProperty("target").GetString() == id).Select(What));
        Assert.Contains(log, entry => What(entry) == "registerBorrower DONE" && entry.GetProperty("actor").GetString() == id);
        Assert.Contains(log, entry => What(entry) == "blockUser ILLEGAL_STATE");
        foreach (var secret in (string[])["+254", "254729000031", "Some One", "audited.example"]) Assert.DoesNotContain(secret, string.Concat(log), StringComparison.Ordinal);
        Assert.DoesNotContain(await LogAsync(node.Stranger), entry => entry.ToString().Contains(id, StringComparison.Ordinal));
        Assert.DoesNotContain(await LogAsync(node.Operator), entry => entry.ToString().Contains(id, StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_log_is_searched_by_who_is_concerned_what_was_done_and_when()
    {
        var (_, admin) = await node.OrganizationAsync("Searched");
        foreach (var phone in (string[])["+254729000041", "+254729000042"])
        {
            var id = (await (await node.MemberAsync("BORROWER", phone, by: admin)).DataAsync("{ me { id } }")).GetProperty("me").GetProperty("id").GetString();
            await admin.DataAsync($$"""mutation { blockUser(commandId: "{{phone[1..]}}", userId: "{{id}}", reason: "A test") { id } }""");
        }
        var log = await LogAsync(admin);
        var last = log[^1];
        var borrower = last.GetProperty("target").GetString();
        await FindsAsync($"id: \"{borrower}\"", one => one.GetProperty("target").GetString() == borrower || one.GetProperty("actor").GetString() == borrower);
        await FindsAsync("action: \"blockUser\"", one => one.GetProperty("action").GetString() == "blockUser");
        await FindsAsync("action: \"blockUser\", id: \"nobody\"", _ => false);
        var at = last.GetProperty("at").GetDateTimeOffset();
        await FindsAsync($"from: \"{at:O}\"", one => one.GetProperty("at").GetDateTimeOffset() >= at);
        await FindsAsync($"until: \"{at:O}\"", one => one.GetProperty("at").GetDateTimeOffset() < at);

        async Task FindsAsync(string which, Func<JsonElement, bool> isMeant)
        {
            var found = await LogAsync(admin, $", {which}", first: 1);
            Assert.Equal(log.Where(isMeant).Select(one => one.ToString()), found.Select(one => one.ToString()));
        }
    }

    [Theory]
    [InlineData("first: 0")]
    [InlineData("first: 101")]
    [InlineData("after: \"-1\"")]
    [InlineData("after: \"9223372036854775807\"")]
    [InlineData("after: \"x\"")]
    [InlineData("id: \"a\\u0000b\"")]
    public async Task What_is_no_page_is_told_so(string page) => Assert.Equal("VALIDATION", await node.Admin.CodeAsync($$"""{ auditLog({{page}}) { edges { cursor } } }"""));

    private static string What(JsonElement entry) => $"{entry.GetProperty("action")} {entry.GetProperty("outcome")}";

    private static async Task<List<JsonElement>> LogAsync(ApiClient reader, string which = "", int first = 50)
    {
        var (log, after) = (new List<JsonElement>(), "0");
        while (true)
        {
            var page = (await reader.DataAsync($$"""{ auditLog(first: {{first}}, after: "{{after}}"{{which}}) { edges { cursor node { seq at actor action target outcome isIntact } } pageInfo { hasNextPage endCursor } } }""")).GetProperty("auditLog");
            log.AddRange(page.GetProperty("edges").EnumerateArray().Select(edge => edge.GetProperty("node")));
            if (!page.GetProperty("pageInfo").GetProperty("hasNextPage").GetBoolean()) return log;
            after = page.GetProperty("pageInfo").GetProperty("endCursor").GetString()!;
        }
    }
}
