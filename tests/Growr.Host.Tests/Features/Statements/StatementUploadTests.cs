using System.Net;
using System.Text;
using System.Text.Json;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Statements;

public sealed class StatementUploadTests(LendingHouse house)
{
    private const string Rows =
        "date,amount,currency,reference\n2026-01-12,77,KES,up-1\n2026-01-12,-5,KES,up-2\n2026-01-12,x,KES,up-3\n2026-01-12,9,KES,up-4\n";

    [Fact]
    public async Task A_file_is_read_as_the_body_or_in_a_form_like_the_text_in_the_query()
    {
        var (status, told) = await SendAsync(
            house.Admin,
            new ByteArrayContent(Encoding.Unicode.GetBytes("\uFEFF" + Rows))
        );
        Assert.Equal(HttpStatusCode.OK, status);
        Assert.Equal(
            (3, 1),
            (
                told.GetProperty("counts").GetProperty("UNMATCHED").GetInt32(),
                told.GetProperty("counts").GetProperty("SKIPPED").GetInt32()
            )
        );
        Assert.Equal(["up-1", "up-2", "up-4"], References(told));
        Assert.Equal(4, told.GetProperty("skipped")[0].GetProperty("line").GetInt32());
        using var form = new MultipartFormDataContent
        {
            { new StringContent("1"), "first" },
            { new StringContent(Rows), "file", "Statement January.csv" },
        };
        (_, told) = await SendAsync(house.Admin, form, "?after=1");
        Assert.Equal(["up-2"], References(told));
        Assert.Equal(2, told.GetProperty("next").GetInt32());
    }

    [Fact]
    public async Task Entries_are_shown_part_by_part_and_by_what_became_of_them()
    {
        var (_, told) = await SendAsync(house.Admin, new StringContent(Rows), "?first=2&after=2");
        Assert.Equal(["up-4"], References(told));
        Assert.Equal(JsonValueKind.Null, told.GetProperty("next").ValueKind);
        (_, told) = await SendAsync(house.Admin, new StringContent(Rows), "?outcome=MATCHED,AWAITED");
        Assert.Empty(References(told));
    }

    [Fact]
    public async Task A_program_says_what_the_columns_of_one_file_contain()
    {
        const string statement = "Wann,Amount,Netto,Wofuer\n2026-01-12,900,880,up-9";
        var columns = Uri.EscapeDataString("""{"Wann": "DATE", "Netto": "MONEY_OUT", "Wofuer": "REFERENCE"}""");
        var (status, told) = await SendAsync(house.Admin, new StringContent(statement), $"?columns={columns}");
        Assert.Equal(HttpStatusCode.OK, status);
        Assert.Equal("880.00", LendingHouse.TextOf(told.GetProperty("entries")[0], "entry", "amount", "amount"));
        Assert.Equal(["DATE", null, "MONEY_OUT", "REFERENCE"],
            told.GetProperty("columns").EnumerateArray().Select(one => one.GetProperty("contains").GetString()));
        var asked = await house.Admin.DataAsync("""
            query($statement: String!) { reconcile(statement: $statement, columns: [{heading: "Wann", contains: DATE},
                {heading: "Wofuer", contains: REFERENCE}]) { entries { entry { references } } } }
            """, new { statement });
        Assert.Equal(["up-9"], References(asked.GetProperty("reconcile")));
    }

    [Fact]
    public async Task An_entry_has_the_day_of_the_organization()
    {
        var (_, told) = await SendAsync(
            house.Admin, new StringContent("date,amount,reference\n2026-01-09T21:40:00Z,5,a"));
        Assert.Equal("2026-01-10", LendingHouse.TextOf(told.GetProperty("entries")[0], "entry", "on"));
    }

    [Fact]
    public async Task What_cannot_be_read_is_refused_with_what_to_do()
    {
        foreach (
            var (content, query, field, says) in (ValueTuple<HttpContent, string, string, string>[])
                [
                    (new StringContent(""), "", "statement", "empty"),
                    (new StringContent("date,amount,reference\n03/01/2025,1,a"), "", "dateOrder", "Send dateOrder"),
                    (new StringContent(Rows), "?dateOrder=SIDEWAYS", "dateOrder", "DAY_FIRST, MONTH_FIRST"),
                    (new StringContent(Rows), "?first=0", "first", "1 to 50000"),
                    (new MultipartFormDataContent { { new StringContent("1"), "first" } }, "", "statement", "one file"),
                ]
        )
        {
            var (status, told) = await SendAsync(house.Admin, content, query);
            Assert.Equal((HttpStatusCode.BadRequest, "VALIDATION"), (status, LendingHouse.TextOf(told, "code")));
            Assert.Equal(field, LendingHouse.TextOf(told, "field"));
            Assert.Contains(says, LendingHouse.TextOf(told, "message"), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Only_who_may_reconcile_may_send_a_file()
    {
        Assert.Equal(HttpStatusCode.Unauthorized, (await SendAsync(house.Public, new StringContent(Rows))).Status);
        // Of somebody who is refused often in one minute the log keeps only some.
        var agent = await house.MemberAsync("ORIGINATOR_AGENT", "+254741000091");
        foreach (var client in (ApiClient[])[agent, house.Investor, house.Operator])
            Assert.Equal(HttpStatusCode.Forbidden, (await SendAsync(client, new StringContent(Rows))).Status);
        using var read = await house.Admin.SendAsync(
            null,
            method: HttpMethod.Get,
            to: new Uri(house.Admin.Endpoint, "/statements")
        );
        Assert.Equal(HttpStatusCode.MethodNotAllowed, read.StatusCode);
        Assert.Contains("FORBIDDEN", await house.Admin.ColumnAsync("auditLog", "outcome", "action: \"reconcile\""));
    }

    [Fact, Slow]
    public async Task A_file_far_larger_than_a_query_is_read_and_one_with_too_many_entries_refused()
    {
        string Many(int count) =>
            "date,amount,reference\n"
            + string.Concat(Enumerable.Range(0, count).Select(i => $"2026-01-12,1,many-{i}\n"));
        var (status, told) = await SendAsync(house.Admin, new StringContent(Many(50_000)), "?first=50000");
        Assert.Equal((HttpStatusCode.OK, 50_000), (status, told.GetProperty("entries").GetArrayLength()));
        (status, told) = await SendAsync(house.Admin, new StringContent(Many(50_001)));
        Assert.Equal(HttpStatusCode.BadRequest, status);
        Assert.Contains(
            "At most 50000 entries are read from one file. Export shorter periods",
            LendingHouse.TextOf(told, "message"),
            StringComparison.Ordinal
        );
    }

    private static IEnumerable<string?> References(JsonElement told) =>
        told.GetProperty("entries")
            .EnumerateArray()
            .Select(one => one.GetProperty("entry").GetProperty("references")[0].GetString());

    private static async Task<(HttpStatusCode Status, JsonElement Told)> SendAsync(
        ApiClient by,
        HttpContent content,
        string query = ""
    )
    {
        using var answer = await by.SendAsync(content, to: new Uri(by.Endpoint, $"/statements{query}"));
        return (answer.StatusCode, JsonDocument.Parse(await answer.Content.ReadAsStringAsync()).RootElement);
    }
}
