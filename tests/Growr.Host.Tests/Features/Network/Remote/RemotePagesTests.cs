using System.Diagnostics;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Network;
using Growr.Host.Tests.Features.Accounts.Approving;
using Growr.Host.Tests.Features.Investing;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Microsoft.Playwright;

namespace Growr.Host.Tests.Features.Network.Remote;

/// <summary>An investor who uses only the pages of their own node, and never reloads one.</summary>
[Collection(typeof(InBrowser))]
public sealed class RemotePagesTests(Chromium chromium, ITestOutputHelper output) : IAsyncDisposable
{
    private readonly LendingHouse _house = new() { Changed = usual => usual.In(TestNetwork.Usual) };
    private readonly Inspector _inspector = new("");
    private TestNode _fund = null!;

    [Fact]
    public async Task An_investor_goes_by_forms_from_the_invitation_to_the_last_repayment_and_sees_loans_change()
    {
        _fund = new(_house.Clock);
        await _fund.StartAsync(TestNetwork.Trusting(_house.Node));
        var admin = await new Account(() => _house.Public, "second@kisumu.example", _house.Clock)
            .SecureAsync(_house.SecondAdmin);
        await new Lender(_house.Gate, new(_house.Organization)).ChooseAsync(ApprovalPolicy.Sole);
        await using var visitor = await JoinAsync();
        var deal = await new Office(admin, _house.Organization)
            .OfferAsync(new Account(() => _fund.Public, Email, _house.Clock));

        await InvestAsync(visitor, deal);
        await ReadPapersAsync(visitor, deal);
        await FollowLoansAsync(visitor, deal with { Project = _house.Project });

        _inspector.Report("remote");
    }

    public async ValueTask DisposeAsync()
    {
        await _fund.DisposeAsync();
        await _house.DisposeAsync();
    }

    private async Task<Visitor> JoinAsync()
    {
        var invited = await PageClient.Of(await _fund.OperatorAsync())
            .PostAsync("node/organizations", "investor", "name=Heron Fund", $"email={Email}");
        var browser = await chromium.Browser.NewContextAsync(
            new() { BaseURL = $"{new Uri(_fund.Public.Endpoint, "/")}" });
        var visitor = new Visitor(await browser.NewPageAsync(), WordsTests.In("en"), _inspector);
        _inspector.Listen(visitor.Page);
        await visitor.Page.GotoAsync($"join/{invited.Code}");
        await visitor.SendAsync("join", $"contact={Email}", $"secret={Password}", $"again={Password}");
        return visitor;
    }

    private async Task InvestAsync(Visitor visitor, Investment deal)
    {
        await visitor.GoAsync($"invest/remote/ask/{deal.Lender}/{deal.Project}");
        _house.Node.Peers!.AnswerWith(null);
        await visitor.SendAsync("request", "amount=5000", $"message={Investment.Message}");
        await visitor.SeesAsync("Saved, and on its way to the lender.");
        _house.Node.Peers.AnswerWith(_house.Gate.Get<PeerCalls>());
        await deal.ArrivesAsync(Move.Request);
        await deal.TakeAsync(Move.Approve);
        await AppearsAsync(visitor, "Make the contract");
        await visitor.SendAsync("accept", "amount=1", $"investorAddress={Investment.Address}");
        await visitor.IsRefusedAsync();
        await visitor.SendAsync("accept", "amount=5000", $"investorAddress={Investment.Address}");
        await AppearsAsync(visitor, "Sign the contract");
        await visitor.SendAsync("sign", "read=yes", "password=not the right one");
        await visitor.IsRefusedAsync();
        await visitor.SendAsync("sign", "read=yes", $"password={Password}");
        await AppearsAsync(visitor, "Do not pay yet.");
        await deal.ArrivesAsync(Move.Sign);
        await deal.GoAsync(Move.Countersign, Move.Countersign);
        await AppearsAsync(visitor, Office.BankAccount);
        await deal.GoAsync(Move.Fund, Move.RepayRest);
        await AppearsAsync(visitor, "Invest more");
        await deal.IsSettledOnceAsync();
    }

    private static async Task ReadPapersAsync(Visitor visitor, Investment deal)
    {
        await visitor.GoAsync("invest/portfolio");
        await visitor.FollowAsync("Check the receipt");
        await visitor.SeesAsync("The signature is right. It was made by {0}.", "Kisumu");
        Assert.DoesNotContain("eyJ", await visitor.TextAsync());
        var (pages, place) = (PageClient.Of(await deal.Investor.ClientAsync()), $"invest/remote/{deal.Id}");
        (await pages.GetAsync($"{place}/contracts/{deal.Seen.Text("contractHash")}")).Says("%PDF");
        (await pages.GetAsync($"{place}/statements")).Says(",eyJ");
        (await pages.GetAsync("invest/statements")).Says("PDF 2025");
        (await pages.GetAsync("invest/statements/2025/csv")).Says("-5000.00");
        // A second round, without scripts.
        await pages.PostAsync(place, "request", "message=Once more");
        await deal.ArrivesAsync(Move.Request);
        await deal.GoAsync(Move.Approve, Move.Approve);
        await pages.PostAsync(place, "leave", "reason=Not this year");
        await deal.UntilAsync(() => deal.Seen.Text("status") == "REJECTED_BY_INVESTOR");
        await visitor.GoAsync("invest/remote");
        await visitor.FollowAsync("Invest in a project that is not public");
        await visitor.SendAsync("meet", $"organizationDid={deal.Lender}");
        Assert.Equal(deal.Seen.Text("investorDid"), await visitor.ReadAsync("[data-code]"));
    }

    private async Task FollowLoansAsync(Visitor visitor, Investment deal)
    {
        var (borrower, person) = await _house.BorrowerAsync("+254731000001");
        var loan = await _house.AppliedAsync(borrower, person);
        await _house.PaidOutAsync(borrower, loan);
        await _house.FundAsync(_house.Project, "1000", await Deals.IdAsync(_house.Investor));
        await deal.GoAsync(Move.Request, Move.Fund);
        await visitor.GoAsync($"invest/remote/{deal.Id}");
        await AppearsAsync(visitor, "20,000.00");

        var payment = (await _house.Agent.DataAsync(Account.Mutation(
                "requestPaymentCode", $"loanKey: \"{loan}\", amount: {Office.Kes(1234)}", "{ key }")))
            .GetProperty("requestPaymentCode").Text("key")!;
        await _house.Agent.DataAsync(Account.Mutation("confirmRepayment",
            $"key: \"{payment}\", code: \"{await LendingHouse.CodeAsync(borrower, payment)}\"", "{ key }"));
        var time = Stopwatch.StartNew();
        await visitor.Page.GetByText("1,234.00").WaitForAsync();
        output.WriteLine($"A repayment was on the open page after {time.ElapsedMilliseconds} ms.");

        await visitor.Page.GotoAsync("about:blank");
        for (var month = 0; month < 3; month++)
            await _house.NextMonthAsync();
        await SeeBadNewsAsync(visitor, deal);
    }

    private async Task SeeBadNewsAsync(Visitor visitor, Investment deal)
    {
        await _fund.Gate.MarkConflictAsync(deal.Lender);
        await visitor.Page.GotoAsync("/sign-in?by=email");
        await visitor.SendAsync("email", $"email={Email}", $"password={Password}");
        await visitor.GoAsync($"invest/remote/{deal.Id}");
        await AppearsAsync(visitor, "100 %");
        // That figure can come from the book of loans, before the lender's statement of the risk.
        await deal.UntilAsync(() => deal.Warnings.Contains("AT_RISK"));
        await visitor.GoAsync("invest/portfolio");
        await visitor.SeesAsync("This lender has signed two different histories of its books.");
        await visitor.SeesAsync("principal is at risk.");

        var local = new Account(() => _house.Public, "investor@funds.example", _house.Clock);
        var pages = PageClient.Of(await local.ClientAsync());
        (await pages.GetAsync("invest/portfolio")).Says("100 % of the loans' principal is at risk.");
        (await pages.GetAsync($"invest/projects/{_house.Project}")).Says("100 %");
    }

    private async Task AppearsAsync(Visitor visitor, string text)
    {
        await Assertions.Expect(visitor.Page.Locator("main")).ToContainTextAsync(text, new() { Timeout = 60_000 });
        await _inspector.LookAsync(visitor.Page, visitor.Words, text);
    }

    private const string Email = "desk@heron.example";
    private const string Password = ApiClient.Password;
}
