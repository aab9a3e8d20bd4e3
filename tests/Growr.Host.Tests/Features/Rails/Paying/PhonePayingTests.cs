using System.Globalization;
using System.Web;
using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Features.Accounts;
using Growr.Features.Rails.Paying;
using Growr.Features.Rates;
using Growr.Host.Tests.Features.Network;
using Growr.Host.Tests.Features.Rails.Bitcoin;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;

namespace Growr.Host.Tests.Features.Rails.Paying;

/// <summary>People pay what a reader of QR codes finds on a phone's screen.</summary>
[Collection(typeof(InBrowser)), Requires(Need.Chain, Need.Node)]
public sealed partial class PhonePayingTests(PayerHouse house, Chromium chromium, ITestOutputHelper output)
    : IClassFixture<PayerHouse>
{
    private readonly Inspector _inspector = new("");

    private WalletOffice Office { get; set; } = house.Office;

    [Fact]
    public async Task A_borrower_pays_on_the_chain_and_somebody_without_scripts_or_account_by_Lightning()
    {
        await InShillingsAsync();
        var (loan, member) = await Office.LoanAsync(30_000);
        await using var borrower = await ComeAsync(house.Nodes.Lender);
        await borrower.Page.GotoAsync("sign-in");
        await borrower.SendAsync("phone", $"phone={member.Phone}", $"pin={Lender.Pin}");
        await borrower.GoAsync($"my/pay/{loan}");
        await borrower.SendAsync("wallet", "amount=6000");
        var both = await ScanAsync(borrower);
        Assert.Matches(@"^bitcoin:bcrt1\w+\?amount=0\.0006&lightning=lnbcrt600u1\w+$", both);
        Assert.InRange((await borrower.Page.Locator(".qr").InnerHTMLAsync()).Length, 1_000, 10_000);
        await PayAsync(borrower, both);
        Assert.DoesNotContain("chain.example", await borrower.Page.ContentAsync());

        var link = await Office.DoAsync(new CreatePayLink(loan, Office.Of(500)), member.Caller);
        await using var relative = await ComeAsync(house.Nodes.Lender, hasScripts: false);
        await borrower.GoAsync($"pay/{link.Code}");
        Assert.DoesNotMatch($"Halima|{member.Phone[1..]}|{loan}", await borrower.Page.ContentAsync());
        await relative.GoAsync($"pay/{link.Code}");
        await relative.SendAsync("quote");
        await house.Sim.SettleAsync((await ScanAsync(relative))["lightning:".Length..]);
        await Office.PollAsync();
        await relative.FollowAsync("Look again");
        await relative.SeesAsync("Counted");

        Assert.Equal(Office.Of(6_500), await Office.RepaidAsync(loan));
        _inspector.Report("paying");
        output.WriteLine($"interop: zbarimg read a BIP-321 code of {both.Length} characters and an invoice at 360 px; "
            + "paid on litecoind and in a simulated wallet, both counted");
    }

    [Fact, Requires(Need.Deep)]
    public async Task An_investor_pays_the_address_of_the_contract_and_gets_proof_and_receipt()
    {
        var (_, caller) = await Office.IntentAsync(
            await Office.SourceAsync(FundingNetwork.Bitcoin), 2_000_000, RegtestChain.NewAddress());
        await using var investor = await SignInAsync(
            house.Nodes.Lender, (await Office.AskAsync(new GetMe(), caller))!.Email!, WalletOffice.Password);
        await investor.GoAsync($"invest/projects/{Office.Project}/intent");
        await investor.SendAsync("announce");

        var proof = await PayAsync(investor, await ScanAsync(investor));

        Assert.Contains($"https://chain.example/{proof[..64]}", await investor.Page.ContentAsync());
        await investor.FollowAsync("Check the receipt");
        Assert.Contains("The signature is right.", await investor.TextAsync());
        _inspector.Report("paying");
    }

    private async Task InShillingsAsync(string currency = "KES")
    {
        Office = await Office.WithProjectAsync(currency);
        foreach (var admin in new[] { Office.Lender.Admin, Office.Lender.SecondAdmin })
            await Office.DoAsync(new SetExchangeRate("BTC", Office.Currency, "10000000", IsUnusual: true), admin);
    }

    /// <summary>Pays a link on the chain. The page takes its QR code away by itself.</summary>
    private async Task<string> PayAsync(Visitor payer, string link)
    {
        var asked = new Uri(link);
        var coins = decimal.Parse(HttpUtility.ParseQueryString(asked.Query)["amount"]!, CultureInfo.InvariantCulture);
        var proof = await house.Chain.PayAsync(asked.AbsolutePath, (long)(coins * 100_000_000));
        await house.MineAsync(1);
        await payer.Page.GetByText("Seen, 1 of 3").WaitForAsync();
        Assert.Equal(0, await payer.Page.Locator(".qr").CountAsync());
        await _inspector.LookAsync(payer.Page, payer.Words, "seen");
        await house.MineAsync(2);
        await payer.Page.ReloadAsync();
        await payer.Page.Locator($"[data-state={SeenState.Counted}]").WaitForAsync();
        await _inspector.LookAsync(payer.Page, payer.Words, "counted");
        return proof;
    }

    private static async Task<string> ScanAsync(Visitor payer)
    {
        using var folder = new TestFolder();
        Assert.True(await payer.Page.Locator(".qr").CountAsync() == 1, await payer.TextAsync());
        await payer.Page.ScreenshotAsync(new() { Path = Path.Combine(folder.Path, "screen.png"), FullPage = true });
        var read = (await Bash.RunAsync("zbarimg --nodbus -q --raw -Sdisable -Sqrcode.enable screen.png", folder.Path))
            .Trim();
        Assert.Equal(await payer.Page.Locator("a:has(.qr)").GetAttributeAsync("href"), read);
        return read;
    }

    private async Task<Visitor> SignInAsync(TestNode node, string email, string password)
    {
        var visitor = await ComeAsync(node);
        await visitor.Page.GotoAsync("sign-in?by=email");
        await new Visitor(visitor.Page, visitor.Words, null)
            .SendAsync("email", $"email={email}", $"password={password}");
        return visitor;
    }

    private async Task<Visitor> ComeAsync(TestNode node, bool hasScripts = true)
    {
        var browser = await chromium.Browser.NewContextAsync(new()
        {
            BaseURL = $"{new Uri(node.Public.Endpoint, "/")}",
            JavaScriptEnabled = hasScripts,
            ViewportSize = new() { Width = 360, Height = 740 },
        });
        var visitor = new Visitor(await browser.NewPageAsync(), WordsTests.In("en"), hasScripts ? _inspector : null);
        _inspector.Listen(visitor.Page);
        return visitor;
    }
}
