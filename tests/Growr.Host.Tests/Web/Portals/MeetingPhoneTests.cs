using Growr.Actors.Common;
using Growr.Features.Accounts;
using Growr.Features.Sheets;
using Growr.Host.Tests.Features.Network.Remote;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Node.Jobs;
using Microsoft.Playwright;
using static Growr.Host.Tests.Support.Lender;
using static Microsoft.Playwright.Assertions;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>An agent has opened today's sheet from the first page, and then lost the network.</summary>
[Collection(typeof(InBrowser)), Requires(Need.Browser)]
public sealed class MeetingPhoneTests(Chromium chromium) : IAsyncLifetime
{
    private readonly Inspector _inspector = new("");
    private PortalNode _node = null!;
    private Relay _line = null!;
    private Meeting _meeting = null!;
    private Visitor _phone = null!;
    private string _sheet = "";

    private IPage Page => _phone.Page;

    public async ValueTask InitializeAsync()
    {
        _node = await PortalNode.StartAsync(clock: new TestClock());
        _line = new(_node.Pages.Port);
        _meeting = await Meeting.GatherAsync(await FoundAsync(_node.Api.Gate));
        await _node.PassAsync(days: 7);
        var browser = await chromium.Browser.NewContextAsync(
            new() { BaseURL = $"http://{_line.Address}", ViewportSize = new() { Width = 360, Height = 740 } });
        _phone = new(await browser.NewPageAsync(), WordsTests.In("en"), null);
        _inspector.Listen(Page);
        await _phone.GoAsync("sign-in");
        await SignInAsync();
        await _phone.SeesAsync("No visit is due today.");
        await _phone.SendAsync("open");
        await SaysAsync(Page, "ready");
        _sheet = _phone.Place.Split('/')[^1];
        _line.IsCut = true;
    }

    public async ValueTask DisposeAsync()
    {
        await _phone.DisposeAsync();
        await _line.DisposeAsync();
        await _node.DisposeAsync();
    }

    [Fact]
    public async Task The_phone_refuses_at_the_meeting_what_the_node_would_refuse_in_town()
    {
        await Expect(Page.Locator("nav, [role=search]")).ToHaveCountAsync(0);
        await ReadAmountsAsTheNodeDoesAsync();
        await Box(Page, 0).FillAsync("560");
        await Box(Page, 1).FillAsync("1,120");
        await SendAsync(Page, "1580");
        await Expect(Page.Locator("[data-sum] b")).ToHaveTextAsync("1,680");
        await Expect(Page.Locator("[data-check]:visible")).ToHaveTextAsync("Count again. The cash is short by 100");
        await _inspector.LookAsync(Page, _phone.Words, "short");
        _line.IsCut = false;
        await _phone.GoAsync("office");
        await SaysAsync(Page, "ready");
        await _inspector.LookAsync(Page, _phone.Words, "meeting");
        _line.IsCut = true;
        await _phone.FollowAsync("Open the sheet");
        await SaysAsync(Page, "typed");
        await SendAsync(Page, "1 680");
        await SaysAsync(Page, "waiting");
        await ComeOnlineAsync(Page);
        await IsPostedAsync(Page, "1680");

        var next = await _meeting.OpenAsync(inDays: 7);
        await _phone.GoAsync("office");
        await SaysAsync(Page, "ready");
        await Expect(Page.Locator(".cash")).ToContainTextAsync("1,680.00");
        await Expect(Page.Locator("tbody a")).ToHaveTextAsync("Halima Njeri C0");
        await _phone.SeesAsync("Meets on {0}", next.On);
        await _inspector.LookAsync(Page, _phone.Words, "agent");
        _line.IsCut = true;
        await _phone.FollowAsync("Tuesday");
        await Page.EvaluateAsync($"() => {{ Date.now = () => {_node.Node.Now.ToUnixTimeMilliseconds()} }}");
        await SendAsync(Page, "0");
        await SaysAsync(Page, "early");
        // A phone whose date is ahead shows the node's refusal.
        await Page.EvaluateAsync("() => { Date.now = () => 4e12 }");
        _line.IsCut = false;
        await SendAsync(Page, "0");
        await SaysAsync(Page, "refused");
        await Expect(Page.Locator("#problem")).ToContainTextAsync("Send it on that day or later.");
        _inspector.Report("meeting");
    }

    [Fact]
    public async Task Tabs_show_the_same_amounts_and_none_overwrites_or_loses_unseen_ones()
    {
        var second = await OpenTabAsync();
        var asleep = await OpenTabAsync("delete window.BroadcastChannel");
        await Box(Page, 0).FillAsync("560");
        await SendAsync(Page, "560");
        await Expect(Box(second, 0)).ToHaveValueAsync("560");

        await Box(asleep, 0).FillAsync("1");
        await SaysAsync(asleep, "changed");
        await Expect(Box(asleep, 0)).ToHaveValueAsync("560");
        await Box(second, 1).FillAsync("300");
        await SendAsync(second, "860");
        await SaysAsync(second, "waiting");
        await Expect(Box(Page, 1)).ToHaveValueAsync("300");
        await asleep.CloseAsync();

        // A latecomer pays while the answer is on its way.
        var hasArrived = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var isTyped = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _line.BeforeAnswer = async () =>
        {
            if ((await SheetAsync()).Total is null)
                return;
            hasArrived.TrySetResult();
            await isTyped.Task;
        };
        await ComeOnlineAsync(second);
        await hasArrived.Task.WaitAsync(TimeSpan.FromSeconds(30), TestContext.Current.CancellationToken);
        await Box(Page, 2).FillAsync("75");
        await SaysAsync(second, "typed");
        isTyped.SetResult();
        await IsPostedAsync(second, "860");
        await SaysAsync(second, "other");
        await Expect(second.Locator("[data-typed]:visible b")).ToHaveTextAsync(["560", "300", "75"]);
    }

    [Fact]
    public async Task Signing_out_warns_locks_every_tab_ends_the_session_later_and_keeps_the_amounts()
    {
        var second = await OpenTabAsync();
        await Box(Page, 0).FillAsync("560");
        await SendAsync(Page, "560");
        await SaysAsync(Page, "waiting");
        var sessions = await SessionsAsync();

        // Playwright declines a question that nobody listens to.
        await Page.ClickAsync("[data-name=out] button");
        await Expect(Box(Page, 0)).ToHaveValueAsync("560");
        var accepting = Task.CompletedTask;
        Page.Dialog += (_, question) => accepting = question.AcceptAsync();
        await Page.RunAndWaitForRequestAsync(() => Page.ClickAsync("[data-name=out] button"), "**/sign-in");
        await accepting;
        await Expect(second.Locator("h1")).ToHaveTextAsync("You are signed out");
        await second.CloseAsync();
        // The access token expires, and a crash of the browser loses its newest cookie.
        foreach (var cookie in (string[])["__Host-growr", "__Host-growr-signed-out"])
            await Page.Context.ClearCookiesAsync(new() { Name = cookie });
        await Page.RunAndWaitForRequestAsync(() => _phone.GoAsync("office/people"), "**/sign-in");
        await _phone.SeesAsync("You are signed out");
        Assert.DoesNotMatch("Halima|Tuesday|Juma", await Page.ContentAsync());
        await _inspector.LookAsync(Page, _phone.Words, "locked");
        Assert.Equal(sessions, await SessionsAsync());

        await ComeOnlineAsync(Page);
        await Page.WaitForURLAsync("**/sign-in");
        Assert.Equal(sessions - 1, await SessionsAsync());
        Assert.Null((await SheetAsync()).Total);
        await SignInAsync();
        await Wait.UntilAsync(async () => (await SheetAsync()).Total == Kes("560"));
        _inspector.Report("signed out");
    }

    [Fact]
    public async Task A_locked_tab_leads_to_signing_in_after_another_has_ended_the_session()
    {
        var second = await OpenTabAsync();
        await Page.RunAndWaitForRequestAsync(() => Page.ClickAsync("[data-name=out] button"), "**/sign-in");
        await Expect(second.Locator("h1")).ToHaveTextAsync("You are signed out");
        await ComeOnlineAsync(Page);
        await Page.WaitForURLAsync("**/sign-in");

        await ComeOnlineAsync(second);

        await Expect(second.Locator("h1")).ToHaveTextAsync("Sign in");
    }

    [Fact]
    public async Task The_list_of_sheets_is_not_called_empty_before_the_phone_has_read_it()
    {
        await Page.AddInitScriptAsync("indexedDB.open = () => ({})");
        await _phone.GoAsync("office");
        await Expect(Page.Locator("h1")).ToHaveTextAsync("Sheets on this phone");
        await Expect(Page.GetByText("No sheet is on this phone.")).ToBeHiddenAsync();
    }

    private async Task ReadAmountsAsTheNodeDoesAsync()
    {
        string[] typed =
        [
            "1,120", "1.120", "1 120,5", "1.120,50", "1,120.50", "1,50,000", "11,20", "1,1200", "12 34", "5.", ".5",
            "0.555", "0,555", "1.000.000", "1'120", "KES 70", "70/=", "KES", "-5", "1e3", "5o0", "\u0665\u0660",
            "\u0967\u0966", "99999999999999999999", "Ksh 500", "kshs.1500/=", "1 500,50 shillings", "500sh.", "Ksh",
            "KES 70/=", "KES.50", "Ksh .50", "Ksh -5", "Ksh/500", "Ksh 1.500", "Ush 500", "$500", "15k", "5 Ksh 500",
        ];
        foreach (var text in typed)
        {
            await Box(Page, 0).FillAsync(text);
            var onPhone = await Box(Page, 0).GetAttributeAsync("aria-invalid") is null
                ? Kes((await _phone.ReadAsync("[data-sum] b")).Replace(",", "", StringComparison.Ordinal))
                : (Money?)null;
            var form = SentFormTests.Sent($"paid={text}");
            var onNode = Kes("0");
            var refusal = Record.Exception(() => onNode = form.Amount("paid", onNode.Currency));
            Assert.Equal((text, refusal is null && !onNode.IsNegative ? onNode : (Money?)null), (text, onPhone));
        }
    }

    private async Task<IPage> OpenTabAsync(string script = "0")
    {
        var tab = await Page.Context.NewPageAsync();
        await tab.AddInitScriptAsync(script);
        await tab.GotoAsync(Page.Url);
        await SaysAsync(tab, "ready");
        return tab;
    }

    private async Task IsPostedAsync(IPage tab, string total)
    {
        await tab.Locator("[data-sheet]:not([data-status=Open])").WaitForAsync();
        await _node.Node.IdleAsync();
        Assert.Equal(Kes(total), (await _meeting.CashAsync()).Held);
    }

    private Task ComeOnlineAsync(IPage tab)
    {
        _line.IsCut = false;
        return tab.EvaluateAsync("dispatchEvent(new Event('online'))");
    }

    private Task SignInAsync() => _phone.SendAsync("phone", $"phone={_meeting.Lender.Agent.Phone}", $"pin={Pin}");

    private async Task<ShownSheet> SheetAsync() => (await _meeting.Lender.AskAsync(new GetSheet(_sheet)))!;

    private async Task<int> SessionsAsync() =>
        (await _meeting.Lender.Gate.Get<Logins>().ListAsync(_meeting.Agent.User)).Count;

    private ILocator Box(IPage tab, int line) => tab.Locator($"[name='paid.{_meeting.Loans[line]}']");

    private static async Task SendAsync(IPage tab, string total)
    {
        await tab.FillAsync("[name=total]", total);
        await tab.ClickAsync("[data-name=sheet] button.main");
    }

    private static Task SaysAsync(IPage tab, string state) =>
        tab.Locator($"[data-keeping] [data-state={state}]").WaitForAsync();
}
