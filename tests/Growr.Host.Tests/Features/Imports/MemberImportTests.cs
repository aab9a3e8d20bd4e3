using System.Net;
using System.Text;
using System.Text.Json;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Http.Forwarding;
using Microsoft.Data.Sqlite;

namespace Growr.Host.Tests.Features.Imports;

public sealed class MemberImportTests(ApiNode node) : MemberImportStories(node);

[Collection(typeof(PassedOnNodes))]
public sealed class PassedOnMemberImportTests(PassedOnApiNode node) : MemberImportStories(node);

public abstract class MemberImportStories(ApiNode node)
{
    private const string Unused = """columns={"No":"","Next of kin phone":""}""";

    private static readonly OfficeSheet Sheet = new(
        "Ahero Dairy Cooperative, tel. 0711 100 000",
        "Members as at 31/12/2025",
        "",
        "No|Member Name|Phone No.|Member No|Date Joined|Next of kin phone",
        "1|Amina Otieno|0711100001|M-001|15/03/2019|0722100001",
        "2|Jos\u00e9 \u00d1and\u00fa|+254 711 100 002|M-002|02/11/2020|",
        "3|Wanjiku  Kamau|254711100003|M-003|07/06/2021|",
        "4|Juma Odhiambo|711100004|4|01/02/2022|",
        "5|O'Brien, Mary|0711-100-005|0005||",
        "6||0711100006|M-006|15/03/2019|",
        "7|Peter Mwangi|07111|M-007|15/03/2019|",
        "8|Grace Akinyi|0711100001|M-008|15/03/2019|",
        "9|Ali Hassan|+255 712 345 678|M-009|29/02/2024|",
        "10|Ruth Chebet|2.54711E+11|M-010|15/03/2019|",
        "11|Samuel Kiptoo|0711100011|M-011|last year|",
        "12|Faith Chepkoech|0711100012||31/01/2024|",
        "",
        "Total 12",
        "Checked by the secretary"
    );

    [Theory]
    [InlineData("xlsx")]
    [InlineData("semicolons")]
    [InlineData("utf16")]
    public async Task A_list_is_looked_at_first_then_taken_once(string way)
    {
        var (_, admin) = await node.OrganizationAsync($"Members-{way}");
        var file = await Sheet.SavedAsync(way);

        var dry = await SendAsync(admin, file, $"?{Unused}");
        Assert.False(dry.GetProperty("isDone").GetBoolean());
        Assert.Equal((7, 0, 5, 2), Counts(dry));
        Assert.Equal(
            ["6 name", "7 phone", "8 phone", "10 phone", "11 since"],
            Rows(dry, "REFUSED").Select(row => $"{row.GetProperty("line").GetInt32() - 4} {Reason(row, "field")}")
        );
        Assert.Contains(
            "Line 5 has the same phone number. A member who shares a phone needs a card",
            Reason(Rows(dry, "REFUSED").ElementAt(2), "message"),
            StringComparison.Ordinal
        );
        Assert.Equal(1, await CountAsync(admin)); // the admin

        var done = await SendAsync(admin, file, $"?dryRun=false&{Unused}");
        Assert.True(done.GetProperty("isDone").GetBoolean());
        Assert.Equal((7, 0, 5, 2), Counts(done));
        Assert.Equal(
            [
                "+254711100001",
                "+254711100002",
                "+254711100003",
                "+254711100004",
                "+254711100005",
                "+255712345678",
                "+254711100012",
            ],
            Rows(done, "NEW").Select(row => row.GetProperty("phone").GetString())
        );
        Assert.Equal(8, await CountAsync(admin));

        Assert.Equal((0, 7, 5, 2), Counts(await SendAsync(admin, file, $"?dryRun=false&{Unused}")));
        var found = await admin.DataAsync(
            """{ members(first: 5, search: "m002") { edges { node { id name phone status membership { number since } } } } }"""
        );
        var member = Assert.Single(found.GetProperty("members").Nodes());
        Assert.Equal(
            """{"name":"José Ñandú","phone":"+254711100002","status":"INVITED","membership":{"number":"M-002","since":"2020-11-02"}}""",
            JsonSerializer.Serialize(
                member.EnumerateObject().Where(one => one.Name != "id").ToDictionary(one => one.Name, one => one.Value),
                Plain
            )
        );
        // Whoever was brought registers with a code like everybody else.
        var otp = (
            await admin.DataAsync(
                $$"""mutation { resendInvitation(commandId: "now-{{way}}", userId: "{{member.GetProperty("id").GetString()}}") { otp } }"""
            )
        )
            .GetProperty("resendInvitation")
            .GetProperty("otp")
            .GetString();
        if (way == "xlsx")
            await node.Public.SignedInAsync(
                "registerBorrower",
                $"""phone: "+254711100002", otp: "{otp}", pin: "{ApiClient.Pin}" """
            );
    }

    [Fact]
    public async Task Nothing_is_taken_of_a_list_with_a_fault_when_it_is_all_or_nothing()
    {
        var (_, admin) = await node.OrganizationAsync("AllOrNothing");
        var told = await SendAsync(
            admin,
            "name,phone\nAmina Otieno,0712200001\nJuma,none"u8.ToArray(),
            "?dryRun=false&allOrNothing=true"
        );
        Assert.False(told.GetProperty("isDone").GetBoolean());
        Assert.Equal(1, await CountAsync(admin));
        told = await SendAsync(
            admin,
            "name,phone\nAmina Otieno,0712200001"u8.ToArray(),
            "?dryRun=false&allOrNothing=true"
        );
        Assert.True(told.GetProperty("isDone").GetBoolean());
        Assert.Equal(2, await CountAsync(admin));
    }

    [Fact]
    public async Task Whoever_is_known_by_the_phone_or_the_number_is_not_taken_for_somebody_else()
    {
        var (_, admin) = await node.OrganizationAsync("KnownMembers");
        await node.MemberAsync("ORIGINATOR_AGENT", "+254712300001", by: admin);
        await SendAsync(
            admin,
            "name,phone,member no\nAmina Otieno,0712300002,0012\nJuma Ali,0712300003,13"u8.ToArray(),
            "?dryRun=false"
        );
        var told = await SendAsync(
            admin,
            """
            name,phone,member no,email
            An Agent,0712300001,1,
            Joseph Ouma,0712300002,,
            Otieno A.,0712300002,12,amina@example.com
            Juma Ali,0712300003,14,
            Juma Ali,0712300004,13,
            """u8.ToArray(),
            "?dryRun=false"
        );
        // The third line is refused only since the second one has its phone number.
        Assert.Equal(
            ["phone", "name", "phone", "number", "number"],
            Rows(told, "REFUSED").Select(row => Reason(row, "field"))
        );
        told = await SendAsync(
            admin,
            "name,phone,member no,email\nOtieno A.,0712300002,12,amina@example.com"u8.ToArray(),
            "?dryRun=false"
        );
        var row = Assert.Single(Rows(told, "COMPLETED"));
        Assert.Equal(
            """{"number":"0012","since":null,"email":"amina@example.com"}""",
            row.GetProperty("membership").GetRawText()
        );
    }

    [Fact]
    public async Task Only_admins_of_an_organization_bring_members_and_a_wrong_wish_is_named()
    {
        var list = "name,phone\nAmina Otieno,0712400001"u8.ToArray();
        var agent = await node.MemberAsync("ORIGINATOR_AGENT", "+254712400002");
        foreach (
            var (by, status) in ((ApiClient, HttpStatusCode)[])
                [
                    (node.Public, HttpStatusCode.Unauthorized),
                    (agent, HttpStatusCode.Forbidden),
                    (node.Operator, HttpStatusCode.Forbidden),
                ]
        )
        {
            using var answer = await by.SendAsync(
                new ByteArrayContent(list),
                to: new Uri(by.Endpoint, "/imports/members")
            );
            Assert.Equal(status, answer.StatusCode);
        }
        // Of an admin who is refused often, the log has only some of it.
        var (_, admin) = await node.OrganizationAsync("Wishes");
        foreach (
            var (query, said) in ((string, string)[])
                [("?dryRun=no", "Send dryRun=true"), ("?invite=true", "resendInvitation"), ("?locale=1", "such as en")]
        )
        {
            using var answer = await admin.SendAsync(
                new ByteArrayContent(list),
                to: new Uri(admin.Endpoint, $"/imports/members{query}")
            );
            Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
            Assert.Contains(said, await answer.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        }
        var log = await admin.DataAsync(
            """{ auditLog(first: 100, action: "importMembers") { edges { node { outcome } } } }"""
        );
        Assert.Contains("VALIDATION", log.GetRawText(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_import_that_fails_midway_is_in_the_audit_log_as_failed()
    {
        var (_, admin) = await node.OrganizationAsync("FailsMidway");
        var rows = Enumerable.Range(0, 150).Select(i => $"Member {i},0712{500_000 + i}");
        var list = Encoding.UTF8.GetBytes(string.Join('\n', rows.Prepend("name,phone")));
        await using var table = new SqliteConnection(
            $"Data Source={Path.Combine(node.Node.Settings.DataFolder, "accounts.db")};Pooling=False"
        );
        await table.OpenAsync();
        await using var change = table.CreateCommand();
        change.CommandText = """
            CREATE TRIGGER full BEFORE INSERT ON users
            WHEN NEW.Locale = 'sw-UG' AND (SELECT count(*) FROM users WHERE Locale = 'sw-UG') >= 100
            BEGIN SELECT RAISE(ABORT, 'full'); END
            """;
        await change.ExecuteNonQueryAsync();
        try
        {
            using var answer = await admin.SendAsync(
                new ByteArrayContent(list),
                to: new Uri(admin.Endpoint, "/imports/members?dryRun=false&locale=sw-UG")
            );
            Assert.True(answer.StatusCode >= HttpStatusCode.InternalServerError, $"{answer.StatusCode}");
        }
        finally
        {
            change.CommandText = "DROP TRIGGER full";
            await change.ExecuteNonQueryAsync();
        }
        Assert.Equal(101, await CountAsync(admin));
        var log = await admin.DataAsync(
            """{ auditLog(first: 100, action: "importMembers") { edges { node { outcome } } } }"""
        );
        Assert.Contains("FAILED", log.GetRawText(), StringComparison.Ordinal);
    }

    private static readonly JsonSerializerOptions Plain = new()
    {
        Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    private static (int New, int Known, int Refused, int Ignored) Counts(JsonElement told)
    {
        int Of(string outcome) => told.GetProperty("counts").GetProperty(outcome).GetInt32();
        return (Of("NEW"), Of("KNOWN"), Of("REFUSED"), Of("IGNORED"));
    }

    private static IEnumerable<JsonElement> Rows(JsonElement told, string outcome) =>
        told.GetProperty("rows").EnumerateArray().Where(row => row.GetProperty("outcome").GetString() == outcome);

    private static string? Reason(JsonElement row, string part) =>
        row.GetProperty("reason").GetProperty(part).GetString();

    private static async Task<int> CountAsync(ApiClient admin) =>
        (await admin.DataAsync("{ members(first: 1) { totalCount } }"))
            .GetProperty("members")
            .GetProperty("totalCount")
            .GetInt32();

    private static async Task<JsonElement> SendAsync(ApiClient by, byte[] file, string query)
    {
        using var answer = await by.SendAsync(
            new ByteArrayContent(file),
            to: new Uri(by.Endpoint, $"/imports/members{query}")
        );
        var text = await answer.Content.ReadAsStringAsync();
        Assert.True(answer.IsSuccessStatusCode, text);
        return JsonDocument.Parse(text).RootElement;
    }
}
