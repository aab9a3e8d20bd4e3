using System.Diagnostics;
using System.Text;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Erasures;
using Growr.Features.Guarantees;
using Growr.Features.Imports;
using Growr.Features.Loans;
using Growr.Features.Registers;
using Growr.Host.Tests.Features.Accounting;
using Growr.Host.Tests.Features.Guarantees;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Imports;

/// <summary>The lists secure the loans of <see cref="Payroll"/>.</summary>
[Collection(nameof(LedgerHouse))]
public sealed class SecurityImportTests(LedgerHouse house, ITestOutputHelper output)
{
    public const string People = "Loan,Guarantor number,Amount\nL-1,13,3000\nL-1,15,1000\n77,15,2000\nL-3,99,5";
    public const string Items = "Loan,Identifier,Value\nL-1,KMFX 417Q,8000\nL-3,Furniture,900\nL-4,Furniture,700";

    [Fact]
    public async Task Two_admins_send_the_same_list_and_no_loan_waits_for_anything()
    {
        var (lender, loans) = await OpenAsync();
        Assert.Equal("New New New Refused", OutcomesOf(await SendAsync(lender, People, lender.Admin, isDryRun: true)));
        Assert.Empty(await lender.AskAsync(new ListSecurityProposals()));

        await WaitsAsync(lender, People, lender.Admin);
        await WaitsAsync(lender, People, lender.Admin);
        await LedgerHouse.RefusesAsync("FORBIDDEN", SendAsync(lender, People, await lender.AdminAsync(lender.Admin)));
        await LedgerHouse.RefusesAsync("FORBIDDEN", SendAsync(lender, People, lender.Agent.Caller));
        await WaitsAsync(lender, People.Replace("3000", "300"), lender.SecondAdmin);
        await WaitsAsync(lender, People, lender.Admin);
        Assert.Equal(new ProposedSecurityList(SecurityKind.Guarantors, 3, lender.Admin.User),
            Assert.Single(await lender.AskAsync(new ListSecurityProposals())));
        Assert.Equal("", await GuarantorsAsync(lender, loans["L-1"]));

        Assert.True((await SendAsync(lender, People, lender.SecondAdmin)).IsDone);
        Assert.Equal("Barasa Wafula 3000.00 KES Running, David Kamau 1000.00 KES Running",
            await GuarantorsAsync(lender, loans["L-1"]));
        Assert.Null((await lender.LoanAsync(loans["L-1"])).Proposal);
        Assert.Equal("Known Known Known Refused", OutcomesOf(await SendAsync(lender, People, lender.Admin)));
        Assert.Empty(await lender.AskAsync(new ListSecurityProposals()));
    }

    [Fact]
    public async Task The_second_admin_finishes_an_interrupted_run_alone_and_adds_nothing_else()
    {
        var (lender, loans) = await OpenAsync();
        var rows = RowsOf(await SendAsync(lender, Items, lender.Admin, isDryRun: true));
        await WaitsAsync(lender, Items, lender.Admin);
        var call = lender.Gate.Admit(lender.SecondAdmin, CollateralImport.Use.Access);
        await Assert.ThrowsAsync<IOException>(() => new SecurityListProposal(async () =>
        {
            await call.ChangeAsync(new CollateralCommands.ImportCollateral(
                call.IdOf(loans["L-1"]), new("first"), call.User, 0, [rows[0].Item!]));
            throw new IOException("The node is killed.");
        }).SubmitAsync(call, SecurityKind.Collateral, rows));

        await WaitsAsync(lender, $"{Items}\n77,Plot 5,100", lender.SecondAdmin);
        Assert.Equal("Known New New", OutcomesOf(await SendAsync(lender, Items, lender.SecondAdmin)));
        Assert.Equal("Known Known Known", OutcomesOf(await SendAsync(lender, Items, lender.Admin)));
        Assert.Equal("Furniture, 0013",
            Assert.Single(await lender.AskAsync(new ListCollateral(loans["L-3"]))).Identifier);
    }

    [Fact]
    public async Task A_list_neither_raises_an_amount_nor_brings_back_what_admins_have_released()
    {
        var (lender, loans) = await OpenAsync();
        await ImportAsync(lender, People);
        await ImportAsync(lender, Items);
        var higher = People.Replace("3000", "4000");
        Assert.Contains("here already with 3000.00 KES", RowsOf(await ImportAsync(lender, higher))[0].Reason!.Message);
        Assert.Equal("Refused Known Known", OutcomesOf(await ImportAsync(lender, Items.Replace("8000", "9000"))));

        await lender.AgreeAsync(new ReleaseGuarantor(loans["L-1"], 1, "Mistyped"));
        await lender.AgreeAsync(new ReleaseCollateral(loans["L-1"], 1, "Needs it"));
        foreach (var list in (string[])[People, Items])
            Assert.Contains("is not in force", RowsOf(await ImportAsync(lender, list))[0].Warning);
        Assert.Equal("New Known Known Refused", OutcomesOf(await ImportAsync(lender, higher)));
    }

    [Fact]
    public async Task An_item_secures_one_loan_whether_a_list_or_a_proposal_has_it()
    {
        var (lender, loans) = await OpenAsync();
        await ImportAsync(lender, Items);
        var plot = new ProposeCollateral(
            loans["0077"], CollateralKind.Land, "Plot 12", Kes("100"), house.Today, default, "More cover");
        await lender.DoAsync(plot);

        var rows = RowsOf(await ImportAsync(lender,
            "Loan,Identifier,Value\nL-3,kmfx-417q,5\nL-3,PLOT 12,5\nL-3,SN 7,5\nL-4,SN7,5\nL-4,Plot 123,5"));

        Assert.Equal([.. Enumerable.Repeat(Codes.Duplicate, 4), null], rows.Select(row => row.Reason?.Code));
        Assert.Contains("is similar to \"Plot 12\"", rows[4].Warning);
        await ImportAsync(lender, "Loan,Identifier,Value,Cover\nL-3,Z9,5,60%");
        var known = RowsOf(await ImportAsync(lender, "Loan,Identifier,Value,Cover\nL-3,Z9,5,80%"))[0];
        Assert.Contains("not taken: Cover \"80%\"", known.Warning);
        foreach (var taken in (string[])["KMFX 417Q", "Plot 12"])
            Assert.Equal("identifier",
                (await lender.RefusalAsync(plot with { LoanKey = loans["L-3"], Identifier = taken })).Field);
    }

    [Fact]
    public async Task Nobody_is_listed_for_a_loan_that_began_here_or_after_asking_for_erasure()
    {
        var (lender, loans) = await OpenAsync();
        var leaver = await lender.BorrowerAsync();
        var own = ShortNumber.Of((await lender.LendAsync(leaver)).Value);
        await lender.RefusalAsync(new EraseUser(leaver.Id));

        var list = $"Loan,Guarantor,Amount\n{own},15,100\nL-1,{leaver.Phone},100\nL-1,15,100";
        var form = ImportForm.Of(_ => null) with { IsDryRun = false, IsAllOrNothing = true };
        var answer = await SendAsync(lender, Encoding.UTF8.GetBytes(list), lender.Admin, form, isOfGuarantors: true);

        Assert.Equal([Codes.IllegalState, Codes.NotEligible, null], RowsOf(answer).Select(row => row.Reason?.Code));
        Assert.Equal((false, ""), (answer.IsDone, await GuarantorsAsync(lender, loans["L-1"])));
    }

    [Theory, InlineData("csv"), InlineData("xlsx")]
    public async Task Both_exports_come_back_by_their_routes_and_change_nothing(string format)
    {
        var (lender, loans) = await OpenAsync();
        await ImportAsync(lender, People);
        await ImportAsync(lender, Items);
        await lender.AgreeAsync(new ReleaseGuarantor(loans["L-1"], 1, "Died"));
        await lender.WithGuaranteesAsync();
        await lender.GuaranteedAsync(await lender.BorrowerAsync("Bea Borrower"), await lender.BorrowerAsync("Gail"));
        var draft = await lender.DraftAsync(await lender.BorrowerAsync("Dora Draft"));
        await lender.NameAsync(draft, await lender.BorrowerAsync("Asha Asked"));
        await lender.DoAsync(await CollateralStoryTests.MotorbikeAsync(lender, draft) with { Identifier = "=Cow" });
        var browser = await PageClient.OfAsync(house.Api, (await lender.AdminAsync(by: lender.Operator)).User);
        var client = new ApiClient(house.Api.Endpoint, browser.Cookies["__Host-growr"]);

        foreach (var (name, route, known, ignored) in
            ((string, string, int, int)[])[("guarantees", "guarantors", 3, 2), ("collateral", "collateral", 4, 0)])
        {
            var before = await Exports.ExportApiTests.RowsAsync(client, $"{name}.csv");
            using var file = await Exports.ExportApiTests.AskAsync(client, $"{name}.{format}");
            using var content = new ByteArrayContent(await file.Content.ReadAsByteArrayAsync());
            using var answer =
                await client.SendAsync(content, to: new(house.Api.Endpoint, $"/imports/{route}?dryRun=false"));
            var told = await answer.Content.ReadAsStringAsync();
            Assert.True(answer.IsSuccessStatusCode, told);
            Assert.Equal($$"""{"NEW":0,"KNOWN":{{known}},"REFUSED":0,"IGNORED":{{ignored}}}""",
                JsonElement.Parse(told).GetProperty("counts").GetRawText());
            Assert.Equal(before, await Exports.ExportApiTests.RowsAsync(client, $"{name}.csv"));
        }
    }

    [Fact, Slow]
    public async Task A_portfolio_moves_in_with_two_guarantors_and_an_item_for_each_loan()
    {
        var (lender, count) = (await house.FoundAsync(), Depth.Pick(10, 40, 600));
        var real = ImportForm.Of(_ => null) with { IsDryRun = false, WithoutPhone = true };
        await ReadAsync(lender, Encoding.UTF8.GetBytes(Lines("Member number,Name,Phone", at => $"M{at},Member {at},")),
            file => lender.Gate.Get<MemberImport>().RunAsync(lender.Admin, Scope.UsersOfOwnOrganization, file, real));
        await lender.ImportLoansAsync(
            Lines("Member no,Loan no,Loan amount,Paid out on,Instalments,Principal owed,Interest owed,Next due date",
                at => $"M{at},L{at},6000,{house.Today.AddDays(-9):O},6,6000,0,{house.Today.AddDays(9):O}"),
            real with { ProjectKey = lender.Project, On = house.Today });
        string[] lists =
        [
            Lines("Loan,Guarantor,Amount", at => $"L{at},M{(at + 1) % count},3000\nL{at},M{(at + 2) % count},3000"),
            Lines("Loan,Kind,Value", at => $"L{at},Savings,2000"),
        ];

        foreach (var (list, rows) in lists.Zip((int[])[2 * count, count]))
        {
            var began = Stopwatch.GetTimestamp();
            Assert.Equal(rows, (await ImportAsync(lender, list)).Counts["NEW"]);
            output.WriteLine($"two admins sent {rows} rows in {Stopwatch.GetElapsedTime(began).TotalSeconds:F1} s");
            Assert.Equal(rows, (await ImportAsync(lender, list)).Counts["KNOWN"]);
        }

        string Lines(string headings, Func<int, string> line) =>
            string.Join('\n', Enumerable.Range(0, count).Select(line).Prepend(headings));
    }

    /// <summary>Sends a list, and again as the second admin if it waits for one.</summary>
    internal static async Task<ImportAnswer> ImportAsync(Lender lender, string list)
    {
        try
        {
            return await SendAsync(lender, list, lender.Admin);
        }
        catch (RefusedError waits) when (waits.Message.Contains(Waits, StringComparison.Ordinal))
        {
            return await SendAsync(lender, list, lender.SecondAdmin);
        }
    }

    private async Task<(Lender, Dictionary<string, LoanKey>)> OpenAsync()
    {
        var payroll = await Payroll.OpenAsync(await house.FoundAsync(), house.Today);
        return (payroll.Lender, payroll.Loans);
    }

    private static async Task WaitsAsync(Lender lender, string list, Caller by) =>
        Assert.Contains(Waits, (await Assert.ThrowsAsync<RefusedError>(() => SendAsync(lender, list, by))).Message);

    private static Task<ImportAnswer> SendAsync(Lender lender, string list, Caller by, bool isDryRun = false) =>
        SendAsync(lender, Encoding.UTF8.GetBytes(list), by, ImportForm.Of(_ => null) with { IsDryRun = isDryRun },
            list.Contains("Guarantor", StringComparison.Ordinal));

    private static Task<ImportAnswer> SendAsync(
        Lender lender, byte[] list, Caller by, ImportForm form, bool isOfGuarantors) =>
        lender.Gate.HandleFileAsync(by, isOfGuarantors ? GuarantorImport.Use : CollateralImport.Use, call =>
            ReadAsync(lender, list, file => isOfGuarantors
                ? call.Get<GuarantorImport>().RunAsync(call, file, form)
                : call.Get<CollateralImport>().RunAsync(call, file, form)));

    private static Task<ImportAnswer> ReadAsync(Lender lender, byte[] list, Func<SentFile, Task<ImportAnswer>> read) =>
        lender.Gate.Get<FileTurns>().WorkAsync(lender.Tenant, new MemoryStream(list), read, default);

    private static List<SecurityImportRow> RowsOf(ImportAnswer answer) => [.. answer.Rows.Cast<SecurityImportRow>()];

    private static string OutcomesOf(ImportAnswer answer) =>
        string.Join(' ', RowsOf(answer).Select(row => row.Outcome));

    private static async Task<string> GuarantorsAsync(Lender lender, LoanKey loan) => string.Join(", ",
        (await lender.AskAsync(new GetLoanSecurity(loan)))!.Guarantees
        .Select(one => $"{one.Guarantor!.Name} {one.Figures.Amount} {one.Status}"));

    private const string Waits = "waits for a second admin";
}
