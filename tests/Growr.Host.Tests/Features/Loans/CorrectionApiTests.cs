using System.Text;
using System.Text.Json;
using Growr.Host.Tests.Features.Documents;
using Growr.Host.Tests.Features.Tenancy;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Documents;
using static Growr.Host.Tests.Features.Loans.LendingHouse;

namespace Growr.Host.Tests.Features.Loans;

/// <summary>Loans that end badly, and what two admins put right.</summary>
public sealed class CorrectionApiTests(LendingHouse house)
{
    [Fact]
    public async Task A_late_loan_has_the_same_figures_everywhere_through_its_write_off_and_back()
    {
        var sandbox = await Sandbox.OpenAsync(house, "Corrections", "+254768773001");
        var (admin, borrower) = (sandbox.Admin, await sandbox.BorrowerAsync("+254768773002"));
        var second = await sandbox.ColleagueAsync("second@corrections.example");
        var key = await sandbox.LentAsync(borrower);

        // The first due date becomes a holiday after the payout.
        var holiday = (await sandbox.TodayAsync()).AddMonths(1);
        var version = (await admin.DataAsync("{ myOrganizations { version } }")).GetProperty("myOrganizations")[0];
        await sandbox.DoAsync("updateOrganization", $$"""
            expectedVersion: {{version.GetProperty("version")}},
            changes: { workingDays: { dueOnDayOff: NEXT, holidays: [{ name: "Election", on: "{{holiday:O}}" }] } }
            """, "{ id }");
        await sandbox.MoveAsync(holiday.AddDays(32));
        var late = await admin.DataAsync($$"""
            { loan(key: "{{key}}") { daysPastDue } loans(lateByMoreThan: 30) { totalCount }
              lendingFigures { atRisk30 { amount { amount } } }
              getProjectPerformance(key: "{{sandbox.Project}}") { atRisk { amount { amount } } } }
            """);
        Assert.Equal(
            (31, 1, "20000.00", "20000.00"),
            (late.GetProperty("loan").GetProperty("daysPastDue").GetInt32(),
                late.GetProperty("loans").GetProperty("totalCount").GetInt32(),
                TextOf(late.GetProperty("lendingFigures")[0], "atRisk30", "amount", "amount"),
                TextOf(late.GetProperty("getProjectPerformance").GetProperty("atRisk")[1], "amount", "amount")));
        Assert.Contains(",20000.00,31,", await ExportAsync(admin, "loans"), StringComparison.Ordinal);

        await AgreeAsync(admin, second, key, "waive", "to waive KES 40.00 of penalties", "charge=Penalty", "amount=40");
        (await PageClient.Of(borrower).GetAsync("my")).Says("KES 40.00 of penalties or interest were waived.");
        var statement = await borrower.DataAsync($$"""{ accountStatement(key: "{{key}}") { content } }""");
        var text = DocumentSamples.TextOf(
            new SignableDocument("", Convert.FromBase64String(TextOf(statement, "accountStatement", "content"))));
        Assert.Contains("Waived 40.00", text, StringComparison.Ordinal);
        Assert.DoesNotContain("Recounted", text, StringComparison.Ordinal);

        await AgreeAsync(admin, second, key, "waive", "KES 100.00 of principal", "charge=Principal", "amount=100");
        (await PageClient.Of(borrower).GetAsync("my")).Says("KES 100.00 of the loan itself were waived.");
        Assert.Contains(",KES,40.00,100.00", await ExportAsync(admin, "loans", "?chart=full"),
            StringComparison.Ordinal);
        var vintages = await admin.DataAsync("{ vintages { edges { node { writtenOff { amount } } } } }");
        Assert.Equal("100.00", TextOf(vintages.GetProperty("vintages").Nodes().Single(), "writtenOff", "amount"));
        await AgreeAsync(admin, second, key, "undoWaiver", "to undo the waiver of KES 100.00", "waiver=2");
        var untilOn = holiday.AddDays(300);
        await AgreeAsync(admin, second, key, "pause", "do not count", $"fromOn={holiday:O}", $"untilOn={untilOn:O}");
        await AgreeAsync(admin, second, key, $"undoPause:{holiday.DayNumber}-{untilOn.DayNumber}", "to undo the pause");
        await AgreeAsync(admin, second, key, "plan", "Rescheduling is proposed", "duration=4", "interestRate=0");
        await AgreeAsync(admin, second, key, "undoPlan", "to undo the rescheduling");
        await AgreeAsync(admin, second, key, "writeOff", "An early write-off is proposed", "isEarly=yes");
        await AgreeAsync(admin, second, key, "undoWriteOff", "to undo the write-off");

        await sandbox.MoveAsync(holiday.AddDays(183));
        await AgreeAsync(admin, second, key, "writeOff", "A write-off that counts from",
            $"valueDate={holiday.AddDays(182):O}");
        await RepayAsync("5000");
        var lost = (await admin.DataAsync($$"""
            { getProjectPerformance(key: "{{sandbox.Project}}") { writtenOff { amount } recovered { amount } } }
            """)).GetProperty("getProjectPerformance");
        Assert.Equal(("20000.00", "5000.00"),
            (TextOf(lost, "writtenOff", "amount"), TextOf(lost, "recovered", "amount")));
        Assert.Equal("NOT_ELIGIBLE", await borrower.CodeAsync(Apply, await ApplicationAsync()));
        await RepayAsync(TextOf(
            await admin.DataAsync($$"""{ getPayoff(key: "{{key}}") { amount { amount } } }"""), "getPayoff", "amount", "amount"));
        Assert.Equal("DRAFT",
            TextOf(await borrower.DataAsync(Apply, await ApplicationAsync()), "applyForLoan", "status"));

        await AgreeAsync(admin, second, key, "undoWriteOff", "to undo the write-off");
        Assert.Equal("REPAID", TextOf(await admin.DataAsync($$"""{ loan(key: "{{key}}") { status } }"""), "loan", "status"));
        Assert.DoesNotContain("Loan written off", await ExportAsync(admin, "journal"), StringComparison.Ordinal);

        async Task RepayAsync(string amount) => Assert.Equal(303, (await PageClient.Of(admin).PostAsync(
            $"office/loans/{key}", "transfer", $"amount={amount}", "rail=Bank", $"proof={house.NewCommand()}",
            $"valueDate={holiday.AddDays(183):O}")).Status);

        async Task<object> ApplicationAsync() =>
            new { id = house.NewCommand(), application = await house.KeptApplicationAsync(borrower, sandbox.Project) };
    }

    [Fact]
    public async Task A_wrong_import_is_taken_back_and_the_corrected_list_brings_the_loan_under_its_number()
    {
        var project = await house.ProjectAsync("Mistyped loans");
        await ImportAsync("members?dryRun=false", "name,phone,member no\nMis Typed,0768100003,MT-1");
        var wrong = await LoanAsync(120_000);
        await AgreeAsync(house.Admin, house.SecondAdmin, wrong, "takeBackImport", "to reverse the import");
        var right = await LoanAsync(12_000);
        var now = await house.Admin.DataAsync($$"""
            { loan(key: "{{wrong}}") { status } loans(search: "MT-L1") { edges { node { key } } }
              getProjectPerformance(key: "{{project}}") { loans outstandingPrincipal { amount } } }
            """);
        Assert.Equal(
            ("CANCELLED", right, "12000.00"),
            (TextOf(now, "loan", "status"), TextOf(Assert.Single(now.GetProperty("loans").Nodes()), "key"),
                TextOf(now, "getProjectPerformance", "outstandingPrincipal", "amount")));
        Assert.DoesNotContain(wrong, await ExportAsync(house.Admin, "journal"), StringComparison.Ordinal);
        await Wait.UntilAsync(async () =>
            (await house.Node.Projects.Find(new(house.Organization), new(project)))!.OpenLoans == 1);

        async Task<string> LoanAsync(int amount)
        {
            var row = (await ImportAsync($"loans?projectKey={project}&on=2026-01-12&dryRun=false",
                "member no,loan no,loan amount,instalments,paid out on,principal owed,interest owed,next due date\n"
                    + $"MT-1,MT-L1,{amount},12,2025-12-15,{amount},0,2026-01-15"))
                .GetProperty("rows")[0];
            Assert.Equal("NEW", TextOf(row, "outcome"));
            return TextOf(row, "loanKey");
        }
    }

    /// <summary>One admin sends a form of the loan's page; the other reads the proposal, and confirms it.</summary>
    private static async Task AgreeAsync(
        ApiClient one, ApiClient other, string key, string form, string says, params string[] fields)
    {
        var place = $"office/loans/{key}";
        var sent = await PageClient.Of(one).PostAsync(place, form, ["reason=A mistake", .. fields]);
        Assert.True(sent.Status == 303, sent.Text);
        var second = PageClient.Of(other);
        var proposed = await second.GetAsync(place);
        proposed.Says(says);
        Assert.Equal(303, (await second.PostAsync(place, proposed.Form("accept"))).Status);
    }

    private async Task<JsonElement> ImportAsync(string place, string list, ApiClient? by = null)
    {
        using var answer = await (by ?? house.Admin).SendAsync(
            new ByteArrayContent(Encoding.UTF8.GetBytes(list)), to: new Uri(house.Admin.Endpoint, $"/imports/{place}"));
        var text = await answer.Content.ReadAsStringAsync();
        if (by is null && text.Contains("waits for a second admin", StringComparison.Ordinal))
            return await ImportAsync(place, list, house.SecondAdmin);
        Assert.True(answer.IsSuccessStatusCode, text);
        return JsonDocument.Parse(text).RootElement;
    }

    private static async Task<string> ExportAsync(ApiClient admin, string name, string query = "")
    {
        using var answer = await admin.SendAsync(
            null, method: HttpMethod.Get, to: new Uri(admin.Endpoint, $"/export/{name}.csv{query}"));
        return await answer.EnsureSuccessStatusCode().Content.ReadAsStringAsync();
    }
}
