using System.Net;
using System.Text;
using System.Text.Json;
using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Exports;
using Growr.Features.Guarantees;
using Growr.Features.Payments;
using Growr.Features.Registers;
using Growr.Host.Tests.Features.Guarantees;
using Growr.Host.Tests.Features.Integrations;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using static Growr.Host.Tests.Features.Exports.ExportApiTests;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Exports;

public sealed class RegisterExportTests(LendingHouse house)
{
    private const string Limit = "Limit on guarantees";

    [Theory, InlineData("csv"), InlineData("xlsx")]
    public async Task The_export_of_members_can_be_imported_again_and_changes_nothing(string format)
    {
        var admin = (await ImportedOffice.OpenAsync(house, $"Round-{format}")).Api;
        await ImportAsync(admin, $"""
            Member number,Name,Phone,Group,{Limit}
            0012,=Rose Auma,0722558001,Upendo,"12,500.50"
            ,Jane Auma,0722558002,Upendo,
            ,Eve Moraa,,,0
            """, "withoutPhone=true");
        var before = await RowsAsync(admin, "members.csv");
        Assert.Equal(7, before.Count);
        Assert.Equal(["0012", "'+254722558001", "Upendo", "12500.50"],
            Cells(before.Single(row => row["Name"] == "'=Rose Auma"), "Member number", "Phone", "Group", Limit));
        using var file = await AskAsync(admin, $"members.{format}");

        foreach (var cards in (string[])["true", "false"])
            Assert.Equal(Enumerable.Repeat("KNOWN", 7),
                await ImportAsync(admin, await file.Content.ReadAsByteArrayAsync(), $"withoutPhone={cards}"));

        Assert.Equal(before, await RowsAsync(admin, "members.csv"));
        var jane = before.Single(row => row["Name"] == "Jane Auma")["Member number"];
        Assert.Equal(["REFUSED"], await ImportAsync(admin, $"Member number,Name,Phone\n{jane},Jane Auma,0722558003"));
    }

    [Fact]
    public async Task A_list_without_phones_sets_the_limits_of_the_members_whose_numbers_it_has()
    {
        var admin = (await ImportedOffice.OpenAsync(house, "Savings")).Api;
        await ImportAsync(admin, $"Member number,Name,{Limit}\nM-001,Grace Atieno,900\nM-004,John Mwangi,700");
        const string List = """
            Member No;Name;Savings
            M-001;Grace Atieno;40 000,50
            M-002;Peter Kamau;-5
            M-003;Somebody Else;300
            M-004;John Mwangi;
            M-009;New Comer;100
            """;
        const string Meaning = $$"""columns={"Savings":"{{Limit}}"}""";
        string[] outcomes = ["COMPLETED", "REFUSED", "REFUSED", "KNOWN", "REFUSED"];

        Assert.Equal(outcomes, await ImportAsync(admin, List, Meaning, isDryRun: true));
        Assert.Equal(["900.00", "", "700.00", ""], await LimitsAsync());
        Assert.Equal(outcomes, await ImportAsync(admin, List, Meaning));
        Assert.Equal(["40000.50", "", "700.00", ""], await LimitsAsync());

        async Task<IEnumerable<string>> LimitsAsync() =>
            (await RowsAsync(admin, "members.csv")).Select(row => row[Limit]);
    }

    [Fact]
    public async Task Loans_and_their_money_have_the_numbers_that_people_know_but_not_for_a_key_without_people()
    {
        var office = await ImportedOffice.OpenAsync(house, "Numbered");
        await office.TakeAsync(ImportedOffice.Loans, await office.CheckAsync("""
            Loan number,Member number,Loan amount,Date issued,Term,Interest rate,Principal balance,Next due date
            L-0007,M-001,24000,2025-06-15,12,18,12500,2026-01-15
            """));
        var (_, key) = await house.KeyAsync(office.Api, TimeSpan.FromDays(1), "READ_ACCOUNTS");

        foreach (var file in (string[])["loans.csv", "loans.csv?from=2025-01-01"])
            Assert.Equal(["L-0007", "M-001", "18%", "12"], Cells(
                (await RowsAsync(office.Api, file)).Single(row => row["Borrower"] == "Grace Atieno"),
                "Loan number", "Member number", "Interest rate per year", "Number of instalments"));
        Assert.Contains(await RowsAsync(office.Api, "journal.csv"),
            row => row["Loan number"] == "L-0007" && row["Member number"] == "M-001");
        Assert.All(await RowsAsync(key, "loans.csv"),
            row => Assert.Equal([ShortNumber.Of(row["Loan"]), ""], Cells(row, "Loan number", "Member number")));
        using var refused = await AskAsync(key, "members.csv");
        Assert.Equal(HttpStatusCode.Forbidden, refused.StatusCode);
    }

    [Fact]
    public async Task Guarantees_and_collateral_name_people_only_for_those_who_may_read_them_and_until_an_erasure()
    {
        var lender = await FoundAsync(house.Gate, number: NextNumber(), hasProject: false);
        await CollateralStoryTests.SecuredAsync(lender);
        var (owner, borrower) = (await lender.BorrowerAsync("Ann Owner"), await lender.BorrowerAsync("Bea Borrower"));
        var guarantor = await lender.BorrowerAsync("Gail Guarantor");
        var pledged = await CollateralStoryTests.PledgedAsync(lender, owner);
        await lender.WithGuaranteesAsync();
        var guaranteed = await lender.GuaranteedAsync(borrower, guarantor);
        var key = KeyOf(lender);
        var (first, second) = (ShortNumber.Of(pledged.Value), ShortNumber.Of(guaranteed.Value));

        Assert.StartsWith($"{first},{NumberOf(owner)},Ann Owner,1,VEHICLE,KMFX 417Q,PLEDGED,8000.00,",
            await RowAsync("collateral", lender.Admin));
        Assert.StartsWith($"{first},,,1,VEHICLE,,PLEDGED,8000.00,", await RowAsync("collateral", key));
        Assert.StartsWith(
            $"{second},{NumberOf(borrower)},Bea Borrower,1,{NumberOf(guarantor)},Gail Guarantor,RUNNING,3000.00,",
            await RowAsync("guarantees", lender.Admin));
        Assert.StartsWith($"{second},,,1,,,RUNNING,3000.00,", await RowAsync("guarantees", key));

        await lender.PayOffAsync(pledged);
        await lender.DoAsync(new HandBackCollateral(pledged, 1));
        await lender.DoAsync(await lender.ConfirmationAsync(), lender.SecondAdmin);
        await lender.EraseAsync(owner.Id);
        Assert.StartsWith($"{first},,,1,VEHICLE,,", await RowAsync("collateral", lender.Admin));
        Assert.Equal(2, (await LinesAsync("members", lender.Admin)).Length);

        async Task<string> RowAsync(string name, Caller caller) => Assert.Single(await LinesAsync(name, caller));
    }

    [Fact]
    public async Task Held_money_names_its_member_and_adds_up_to_its_account()
    {
        var lender = await FoundAsync(house.Gate, number: NextNumber());
        var member = await lender.BorrowerAsync("Ann Saver");
        var (loan, today) = (await lender.LendAsync(member), house.Clock.Today);
        var savings = await lender.DoAsync(new ProposeManualEntry(
            CashEntryKind.Held, PaymentRail.Bank, Kes("700"), "SAVED1", today, HeldFor: HeldFor.Savings,
            MemberId: member.Id));
        await lender.DoAsync(new ConfirmCashEntry(savings.Key), lender.SecondAdmin);
        await lender.PostAsync(
            new AddRepayment(loan, Kes("1000"), PaymentRail.Bank, "JOINT1", today, TransferTotal: Kes("1250")));

        Assert.Equal(
            [
                $"{NumberOf(member)},Ann Saver,{today:O},SAVED1,BANK,SAVINGS,700.00,700.00,KES",
                $",,{today:O},JOINT1,BANK,UNDIVIDED,1250.00,250.00,KES",
            ],
            await LinesAsync("held", lender.Admin));
        Assert.Equal(Kes("-950"), await lender.BalanceAsync(LedgerAccount.Held));
        Assert.StartsWith($",,{today:O},SAVED1", (await LinesAsync("held", KeyOf(lender)))[0]);
    }

    private static string NumberOf(Member member) => ShortNumber.Of(member.Id.Value);

    private static Caller KeyOf(Lender lender) =>
        lender.Admin with { Key = new(new("key"), lender.Admin.User, [ApiRight.ReadAccounts]) };

    private async Task<string[]> LinesAsync(string name, Caller caller)
    {
        using var file = new MemoryStream();
        var call = house.Gate.Admit(caller, Access.To(Act.ReadLoans) with { ForKeys = ApiRight.ReadAccounts });
        await CsvExport.WriteAsync(await RegisterTables.ReadAsync(call, name), file, default);
        return Encoding.UTF8.GetString(file.ToArray()).Split("\r\n", StringSplitOptions.RemoveEmptyEntries)[1..];
    }

    private static IEnumerable<string> Cells(Dictionary<string, string> row, params string[] columns) =>
        columns.Select(column => row[column]);

    private static Task<List<string>> ImportAsync(
        ApiClient by, string list, string query = "", bool isDryRun = false) =>
        ImportAsync(by, Encoding.UTF8.GetBytes(list), query, isDryRun);

    /// <returns>The outcome of each row.</returns>
    private static async Task<List<string>> ImportAsync(ApiClient by, byte[] file, string query, bool isDryRun = false)
    {
        using var content = new ByteArrayContent(file);
        using var answer = await by.SendAsync(
            content, to: new Uri(by.Endpoint, $"/imports/members?dryRun={isDryRun}&{query}"));
        var text = await answer.Content.ReadAsStringAsync();
        Assert.True(answer.IsSuccessStatusCode, text);
        return [.. JsonElement.Parse(text).GetProperty("rows").EnumerateArray().Select(row => row.Text("outcome")!)];
    }
}
