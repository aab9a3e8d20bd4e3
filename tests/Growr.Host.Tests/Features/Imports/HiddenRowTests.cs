using System.Text.Json;
using Growr.Actors.Accounting;
using Growr.Actors.Tenancy;
using Growr.Host.Tests.Features.Accounting;
using Growr.Host.Tests.Features.Accounts.Approving;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Imports;

/// <summary>A list of repayments that shows 1,800, and has 2,200 in hidden rows and 1,000 in a hidden sheet.</summary>
[Collection(nameof(LedgerHouse))]
public sealed class HiddenRowTests(LedgerHouse house)
{
    private const string Page = "office/money/list";

    private static StreamContent Workbook => new(LibreOfficeTests.Saved("repayments-1904.xlsx"));

    [Fact]
    public async Task Two_admins_must_give_the_same_answer_before_the_list_is_posted_as_it_is_shown()
    {
        var payroll = await Payroll.OpenAsync(await house.FoundAsync(), house.Today);
        var first = await BrowserAsync(payroll);
        var second = await BrowserAsync(payroll);
        await payroll.Lender.ChooseAsync(ApprovalPolicy.Strict);
        var bank = await payroll.Lender.BalanceAsync(LedgerAccount.Bank);

        var asked = await CheckAsync(first);
        asked.Says("Do the hidden rows count?");
        var preview = await first.PostAsync(Page, asked.Form("answer", "answer=hiddenRows=Include"));
        (await first.PostAsync(Page, preview.Form("take"))).Says("waits for a second admin");
        (await PostShownAsync(second)).Says("waits for a second admin");
        Assert.Equal(bank, await payroll.Lender.BalanceAsync(LedgerAccount.Bank));
        await PostShownAsync(first);

        Assert.Equal(bank + Kes("1800"), await payroll.Lender.BalanceAsync(LedgerAccount.Bank));

        Task<PageClient.Shown> CheckAsync(PageClient admin) =>
            admin.UploadAsync(Page, "import", Workbook, "proof=FT1", $"valueDate={payroll.PaidOn:O}");

        async Task<PageClient.Shown> PostShownAsync(PageClient admin)
        {
            var question = await CheckAsync(admin);
            var shown = await admin.PostAsync(Page, question.Form("answer", "answer=hiddenRows=LeaveOut"));
            shown.Says("is hidden, so it is left out");
            return await admin.PostAsync(Page, shown.Form("take"));
        }
    }

    [Fact]
    public async Task A_program_is_refused_until_it_answers_and_is_then_told_what_was_left_out_and_rounded()
    {
        var payroll = await Payroll.OpenAsync(await house.FoundAsync(), house.Today);
        var client = new ApiClient(house.Api.Endpoint, (await BrowserAsync(payroll)).Cookies["__Host-growr"]);

        var refused = await SendAsync("dryRun", "false");
        var told = await SendAsync("hiddenRows", "LEAVE_OUT");

        Assert.Contains("Send hiddenRows: LEAVE_OUT or INCLUDE.", $"{refused}", StringComparison.Ordinal);
        Assert.Equal("0 0 0 0", await payroll.RepaidAsync());
        Assert.Contains("1800.00", $"{told.GetProperty("transfer").GetProperty("total")}", StringComparison.Ordinal);
        Assert.Matches("(?s)are left out, 3 in all.*is read as 1083.33.*is hidden", $"{told.GetProperty("notes")}");

        async Task<JsonElement> SendAsync(string field, string value)
        {
            using var form = new MultipartFormDataContent
            {
                { new StringContent("FT1"), "proof" },
                { new StringContent($"{payroll.PaidOn:O}"), "valueDate" },
                { new StringContent(value), field },
                { Workbook, "file", "list.xlsx" },
            };
            using var answer = await client.SendAsync(form, to: new(house.Api.Endpoint, "/imports/repayments"));
            return JsonElement.Parse(await answer.Content.ReadAsStringAsync());
        }
    }

    private async Task<PageClient> BrowserAsync(Payroll payroll) =>
        await PageClient.OfAsync(house.Api, (await payroll.Lender.AdminAsync(by: payroll.Lender.Operator)).User);
}
