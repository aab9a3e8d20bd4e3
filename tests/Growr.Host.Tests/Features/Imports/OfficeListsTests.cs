using System.Net;
using System.Text.Json;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using static Growr.Host.Tests.Features.Loans.LendingHouse;

namespace Growr.Host.Tests.Features.Imports;

/// <summary>Lists with the quirks of an office, and what the dry run says of them.</summary>
public sealed class OfficeListsTests(LendingHouse house)
{
    private const string Members = "Member number,Name,Phone\nQ-1,Grace Atieno,0713600001\nQ-2,Peter Kamau,0713600002";
    private const string Loan = "Member number,Loan amount,Date issued,Term,Principal balance,Next due date,";

    [Fact]
    public async Task A_monthly_rate_costs_what_the_yearly_one_does_and_the_dry_run_says_how_it_was_read()
    {
        var to = $"loans?projectKey={await ProjectAsync("Lists of rates")}";
        const string row = "\nQ-1,24000,2025-06-15,12,12500,2026-01-15,";
        var yearly = await SendAsync(house.Admin, to, $"{Loan}Interest rate{row}18");
        var french = new ApiClient(house.Admin.Endpoint, house.Admin.Token) { Language = "fr" };
        var monthly = await SendAsync(french, to, $"{Loan}Monthly interest rate,Fees paid{row}1.5,0");
        Assert.Equal(["NEW"], Outcomes(monthly));
        Assert.Equal(
            TextOf(yearly.GetProperty("rows")[0], "outstanding", "amount"),
            TextOf(monthly.GetProperty("rows")[0], "outstanding", "amount"));
        Assert.Equal(
            [
                "Les intérêts en pour cent par mois. Une année en compte 12 fois plus.",
                "Non utilisée : ce qui a été payé n'est pas dû.",
            ],
            monthly.GetProperty("columns").EnumerateArray().Skip(6).Select(column => TextOf(column, "meaning")));
        var asked = await SendAsync(french, to, $"{Loan}Processing fee{row}480", HttpStatusCode.BadRequest);
        Assert.StartsWith("L'en-tête \"Processing fee\" peut", TextOf(asked, "message"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Any_space_in_a_name_is_a_space_and_a_total_is_no_loan()
    {
        const string rest = "24000,2025-06-15,12,12500,2026-01-15";
        var told = await SendAsync(house.Admin, $"loans?projectKey={await ProjectAsync("Lists of names")}",
            "Member number,Name,Loan amount,Date issued,Term,Principal owed,Next due date\n"
            + $"Q-1,Grace\u00a0Atieno,{rest}\n,Kamau\u202fPeter,{rest}\nTotal,,48000,,24,25000,\nTotal,,{rest}");
        Assert.Equal(["NEW", "NEW", "IGNORED", "REFUSED"], Outcomes(told));
    }

    [Fact]
    public async Task A_number_with_decimals_is_not_taken_for_one_that_is_ten_times_as_high()
    {
        var members = await SendAsync(house.Admin, "members?dryRun=false",
            "Member number,Name,Phone\n120,Ten Times,0713600120\n13.0,With Decimals,0713600130");
        var loans = await SendAsync(house.Admin, $"loans?projectKey={await ProjectAsync("Lists of decimals")}",
            $"{Loan}Interest rate\n12.0,24000,2025-06-15,12,12500,2026-01-15,18");

        Assert.Equal(["NEW", "REFUSED", "REFUSED"], [.. Outcomes(members), .. Outcomes(loans)]);
    }

    [Fact]
    public async Task Members_are_read_in_Swahili_and_only_with_mobile_numbers()
    {
        var swahili = await SendAsync(house.Admin, "members",
            "Na.;Majina;Namba ya simu\n1;Rehema Juma;0722123416\n;Jumla;1");
        Assert.Equal(["NEW", "IGNORED"], Outcomes(swahili));
        var digits = await SendAsync(house.Admin, "members",
            "Name,Phone\nRose Auma,072212341\nTom Odhiambo,722123412\nAnn Wairimu,O722123413\nJoy Akinyi,07221234145");
        Assert.Equal(["REFUSED", "NEW", "REFUSED", "REFUSED"], Outcomes(digits));
    }

    [Fact]
    public async Task Pages_say_what_each_column_was_taken_for_and_take_loans()
    {
        var (admin, project) = (PageClient.Of(house.Admin), await ProjectAsync("Lists on a page"));
        var people = await admin.UploadAsync("office/people/import", "import", Members);
        people.Says("Phone The member's phone number.");
        var page = $"office/projects/{project}/import";
        const string list = $"{Loan}Opening balance\nQ-2,24000,05/06/2025,12,12500,05/02/2026,14500";
        var asked = await admin.UploadAsync(page, "import", list, "on=2026-01-12");
        asked.Says("Not used: it is of an earlier day than the balances.");
        asked = await admin.PostAsync(page, asked.Form("answer", "answer-0=1.1.6="));
        var dry = await admin.PostAsync(page, asked.Form("answer", "answer=dateOrder=DayFirst"));
        dry.Says("Principal balance The principal that is still owed.");
        dry.Says("Opening balance Not used.");
        (await admin.GetAsync($"office/projects/{project}")).Says("There are no loans to show yet.");
        (await admin.PostAsync(page, dry.Form("take"))).Says("now waits for a second admin");
        var second = PageClient.Of(house.SecondAdmin);
        asked = await second.UploadAsync(page, "import", list, "on=2026-01-12");
        asked = await second.PostAsync(page, asked.Form("answer", "answer-0=1.1.6="));
        dry = await second.PostAsync(page, asked.Form("answer", "answer=dateOrder=DayFirst"));
        Assert.Equal(303, (await second.PostAsync(page, dry.Form("take"))).Status);
        (await admin.GetAsync($"office/projects/{project}")).Says("Peter Kamau");
    }

    [Fact]
    public async Task A_program_must_name_or_leave_out_each_unused_column_of_figures()
    {
        var to = $"loans?on=2025-12-15&projectKey={await ProjectAsync("Lists of dues")}";
        const string list = $"{Loan}Other dues,APR,Standing order\nQ-1,24011,2025-06-15,12,12500,2026-01-15,700,12,50";
        var refusal = await SendAsync(house.Admin, $"{to}&dryRun=false", list, HttpStatusCode.BadRequest);
        Assert.Contains("\"Other dues\", \"APR\", \"Standing order\"", TextOf(refusal, "message"));
        await SendAsync(house.Admin, $"{to}&columns=APR", list, HttpStatusCode.BadRequest);

        var columns = """{"Other dues": "+fee", "APR": "Interest rate per year", "Standing order": ""}""";
        var told = await SendAsync(house.Admin, $"{to}&columns={Uri.EscapeDataString(columns)}", list);

        Assert.Equal("700.00", TextOf(told.GetProperty("rows")[0], "opening", "fee", "amount"));
        Assert.Equal("rate", TextOf(told.GetProperty("columns")[7], "contains"));
        await SendAsync(house.Admin, "members", "Name,Phone,Shares\nRose Auma,0713600019,5", HttpStatusCode.BadRequest);
    }

    [Fact]
    public async Task Only_loans_whose_status_is_running_become_debts()
    {
        string[] states = ["Active", "Declined", "Pending disbursement", "Closed (written off)", "Pending"];
        var told = await SendAsync(house.Admin, $"loans?projectKey={await ProjectAsync("Lists of states")}",
            $"{Loan}Status{string.Concat(states.Select((state, place) =>
                $"\nQ-1,2400{place},2025-06-15,12,12500,2026-01-15,{state}"))}");
        Assert.Equal(["NEW", "IGNORED", "IGNORED", "IGNORED", "REFUSED"], Outcomes(told));
    }

    [Theory]
    [InlineData("Mifos", """
        Office/Branch,Currency,Loan Officer,Client,Loan Account No.,Product,Fund,Loan Amount,
         Annual Nominal Interest Rate,Disbursed Date,Expected Matured On,Principal Repaid,Principal Outstanding,
        Principal Overdue,Interest Repaid,Interest Outstanding,Interest Overdue,Fees Repaid,Fees Outstanding,
        Fees Overdue,Penalties Repaid,Penalties Outstanding,Penalties Overdue
        Ahero,KSh,Ann,Zawadi Mifos,0101,Trade,,100000.000000,18.000000,2025-11-15,2028-11-15,2115.240000,97884.760000,,
        1500.000000,28648.620000,,0.000000,0.000000,,0.000000,0.000000,0
        Ahero,KSh,Ann,Zawadi Mifos,0102,Trade,,100000,18,2025-10-15,2028-10-15,0,100000,4262.21,0,30148.62,2968.27
        Ahero,KSh,Ann,Zawadi Mifos,0103,Trade,,100000,18,2025-12-15,2028-12-15,0,100000,,0,54000
        """)]
    [InlineData("Loandisk", """
        Loan #,Borrower #,Business Name,Released Date,Maturity Date,Loan Duration,Repayment Cycle,Interest Rate,
        Principal Amount,Balance Amount,Total Principal Balance,Total Interest Balance,Next Installment Date,
        Loan Status Name,Days Past Due,Pending Principal Due,Past Due,Pending Due,Paid Amount,Total Principal Paid,
        Total Interest Paid,Total Fees Balance,Next Installment Amount,Days To Maturity,Interest Start Date
        71,Q-1,Duka,15/11/2025,15/11/2028,36 Months,Monthly,18%/Year,100000,126533.38,97884.76,28648.62,15/01/2026,
        Current,0,0,0,0,3615.24,2115.24,1500,0,3615.24,1050,16/11/2025
        72,Q-1,Duka,15/10/2025,15/10/2028,3 Years,Monthly,1.5%/Month,100000,130148.62,100000,30148.62,15/01/2026,
        Missed Repayment,46,4262.21,7230.48,7230.48,0,0,0,0,3615.24,1019
        73,Q-1,Duka,15/12/2025,15/12/2028,36 Months,Monthly,18%/Year,100000,154000,100000,54000,15/01/2026,Current
        """)]
    public async Task Loans_of_a_report_keep_their_instalments_and_owe_future_interest_once(string name, string report)
    {
        await SendAsync(house.Admin, "members?dryRun=false", "Name,Phone\nZawadi Mifos,0713600003");
        const string unused = """
            {"Principal Repaid":"","Pending Due":"","Paid Amount":"","Total Principal Paid":"","Days To Maturity":""}
            """;
        var told = await SendAsync(house.Admin,
            $"loans?on=2025-12-31&projectKey={await ProjectAsync(name)}&columns={Uri.EscapeDataString(unused)}",
            report.ReplaceLineEndings("\n").Replace(",\n", ",", StringComparison.Ordinal));
        var rows = told.GetProperty("rows").EnumerateArray().Select(row => row.TryGetProperty("reason", out var why)
            ? TextOf(why, "field")
            : $"{TextOf(row, "opening", "nextDueOn")} {TextOf(row, "endsOn")} {TextOf(row, "outstanding", "amount")}");
        // The third loan is flat, which only its interest shows.
        Assert.Equal(["2026-01-15 2028-11-15 126533.38", "2025-11-15 2028-10-15 130148.62", "interest"], rows);
    }

    [Fact]
    public async Task Charges_that_a_report_calls_paid_lower_the_interest_to_come_and_make_none_of_it_owed()
    {
        var told = await SendAsync(house.Admin, $"loans?on=2025-12-31&projectKey={await ProjectAsync("Paid charges")}",
            $"{Loan}Total Interest Balance,Interest paid,Penalties paid\n"
            + "Q-1,100000,2025-11-15,36,97884.76,2026-01-15,28648.62,2000,75000");
        Assert.Equal(["NEW"], Outcomes(told));
        // 23,000 are left of the cap of 100,000.
        Assert.Equal("120884.76", TextOf(told.GetProperty("rows")[0], "outstanding", "amount"));
    }

    [Theory]
    [InlineData("First name,Last name,Office name", "Rose,Auma,Kisumu East", "Rose Auma")]
    [InlineData("First name,Last name,Ward name", "Rose,Auma,Kisumu East", "Rose Auma")]
    [InlineData("Employer name,Employer phone,Farmer name", "Mills,0,Rose Auma", "Rose Auma")]
    [InlineData("Member #,Crop name,Guarantor first name,Name", "Z-91,Rice,Tom,Rose Auma", "Rose Auma")]
    [InlineData("Name,Status", "Rose Auma,Deceased", "status")]
    public async Task A_member_is_not_named_after_another_column(string headings, string cells, string read)
    {
        var row = (await SendAsync(house.Admin, "members", $"{headings},Mobile number\n{cells},0713600009"))
            .GetProperty("rows")[0];
        Assert.Equal(read, row.TryGetProperty("reason", out var why) ? TextOf(why, "field") : TextOf(row, "name"));
    }

    private async Task<string> ProjectAsync(string name)
    {
        await SendAsync(house.Admin, "members?dryRun=false", Members);
        return await house.ProjectAsync(name);
    }

    private static IEnumerable<string> Outcomes(JsonElement told) =>
        told.GetProperty("rows").EnumerateArray().Select(row => TextOf(row, "outcome"));

    private static async Task<JsonElement> SendAsync(
        ApiClient by, string to, string list, HttpStatusCode status = HttpStatusCode.OK)
    {
        using var answer = await by.SendAsync(new StringContent(list), to: new Uri(by.Endpoint, $"/imports/{to}"));
        var text = await answer.Content.ReadAsStringAsync();
        Assert.True(answer.StatusCode == status, text);
        return JsonElement.Parse(text);
    }
}
