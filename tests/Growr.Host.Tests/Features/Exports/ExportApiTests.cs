using System.Globalization;
using System.Net;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Exports;

public sealed class ExportApiTests(LendingHouse house)
{
    [Fact]
    public async Task Admins_take_away_what_happened_in_a_period_and_the_audit_log_knows_it()
    {
        var (borrower, person) = await house.BorrowerAsync("+254742000001", name: "Achieng Export");
        var loan = await house.AppliedAsync(borrower, person);
        await house.PaidOutAsync(borrower, loan);
        await house.Admin.DataAsync(
            $$"""mutation { addRepayment(commandId: "{{house.NewCommand()}}", loanKey: "{{loan}}", amount: { amount: "3500", currency: "KES" }, rail: MOBILE_MONEY, proof: "0099 EXPORT") { key } }"""
        );
        var today = house.Clock.Today.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        var row = (await RowsAsync(house.Admin, $"payments.csv?from={today}&until={today}")).Single(one =>
            one["Reference"] == "0099 EXPORT"
        );
        Assert.Equal(
            (today, "3500.00", "Achieng Export", "'+254742000001", "KES"),
            (row["Value date"], row["Amount"], row["Borrower"], row["Phone"], row["Currency"])
        );
        Assert.Equal(3500m, Sum(row, "Principal", "Interest", "Fees", "Penalties", "Deposit", "Credit"));
        Assert.Contains(await RowsAsync(house.Admin, "loans.csv"), one =>
            one["Loan"] == loan && one["Borrower"] == "Achieng Export"
        );
        Assert.Contains(await RowsAsync(house.Admin, "journal.csv?chart=full"), one => one["Account"] == "1190");
        Assert.DoesNotContain(await RowsAsync(house.Admin, "journal.csv?basis=cash"), one => one["Account"] == "1190");
        Assert.NotEmpty(await RowsAsync(house.Admin, "funding.csv"));
        Assert.Empty(await RowsAsync(house.Admin, "payments.csv?until=2020-12-31"));
        using var workbook = await AskAsync(house.Admin, "journal.xlsx", HttpMethod.Post);
        Assert.Equal(
            (HttpStatusCode.OK, "attachment; filename=\"journal.xlsx\""),
            (
                workbook.StatusCode,
                workbook
                    .Content.Headers.ContentDisposition!.ToString()
                    .Replace("filename=journal.xlsx", "filename=\"journal.xlsx\"", StringComparison.Ordinal)
            )
        );
        Assert.Equal("PK"u8.ToArray(), (await workbook.Content.ReadAsByteArrayAsync())[..2]);
        var noted = string.Join(' ', await house.Admin.ColumnAsync("auditLog", "target", "action: \"export\""));
        Assert.Contains("payments", noted, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_journal_balances_entry_by_entry()
    {
        var entries = (await RowsAsync(house.Admin, "journal.csv")).GroupBy(row => row["Entry"]).ToList();
        Assert.NotEmpty(entries);
        Assert.All(entries, entry =>
            Assert.Equal(entry.Sum(row => Sum(row, "Debit")), entry.Sum(row => Sum(row, "Credit")))
        );
        Assert.Equal(0m, (await RowsAsync(house.Admin, "balances.csv")).Sum(row => Sum(row, "Closing balance")));
    }

    [Fact]
    public async Task Others_get_no_export_and_what_is_mistyped_is_told()
    {
        foreach (
            var (client, status) in ((ApiClient, HttpStatusCode)[])
                [
                    (house.Agent, HttpStatusCode.Forbidden),
                    (house.Investor, HttpStatusCode.Forbidden),
                    (house.Operator, HttpStatusCode.Forbidden),
                    (house.Public, HttpStatusCode.Unauthorized),
                ]
        )
        {
            using var refused = await AskAsync(client, "payments.csv");
            Assert.Equal(status, refused.StatusCode);
        }
        foreach (
            var (path, status, told) in ((string, HttpStatusCode, string)[])
                [
                    ("payments.pdf", HttpStatusCode.NotFound, "payments.csv"),
                    ("people.csv", HttpStatusCode.NotFound, "journal"),
                    ("payments.csv?from=31.12.2025", HttpStatusCode.BadRequest, "2026-01-15"),
                    ("payments.csv?from=2026-02-01&until=2026-01-01", HttpStatusCode.BadRequest, "2026-02-01"),
                    ("payments.csv?untl=2026-01-01", HttpStatusCode.BadRequest, "untl"),
                    ("journal.csv?basis=money", HttpStatusCode.BadRequest, "accrual or cash"),
                    ("journal.csv?chart=basic", HttpStatusCode.BadRequest, "full chart"),
                    ("members.csv?until=2026-01-01", HttpStatusCode.BadRequest, "shows today"),
                    ("loans.csv?rows=1.1.0", HttpStatusCode.BadRequest, "one kind of row"),
                ]
        )
        {
            using var refused = await AskAsync(house.Admin, path);
            Assert.Equal(status, refused.StatusCode);
            Assert.Contains(told, await refused.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        }
        Assert.DoesNotContain(
            "Achieng",
            string.Concat((await RowsAsync(house.Stranger, "payments.csv")).SelectMany(row => row.Values)),
            StringComparison.Ordinal
        );
    }

    internal static Task<HttpResponseMessage> AskAsync(ApiClient client, string path, HttpMethod? method = null) =>
        client.SendAsync(null, method: method ?? HttpMethod.Get, to: new Uri(client.Endpoint, $"/export/{path}"));

    internal static async Task<List<Dictionary<string, string>>> RowsAsync(ApiClient client, string path)
    {
        using var answer = await AskAsync(client, path);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        using var reader = CsvHelper.CsvReader.Create(
            new StringReader((await answer.Content.ReadAsStringAsync()).TrimStart('\ufeff'))
        );
        reader.ReadHeader();
        var (rows, head) = (new List<Dictionary<string, string>>(), reader.Headers!.ToArray());
        while (reader.Read())
            rows.Add(
                head.Select((name, at) => (name, at)).ToDictionary(one => one.name, one => reader.GetString(one.at))
            );
        return rows;
    }

    private static decimal Sum(Dictionary<string, string> row, params string[] columns) =>
        columns.Sum(column => row[column].Length == 0 ? 0 : decimal.Parse(row[column], CultureInfo.InvariantCulture));
}
