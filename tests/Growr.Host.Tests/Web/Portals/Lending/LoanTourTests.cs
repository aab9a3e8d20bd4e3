using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Tenancy;
using Growr.Host.Tests.Web.Api;
using Microsoft.Playwright;

namespace Growr.Host.Tests.Web.Portals.Lending;

/// <summary>The states of a loan that the demo does not have, and the pages that are printed.</summary>
[Collection(typeof(InBrowser))]
public sealed class LoanTourTests(Chromium chromium, LendingHouse house)
{
    private readonly Inspector _inspector = new("");

    [Fact]
    public async Task A_loan_with_much_to_decide_is_sound_and_its_sheets_print_without_buttons()
    {
        var desk = await LoanDesk.OpenAsync(house);
        await desk.Sandbox.LentAsync(await desk.Sandbox.BorrowerAsync(LoanDesk.NewPhone()));
        await desk.Sandbox.MoveAsync(new(2026, 3, 20));
        var receipt = (await desk.CollectAsync("1500")).LinkTo("receipts/");
        await desk.Admin.DoAsync(desk.Loan, "waive", "charge=Penalty", "amount=100", "reason=In hospital");
        await using var agent = await ComeAsync(desk.Sandbox.Agent);
        await PrintAsync(agent, receipt);
        await PrintAsync(agent, "office/round");
        await agent.Page.GotoAsync($"/{desk.Loan}");
        await agent.SendAsync("note:", "text=Sells her maize on Friday, and pays the rest then.");
        await agent.SendAsync("cash", "amount=1500");
        await agent.IsRefusedAsync("amount");
        await agent.SendAsync("cash", "unusual=yes");

        await desk.Admin.DoAsync(
            LoanDesk.PaymentOf(receipt), "reverse", "reason=It was her sister's", "enteredWrongly=no");
        await using var second = await ComeAsync(desk.Checker);
        await second.GoAsync(desk.Loan);
        await second.GoAsync(LoanDesk.PaymentOf(receipt));
        var wish = $"{desk.Sandbox.Project}?amount=6000&duration=3";
        await second.GoAsync($"office/people/{await desk.Member.IdAsync()}/apply/{wish}");
        await using var borrower = await ComeAsync(desk.Member);
        await borrower.GoAsync("my");
        await agent.SendAsync("confirm:", $"code={await borrower.ReadAsync("[data-code]")}");
        await agent.SeesAsync("Print the receipt");
        await borrower.GoAsync($"my/offers/{wish}");
        _inspector.Report("loans");
    }

    private static async Task PrintAsync(Visitor visitor, string place)
    {
        await visitor.GoAsync(place);
        Assert.True(await visitor.Page.Locator("[data-print]").IsVisibleAsync());
        await visitor.Page.EmulateMediaAsync(new() { Media = Media.Print });
        Assert.Equal(0, await visitor.Page.Locator("button:visible, .button:visible, nav:visible").CountAsync());
        await visitor.SeesAsync("Chebet Koech");
        await visitor.SeesAsync("This is a sandbox. No real money moves.");
        await visitor.Page.EmulateMediaAsync(new() { Media = Media.Screen });
    }

    private async Task<Visitor> ComeAsync(ApiClient person)
    {
        var browser = await chromium.Browser.NewContextAsync(new() { BaseURL = $"{new Uri(person.Endpoint, "/")}" });
        await browser.AddCookiesAsync(
            [new() { Name = "__Host-growr", Value = person.Token, Domain = "127.0.0.1", Path = "/", Secure = true }]);
        var visitor = new Visitor(await browser.NewPageAsync(), WordsTests.In("en"), _inspector);
        _inspector.Listen(visitor.Page);
        return visitor;
    }
}
