using System.Net;
using Growr.Actors.Common;
using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Features.Credentials;
using Growr.Features.Loans;
using Growr.Features.Network;
using Growr.Features.Network.Partners;
using Growr.Features.OpenId;
using Growr.Host.Tests.Features.Credentials;
using Growr.Host.Tests.Features.Network;
using Growr.Host.Tests.Features.Network.Partners;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.OpenId;
using Growr.Node.Jobs;

namespace Growr.Host.Tests.Web.Portals.Wallet;

/// <summary>The page /wallet in Chromium, with two lenders on different sites.</summary>
[Collection(typeof(InBrowser)), Requires(Need.Node)]
public sealed class WalletStoryTests(Chromium chromium)
{
    private readonly TestClock _clock = new();
    private WalletPhone _phone = null!;
    private Membership _home = null!;
    private Membership _away = null!;
    private LoanKey _unpaid;

    private LoanKey ShownLoan => new(_phone.Visitor.Place.Split('/')[^1]);

    [Fact]
    public async Task A_borrower_moves_the_record_to_a_shared_phone_borrows_with_it_and_loses_it()
    {
        var inspector = new Inspector("");
        await using var verifier = new JsVerifier();
        await using TestNode first = NodeAt("localhost"), second = NodeAt("127.0.0.1");
        await JoinPartnersAsync(first, second);
        await using var phone = _phone = new(chromium, UrlOf(_home), inspector);
        var loan = await _home.BorrowAsync(monthly: 1_000);

        await TryInAPrivateWindowAsync();
        await MoveAsync();
        await RenewAsync(first.Public.Endpoint);
        await ShareThePhoneAsync();
        await WalletMoveTests.RepayAsync(_home.At, loan);
        await phone.RestartAsync();
        await ApplyAtHomeAsync();
        await ApplyAtThePartnerAsync();
        await ApplyWithoutPartnershipAsync();
        await AnswerAsync(verifier);
        await LoseThePhoneAsync(first.Public.Endpoint);

        inspector.Report("wallet");
        Assert.InRange(new FileInfo(Path.Combine(PortalTexts.Folder, "Assets/wallet.js")).Length, 1, 17_999);
    }

    private async Task TryInAPrivateWindowAsync()
    {
        await _phone.RestartAsync(isPrivate: true);
        await _phone.SignInAsync(UrlOf(_home), _home.Member);
        await _phone.OpenAsync();
        await _phone.PrepareAsync();
        await _phone.OpenAsync();
        await _phone.SeesAsync("the office still keeps your record", "trial");
        Assert.False(await _phone.Page.IsVisibleAsync("[name=move]"));
        Assert.Equal(Custodian.Custodial, (await _home.AskAsync(new GetCreditRecord())).Custodian);
    }

    private async Task RenewAsync(Uri api)
    {
        var admin = new Membership(_home.At, new("", await _home.At.AdminAsync(_home.At.Operator)));
        var issued = await (await admin.BrowserAsync(api)).DoAsync($"office/people/{_home.Member.Id}/issue", "issue",
            "given_name=Halima", "family_name=Wekesa", "birthdate=1988-04-17", "kyc_level=BASIC", "aml_clear=true",
            "role=MEMBER", "member_since=2020-01-05", "standing=GOOD", "address.country=KE");
        issued.Says("New credentials wait until the borrower signs in");
        await _phone.Visitor.GoAsync("my/record/wallet");
        Assert.Equal(0, await _phone.Page.Locator("[data-name=export]").CountAsync());
        await _phone.Visitor.GoAsync("my/record");
        await _phone.SeesAsync("A new credential waits for your wallet: Identity.", "waiting");

        await _phone.OpenAsync();
        await _phone.Page.EvaluateAsync("() => { IDBObjectStore.prototype.put = () => ({}) }");
        await _phone.PressAsync("open");
        Assert.Equal(2, (await _home.AskAsync(new ListWaitingCredentials())).Count);
        await _phone.OpenAsync();
        await _phone.PressAsync("open");
        await _phone.SeesAsync("Wekesa");
        await _phone.SeesAsync("5 Jan 2020");
        Assert.Empty(await _home.AskAsync(new ListWaitingCredentials()));
    }

    private async Task MoveAsync()
    {
        await _phone.RestartAsync();
        await _phone.SignInAsync(UrlOf(_home), _home.Member);
        await _phone.OpenAsync();
        await _phone.SeesAsync("Before you move", "prepare");
        await _phone.PrepareAsync();
        await _home.At.DoAsync(
            new IssueVC(new() { Category = "kyc", BorrowerId = _home.Member.Id, Claims = TestWallet.Kyc() }));
        await _phone.Visitor.GoAsync("my/record");
        await _phone.SeesAsync("Show to another lender", "shareable");
        await _phone.RestartAsync();
        await _phone.OpenAsync();
        await _phone.SeesAsync("This browser has kept your wallet.", "move");
        await _phone.PressAsync("move");
        await _phone.SeesAsync("Identity");
        await _phone.SeesAsync("Your record is on this phone now.", "moved");
        Assert.Equal(Custodian.Self, (await _home.AskAsync(new GetCreditRecord())).Custodian);
        Assert.Equal("box,did,iv,jwk,key,owner false", await _phone.Page.EvaluateAsync<string>("""
            async () => {
              const done = (request) => new Promise((resolve) => { request.onsuccess = () => resolve(request.result) })
              const database = await done(indexedDB.open('growr-wallet'))
              const [row] = await done(database.transaction('wallets').objectStore('wallets').getAll())
              return `${Object.keys(row).sort()} ${row.key.extractable}`
            }
            """));
    }

    private async Task ShareThePhoneAsync()
    {
        await _phone.Page.EvaluateAsync("caches.open('growr').then((pages) => pages.put('my/old', new Response()))");
        var sister = _home with { Member = await _home.At.BorrowerAsync("Achieng Sister") };
        await _phone.SignInAsync(UrlOf(sister), sister.Member);
        await _phone.OpenAsync();
        await _phone.PrepareAsync();
        await _phone.Page.EvaluateAsync(AgeByAWeek, sister.Member.Id.Value);
        await _phone.OpenAsync();
        // This browser reports success and stores nothing.
        await _phone.Page.EvaluateAsync("() => { IDBObjectStore.prototype.put = () => ({}) }");
        await _phone.PressAsync("move");
        await _phone.Visitor.IsRefusedAsync();
        Assert.Equal(Custodian.Custodial, (await sister.AskAsync(new GetCreditRecord())).Custodian);

        await _phone.OpenAsync();
        await _phone.PressAsync("move");
        Assert.Equal(1, await _phone.Page.Locator("#held .card").CountAsync());
        Assert.False(await _phone.Page.EvaluateAsync<bool>("caches.match('my/old').then(Boolean)"));

        await _phone.Visitor.SendAsync("out");
        await _phone.OpenAsync();
        await _phone.PressAsync("open", pin: "7351");
        await _phone.Page.GetByText("I forgot this PIN").ClickAsync();
        await _phone.SeesAsync("This PIN opens no wallet", "locked");
        await _phone.SeesAsync("ask the office to reset the wallet");
        await _phone.PressAsync("open");
        await _phone.SeesAsync("Two wallets on this phone have this PIN.");
        Assert.Equal(0, await _phone.Page.Locator("#held .card").CountAsync());
    }

    private async Task ApplyAtHomeAsync()
    {
        await AskTheWalletAsync(_home, monthly: 3_000);
        // The access token has run out, and the wallet renews it.
        await _phone.Page.Context.ClearCookiesAsync(new() { Name = "__Host-growr" });
        await _phone.Visitor.FollowAsync("Open my wallet");
        await ShowAndApplyAsync();
        await _phone.SeesAsync("You have applied for");
        _unpaid = ShownLoan;
        await _phone.OpenAsync();
        await _phone.PressAsync("open");
        await _phone.SeesAsync(_phone.Visitor.Words.Name(CreditHistories.Category));
        await _phone.SeesAsync("Jan 2028");
        await _phone.Visitor.GoAsync("my/offers");
        await _phone.SeesAsync("Dairy goats");
        Assert.DoesNotContain("You still need", await _phone.Visitor.TextAsync(), StringComparison.Ordinal);
    }

    private async Task ApplyAtThePartnerAsync()
    {
        var offer = await _away.At.DoAsync(new OfferCredential(new()
        {
            Category = "community-membership",
            BorrowerId = _away.Member.Id,
            Claims = new()
            {
                ["organization_did"] = "did:web:coop.example.org",
                ["role"] = "MEMBER",
                ["member_since"] = "2026-01-05",
                ["standing"] = "GOOD",
            },
        }));
        await _phone.OpenAsync(offer.Link);
        await _phone.Page.FillAsync("[name=code]", Guess.Wrong(offer.TransactionCode!));
        await _phone.PressAsync("take");
        await _phone.SeesAsync("The code is wrong", "offer");
        await _phone.Page.FillAsync("[name=code]", offer.TransactionCode!);
        await _phone.PressAsync("take");
        await _phone.SeesAsync("The credential is in your record.");

        await AskTheWalletAsync(_away, monthly: 2_000);
        await _phone.SeesAsync("Answer in your wallet", "asked");
        var link = _phone.Page.Locator("main a", new() { HasText = $"My wallet at {_home.At.Name}" });
        await link.EvaluateAsync("link => { link.protocol = 'http' }");
        await _phone.Visitor.LeaveByAsync(link, "");
        await _phone.SeesAsync("It will also ask its partners what you owe.", "request");
        await _phone.SeesAsync(_away.At.Name);
        await ShowAndApplyAsync();
        await _phone.SeesAsync("You have applied for");
        // Without the wallet's consent, the loan would wait for an admin.
        var loan = await _away.At.LoanAsync(ShownLoan);
        Assert.Equal(LoanStatus.Approved, loan.Status);
        Assert.Contains((await _home.AskAsync(new GetCreditRecord())).Uses, use => use.Audience == _away.At.Did);

        var loanPage = _phone.Page.Url;
        await _phone.Page.GotoAsync($"{UrlOf(_away)}/wallet");
        await _phone.Page.GetByText("Your credentials are kept elsewhere").WaitForAsync();
        await _phone.SeesAsync($"My wallet at {_home.At.Name}", "elsewhere");
        Assert.False(await _phone.Page.IsVisibleAsync("#prepare"));
        await _phone.Page.GotoAsync(loanPage);
    }

    private async Task ApplyWithoutPartnershipAsync()
    {
        await _away.DoAsync(new CancelLoan(ShownLoan, "It is too much."));
        await _home.At.DoAsync(new RemovePartner(_away.At.Did));
        await AskTheWalletAsync(_away, monthly: 1_000);
        var (application, link) = (_phone.Page.Url, await _phone.Page.InputValueAsync("input[readonly]"));

        await _phone.OpenAsync();
        await _phone.Page.GetByText("Open a link from a lender").ClickAsync();
        await _phone.Page.FillAsync("[name=link]", link);
        await _phone.Visitor.LeaveByAsync(_phone.Page.Locator("#paste button"), "");
        await _phone.PressAsync("show");
        await _phone.Page.GotoAsync(application);
        await _phone.Visitor.SendAsync("apply");

        await _phone.SeesAsync("You have applied for");
        Partnering.AssertWaits("PartnerSilent", await _away.At.LoanAsync(ShownLoan));
        await _home.At.DoAsync(new SetPartner(_away.At.Did));
    }

    private async Task AnswerAsync(JsVerifier verifier)
    {
        var node = _home.At.Gate.Node;
        await verifier.ServeAsync(_phone.Page);
        await _phone.Page.AddInitScriptAsync(WithoutEd25519);
        var link = (await verifier.AskAsync(new
        {
            @do = "ask",
            claims = (string[])["kyc_level", "address.country"],
            trusted = node.Verifiers.IssuerOf(_home.At.Tenant, node.Now).Key.ToJwk(),
            now = node.Now.ToUnixTimeSeconds(),
        })).GetProperty("link").GetString();
        verifier.Tamper = signed => signed[..^20] + (signed[^20] == 'A' ? 'B' : 'A') + signed[^19..];
        await _phone.OpenAsync(link);
        await _phone.SeesAsync("This request is not signed by the lender that it names.");
        verifier.Tamper = signed => signed[..^2];
        await _phone.OpenAsync(link);
        await _phone.SeesAsync("This request is not signed by the lender that it names.");

        verifier.Tamper = signed => signed;
        await _phone.OpenAsync(link);
        await _phone.PressAsync("show");
        await _phone.SeesAsync("Your answer is sent.");
        var claims = (await verifier.AskAsync(new { @do = "shown" })).GetProperty("claims");
        Assert.Equal(["address", "kyc_level"],
            claims.EnumerateObject().Select(claim => claim.Name).Where(TestWallet.Kyc().ContainsKey).Order());
        Assert.Equal("KE", claims.GetProperty("address").GetProperty("country").GetString());
    }

    private async Task LoseThePhoneAsync(Uri api)
    {
        await _phone.Page.EvaluateAsync(
            "new Promise((resolve) => { indexedDB.deleteDatabase('growr-wallet').onsuccess = resolve })");
        await _phone.OpenAsync();
        await _phone.SeesAsync("Your wallet is not in this browser", "lost");

        var admin = new Membership(_home.At, new("", await _home.At.AdminAsync(_home.At.Operator)));
        (await (await admin.BrowserAsync(api)).DoAsync($"office/people/{_home.Member.Id}", "wallet:", "sure=yes"))
            .Says("The wallet is reset.");
        await _home.DoAsync(new CancelLoan(_unpaid, "The phone is lost."));
        await _home.At.IssueAsync(_home.Member);
        await _home.ProveIncomeAsync();
        var again = await _home.ApplyAsync();
        Assert.Equal(LoanStatus.Draft, again.Status);
        await _home.At.DoAsync(new ApproveLoan(again.Key), _home.At.SecondAdmin);
        await _home.SignAndCollectAsync(again.Key);
        Assert.Equal(LoanStatus.Disbursed, (await _home.At.LoanAsync(again.Key)).Status);

        // The partner still knows the lost key, and takes the keeper's new one after its own reset.
        await _away.At.DoAsync(new ResetWallet(_away.Member.Id));
        await _away.LinkAsync(_home.At, (await _home.ShareAsync(_away.At)).Code);
    }

    private async Task AskTheWalletAsync(Membership at, int monthly)
    {
        await _phone.SignInAsync(UrlOf(at), at.Member);
        await _phone.Page.GotoAsync($"{UrlOf(at)}/my/offers/{at.At.Project}?amount={3 * monthly}&duration=3");
        await _phone.Visitor.SendAsync("wallet");
    }

    private async Task ShowAndApplyAsync()
    {
        await _phone.PressAsync("show");
        await _phone.SeesAsync("Your answer is sent.");
        await _phone.Visitor.LeaveByAsync(_phone.Page.Locator("#back"), "");
        await _phone.Visitor.SendAsync("apply");
    }

    private async Task JoinPartnersAsync(TestNode first, TestNode second)
    {
        await first.StartAsync(TestNetwork.Usual with { Trusted = [second.Did] });
        await second.StartAsync(TestNetwork.Trusting(first.Node));
        var (keeper, partner) = (await Partnering.FoundAsync(first.Gate), await Partnering.FoundAsync(second.Gate));
        await keeper.DoAsync(new ListOrganization());
        await partner.DoAsync(new ListOrganization());
        await Wait.UntilAsync(async () =>
        {
            await first.Node.AdvanceAsync(TestNetwork.Usual.VisitEvery);
            await second.Node.IdleAsync();
            return await first.Gate.Get<KnownOrganizations>().FindAsync(partner.Did) is not null
                && await second.Gate.Get<KnownOrganizations>().FindAsync(keeper.Did) is { Node.Domain: not null };
        });
        await keeper.PartnerWithAsync(partner);
        (_home, _away) = await keeper.MemberOfBothAsync(partner);
    }

    private TestNode NodeAt(string host)
    {
        var port = FreePort.Find();
        return new(_clock)
        {
            Changed = usual => usual with { Http = new(IPAddress.Loopback, port), PublicUrl = $"http://{host}:{port}" },
        };
    }

    private static string UrlOf(Membership member) => member.At.Gate.Node.Settings.PublicUrl;

    private const string AgeByAWeek = """
        owner => new Promise((resolve) => {
          indexedDB.open('growr-wallet').onsuccess = ({ target: { result } }) => {
            const rows = result.transaction('wallets', 'readwrite').objectStore('wallets')
            rows.get(owner).onsuccess = ({ target }) =>
              rows.put({ ...target.result, madeAt: target.result.madeAt - 7 * 86400 - 600 })
            rows.transaction.oncomplete = () => resolve(result.close())
          }
        })
        """;

    private const string WithoutEd25519 = """
        if (crypto.subtle) {
          const native = crypto.subtle.importKey.bind(crypto.subtle)
          crypto.subtle.importKey = (...all) => all[2] === 'Ed25519' ? Promise.reject(new Error()) : native(...all)
        }
        """;
}
