using System.Globalization;
using System.IO.Compression;
using System.Net;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Growr.Host.Tests.Features.Documents;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Features.Tenancy;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals.Lending;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>The pages Month end and Reports, and their files.</summary>
public sealed partial class MonthPageTests(LendingHouse house)
{
    private const string January = "office/month?month=2026-01", Days = "from=2026-01-01&until=2026-01-31";

    [Fact]
    public async Task A_closed_month_keeps_its_files_after_a_late_payment_an_import_a_new_table_and_an_erasure()
    {
        var sandbox = await Sandbox.OpenAsync(house, "Closers", "+254768290001");
        var borrower = await sandbox.BorrowerAsync("+254768290002");
        var (loan, admin) = (await sandbox.LentAsync(borrower), PageClient.Of(sandbox.Admin));
        var colleague = await house.MemberAsync("ORIGINATOR_ADMIN", "second@closers.example", by: sandbox.Admin);
        var second = PageClient.Of(colleague);
        (await admin.GetAsync("office/month")).Says("It can be closed from 1 Feb 2026.");
        (await admin.GetAsync(January)).Says("More cash was paid out than came in.");
        await SendAsync(admin, "move", "It is now 4 Feb 2026", "to=2026-02-04");
        await sandbox.ChooseStrictAsync();
        await SendAsync(admin, "propose:", "Another admin must confirm it.");
        (await second.GetAsync(January)).Says("One person could use both your accounts.");
        await sandbox.DoAsync("confirmAdmin", $"userId: \"{await colleague.IdAsync()}\"", "{ id }", house.Operator);
        await SendAsync(second, "reject:", "still open");
        await SendAsync(admin, "propose:", "Jan 2026 now waits for a second admin.");
        await SendAsync(second, "close:", "You have closed Jan 2026.", "checked=yes");
        string[] places = [$"{January}&as=pdf", $"{January}&as=xlsx", $"export/balances.csv?{Days}"];
        var files = await Task.WhenAll(places.Select(place => BytesAsync(sandbox.Admin, place)));
        await AllShowTheSameAsync(sandbox.Admin, January);

        await sandbox.DoAsync("addRepayment", $$"""
            loanKey: "{{loan}}", amount: { amount: "100", currency: "KES" }, rail: BANK, proof: "LATE-1",
            valueDate: "2026-01-20"
            """);
        await ImportAsync(sandbox, "members?dryRun=false", "name,phone,member no\nOld Member,0768290003,OM-1");
        await ImportAsync(sandbox, $"loans?projectKey={sandbox.Project}&on=2026-01-20&dryRun=false",
            "member no,loan no,loan amount,instalments,paid out on,principal owed,next due date\n"
            + "OM-1,OM-L1,12000,12,2026-01-15,12000,2026-02-15", colleague);
        (await admin.PostAsync(January, "provisions", "ratePerforming=101", "suspendFromDays=9")).Says("at most 100");
        string[] table = ["ratePerforming=2,5", "daysLoss=91", "rateLoss=100%", "suspendFromDays=91"];
        await SendAsync(second, "provisions", "It is proposed.", table);
        await SendAsync(admin, "provisions", "are saved", table);
        var february = await admin.GetAsync("office/month");
        Assert.All(["Performing (0 to 90 days)", "2 loans", "The principal agrees"], february.Says);
        await sandbox.MoveAsync(new(2026, 2, 14));
        var payoff = LendingHouse.TextOf(await sandbox.Admin.DataAsync(
            $$"""{ getPayoff(key: "{{loan}}") { amount { amount } } }"""), "getPayoff", "amount", "amount");
        await sandbox.DoAsync("addRepayment",
            $$"""loanKey: "{{loan}}", amount: { amount: "{{payoff}}", currency: "KES" }, rail: BANK, proof: "AL1" """);
        await sandbox.Admin.EraseEarlyAsync(await borrower.IdAsync(), colleague);

        Assert.Equal(files, await Task.WhenAll(places.Select(place => BytesAsync(sandbox.Admin, place))));
        Assert.Contains(",2026-02-04,1020,Bank,100.00,", await CsvAsync(sandbox, "journal.csv"));
        Assert.Contains("LATE-1", await CsvAsync(sandbox, "payments.csv?from=2026-02-01"));
        Assert.DoesNotContain("768290002", await CsvAsync(sandbox, $"loans.csv?{Days}"));
        Assert.Equal(403, (await PageClient.Of(sandbox.Agent).GetAsync(January)).Status);
    }

    [Fact]
    public async Task Reports_and_the_list_of_loans_show_the_last_day_of_their_period()
    {
        const string february = "from=2026-02-01&until=2026-02-28", place = $"office/reports?{february}";
        var sandbox = await Sandbox.OpenAsync(house, "Looking", "+254768290011");
        var loan = await sandbox.LentAsync(await sandbox.BorrowerAsync("+254768290012"));
        await sandbox.MoveAsync(new(2026, 3, 20));
        await sandbox.DoAsync("addRepayment",
            $$"""loanKey: "{{loan}}", amount: { amount: "30000", currency: "KES" }, rail: BANK, proof: "ALL-2" """);
        var admin = PageClient.Of(sandbox.Admin);
        (await admin.GetAsync(place)).Says("Portfolio on 28 Feb 2026");
        var pdf = await AllShowTheSameAsync(sandbox.Admin, place);
        Assert.All(
            ["Reports from 1 Feb 2026 to 28 Feb 2026", "Principal outstanding 20,000.00", "5 % 1,000.00 20,000.00"],
            text => Assert.Contains(text, pdf));
        Assert.Matches($"{loan},.*,DISBURSED,.*,20000.00,16,", await CsvAsync(sandbox, $"loans.csv?{february}"));
        Assert.Matches(@"/F1 [^(]*\(Portfolio at risk \\\(PAR 90\\\)\)", (await admin.GetAsync($"{place}&as=pdf")).Html);
        (await admin.GetAsync("office/reports?from=2026-02-01&until=2026-01-01")).Says("cannot be before");
        (await admin.GetAsync("office/reports?from=9999-12-31")).Says("Choose a first day");
        var year = (await admin.GetAsync("office/reports")).LinkTo("office/reports?from=");
        Assert.Equal("office/reports?from=2026-01-01&until=2026-03-20", year);
    }

    [Fact]
    public async Task The_cost_of_a_loan_is_given_without_its_cash_back_first()
    {
        var (id, admin) = await house.OrganizationAsync("Costing");
        // 18 % a year on the balance is 19.56 % effective. 1 % comes back.
        await new Support.Lender(house.Gate, new(id)).ProjectAsync("Goats");
        var page = await PageClient.Of(admin).GetAsync("office/reports");
        Assert.Matches(@"Effective rate: 19\.5\d %\s*After cash-back: 17\.\d+ %", page.Text);
    }

    /// <summary>Each amount of the page is in the PDF and the workbook, in the same order.</summary>
    /// <returns>The text of the PDF.</returns>
    private static async Task<string> AllShowTheSameAsync(ApiClient admin, string place)
    {
        var cells = Cell().Matches((await PageClient.Of(admin).GetAsync(place)).Html)
            .Select(one => one.Groups[1].Value);
        var shown = AmountsIn(WebUtility.HtmlDecode(string.Join(' ', cells)));
        var pdf = DocumentSamples.TextOf(new("", await BytesAsync(admin, $"{place}&as=pdf")));
        Assert.DoesNotContain("[U+", pdf);
        Assert.InRange(shown.Count, 30, 300);
        Assert.Equal(shown, AmountsIn(pdf));
        await using var book = new ZipArchive(new MemoryStream(await BytesAsync(admin, $"{place}&as=xlsx")));
        Assert.All(book.Entries, part => Assert.Equal(2000, part.LastWriteTime.Year));
        var sheet = XDocument.Load(await book.GetEntry("xl/worksheets/sheet1.xml")!.OpenAsync());
        // Rates and the number of loans are at most 1 here.
        Assert.Equal(shown, sheet.Descendants().Where(one => one.Name.LocalName == "v" && one.Value != "")
            .Select(one => (decimal)one).Where(number => Math.Abs(number) > 1));
        return pdf;

        static List<decimal> AmountsIn(string text) =>
            [.. Amount().Matches(text).Select(one => decimal.Parse(one.Value, CultureInfo.InvariantCulture))];
    }

    private static async Task SendAsync(PageClient admin, string form, string says, params string[] fields)
    {
        var sent = await admin.PostAsync(January, form, fields);
        Assert.True(sent.Status == 303, sent.Text);
        (await admin.GetAsync(sent.Location!)).Says(says);
    }

    private static async Task ImportAsync(Sandbox sandbox, string place, string list, ApiClient? first = null)
    {
        var address = new Uri(sandbox.Admin.Endpoint, $"/imports/{place}");
        using var proposed = first is null ? null : await first.SendAsync(new StringContent(list), to: address);
        using var answer = await sandbox.Admin.SendAsync(new StringContent(list), to: address);
        Assert.Contains("\"outcome\":\"NEW\"", await answer.Content.ReadAsStringAsync());
    }

    private static async Task<string> CsvAsync(Sandbox sandbox, string file) =>
        System.Text.Encoding.UTF8.GetString(await BytesAsync(sandbox.Admin, $"export/{file}"));

    private static async Task<byte[]> BytesAsync(ApiClient admin, string place)
    {
        using var http = new HttpClient();
        if (place.StartsWith("export/", StringComparison.Ordinal))
            http.DefaultRequestHeaders.Authorization = new("Bearer", admin.Token);
        else
            http.DefaultRequestHeaders.Add("Cookie", $"__Host-growr={admin.Token}");
        return await http.GetByteArrayAsync(new Uri(admin.Endpoint, $"/{place}"));
    }

    [GeneratedRegex("<td[^>]*>([^<]*)<")]
    private static partial Regex Cell();

    [GeneratedRegex(@"-?[\d,]+\.\d\d")]
    private static partial Regex Amount();
}
