using System.IO.Compression;
using System.Diagnostics;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Sheets;
using Growr.Host.Tests.Features.Network.Remote;
using Growr.Host.Tests.Support;
using Microsoft.Playwright;
using static Growr.Host.Tests.Support.Lender;
using Proof = Growr.Features.Accounts.Proof;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>An agent's phone behind a line that can be cut. Each loan of the sheet has a twin in another group.
/// </summary>
[Collection(typeof(InBrowser)), Requires(Need.Browser)]
public sealed class OfflineSheetTests(Chromium chromium, ITestOutputHelper output) : IAsyncLifetime
{
    private const int Lines = 40;
    private const string List = "office/sheets/";

    // As due, short, nothing, ahead, and all that is left.
    private static readonly int[] Paid =
        [.. Enumerable.Range(0, Lines).Select(line => line == 4 ? 10_050 : (line % 4) switch
        {
            0 => 550, 1 => 300, 2 => 0, _ => 2_000,
        })];

    private readonly TestFolder _profile = new();
    private readonly Inspector _inspector = new("");
    private PortalNode _node = null!;
    private Relay _line = null!;
    private Meeting _meeting = null!;
    private Visitor _phone = null!;
    private string _sheet = "";
    private int _posts;

    private IPage Page => _phone.Page;

    private Lender Lender => _meeting.Lender;

    private string Place => $"{List}{_sheet}";

    public async ValueTask InitializeAsync()
    {
        _node = await PortalNode.StartAsync(clock: new TestClock());
        _line = new(_node.Pages.Port);
        await StartBrowserAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await _phone.DisposeAsync();
        await _line.DisposeAsync();
        await _node.DisposeAsync();
        _profile.Dispose();
    }

    [Fact]
    public async Task A_sheet_of_40_is_typed_without_a_network_and_booked_once_nine_days_later()
    {
        await GatherAsync();
        await FetchOnTheRoundAsync();
        await TypeWithoutNetworkAsync();
        await KillBrowserAsync();
        await OpenOnALineThatHangsAsync();
        await _node.PassAsync(days: 9);
        await EndSessionAndLetAnotherPersonInAsync();
        await SendWithAWrongTotalAsync();
        await SendTwiceAsync();

        Assert.Equal(SheetStatus.Waiting, await StatusAsync());
        await _meeting.DoAsync(await Lender.ApprovalAsync(_sheet), Lender.SecondAdmin);
        var loans = (await Task.WhenAll(_meeting.Loans.Select(Lender.LoanAsync))).Select(FiguresOf).ToList();
        Assert.Equal(loans[Lines..], loans[..Lines]);
        Assert.Equal(Paid.Select(paid => Kes($"{paid}")), loans[..Lines].Select(loan => loan.Repaid));

        await ForgetInTimeAsync();
        Assert.Equal("", _node.Log.Faults);
        _inspector.Report("sheet");
    }

    private async Task GatherAsync()
    {
        _meeting = await Meeting.GatherAsync(await FoundAsync(_node.Api.Gate), members: 2 * Lines);
        await Meeting.LimitAsync(Lender, Kes("500000"));
        var twins = await _meeting.GroupAsync("Twins", _meeting.Members[Lines..]);
        await _node.PassAsync(days: 7);
        var all = _meeting.Filled(await _meeting.OpenAsync(group: twins), [.. new int[Lines], .. Paid]);
        await _meeting.DoAsync(all with { Lines = all.Lines[Lines..] }, _meeting.Agent);
    }

    private static long PackedBytes(string text)
    {
        using var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Optimal, leaveOpen: true))
            gzip.Write(System.Text.Encoding.UTF8.GetBytes(text));
        return packed.Length;
    }

    private async Task FetchOnTheRoundAsync()
    {
        await SignInAsync();
        await _phone.GoAsync("office/round");
        await _phone.SendAsync("sheets");
        await SaysAsync("ready");
        _sheet = Assert.Single((await Lender.AskAsync(new ListSheets(SheetStatus.Open))).Edges).Node.Id;
        var kept = await Page.EvaluateAsync<string[][]>(KeptTexts);
        var bytes = kept.Where(one => !one[0].EndsWith(List, StringComparison.Ordinal))
            .Sum(one => PackedBytes(one[1]));
        output.WriteLine($"portals: a sheet of {Lines} with its style and scripts: {bytes / 1000.0:0.0} kB");
        Assert.InRange(bytes, 5_000, 29_999);
        Assert.All(_meeting.Members, member => Assert.DoesNotContain(kept, one => one[1].Contains(member.Phone[4..])));
        // Other pages of the office leave the sheet where it is.
        await Page.GotoAsync("/office/loans");
    }

    private async Task TypeWithoutNetworkAsync()
    {
        _line.IsCut = true;
        await Page.GotoAsync("/office");
        await Assertions.Expect(Page.Locator("[data-kept] li")).ToContainTextAsync("Tuesday");
        await _inspector.LookAsync(Page, _phone.Words, "offline");
        await _phone.FollowAsync("Tuesday");
        await _phone.SeesAsync("No network.");
        await PrintAsync("sheet", Box(Lines - 1));
        await Box(0).Locator("xpath=../..//button").ClickAsync();
        await Assertions.Expect(Box(0)).ToHaveValueAsync("550.00");
        await Box(0).FillAsync("550");
        foreach (var line in Enumerable.Range(1, Lines - 1).Where(line => Paid[line] > 0))
            await Box(line).FillAsync($"{Paid[line]}");
        await Assertions.Expect(Page.Locator("[data-sum] b")).ToHaveTextAsync("38,000");
        await _inspector.LookAsync(Page, _phone.Words, "typed");
        await Page.FillAsync("[name=total]", $"{Paid.Sum()}");
        await Page.Locator("[data-name=sheet] button.main").ClickAsync();
        await SaysAsync("waiting");
    }

    private async Task KillBrowserAsync()
    {
        var session = await Page.Context.Browser!.NewBrowserCDPSessionAsync();
        var id = (await session.SendAsync("SystemInfo.getProcessInfo"))!.Value.GetProperty("processInfo")
            .EnumerateArray().Single(one => one.GetProperty("type").GetString() == "browser").GetProperty("id");
        using var browser = Process.GetProcessById(id.GetInt32());
        browser.Kill(entireProcessTree: true);
        await browser.WaitForExitAsync();
        await StartBrowserAsync();
    }

    private async Task OpenOnALineThatHangsAsync()
    {
        var answers = new TaskCompletionSource();
        (_line.BeforeAnswer, _line.IsCut) = (() => answers.Task, false);
        await Page.GotoAsync($"/{Place}");
        await HasAmountsAsync();
        await Page.GotoAsync("about:blank");
        await Page.Context.ClearCookiesAsync();
        _line.BeforeAnswer = null;
        answers.SetResult();
    }

    private async Task EndSessionAndLetAnotherPersonInAsync()
    {
        _line.IsCut = true;
        await Page.GotoAsync($"/{Place}");
        await SaysAsync("waiting");
        await ComeOnlineAsync();
        await SaysAsync("out");
        await _phone.GoAsync("sign-in");
        Assert.NotEmpty(await KeptSheetsAsync());

        var admin = await Lender.AdminAsync(Lender.Operator);
        var session = await Lender.Gate.Get<Logins>().BeginAsync(admin.User, Proof.Registration, Attempt.New());
        await Page.EvaluateAsync(
            "token => fetch('session', { method: 'PUT', headers: { Authorization: `Bearer ${token}` } }).then(() => 0)",
            session.Shown().AccessToken);
        await Page.GotoAsync("/office/loans");
        await Page.WaitForFunctionAsync("agent => window.caches.has(`sheets/${agent}`).then(is => { window.has = is })"
            + " && window.has === false", _meeting.Agent.User.Value);
        await Page.GotoAsync($"/{Place}");
        await SaysAsync("ready");
        await Assertions.Expect(Box(0)).ToBeEmptyAsync();
        await Page.GotoAsync($"/office/people/{(await Lender.DoAsync(Cards.Of("Mary Akinyi"))).User.Id}/card");
        await _inspector.LookAsync(Page, _phone.Words, "card");
        await PrintAsync("card", Page.Locator(".member > b"));
        await _phone.SendAsync("out");
        Assert.Empty(await KeptSheetsAsync());
        Assert.Equal((0, SheetStatus.Open), (_posts, await StatusAsync()));
    }

    private async Task SendWithAWrongTotalAsync()
    {
        // An earlier release let a wrong total wait.
        await Page.EvaluateAsync(SetTotal, new { key = (string[])[$"{_meeting.Agent.User}", _sheet], total = "50" });
        await SignInAsync();
        await Assertions.Expect(Page.Locator("[data-unsent]")).ToBeVisibleAsync();
        await Page.WaitForFunctionAsync(HasState, "refused", new() { PollingInterval = 100 });
        await SaysAsync("ready");
        await _phone.FollowAsync("A sheet on this phone is not sent yet");
        await Assertions.Expect(Page.Locator("[data-kept] [data-state=refused]")).ToBeVisibleAsync();
        await _phone.FollowAsync("Tuesday");
        await SaysAsync("refused");
        await HasAmountsAsync();
        await _phone.SeesAsync("Count again. The cash is short by");
        await Assertions.Expect(Page.Locator("[aria-invalid=true]")).ToHaveAttributeAsync("name", "total");
        await _inspector.LookAsync(Page, _phone.Words, "refused");
    }

    private async Task SendTwiceAsync()
    {
        _posts = 0;
        _line.BeforeAnswer = async () => _line.IsCut = await StatusAsync() != SheetStatus.Open;
        await Page.FillAsync("[name=total]", $"{Paid.Sum()}");
        await Page.RunAndWaitForRequestAsync(
            () => Page.Locator("[data-name=sheet] button.main").ClickAsync(), request => request.Method == "POST");
        await SaysAsync("waiting");
        Assert.Equal(SheetStatus.Waiting, await StatusAsync());
        await ComeOnlineAsync();
        await Assertions.Expect(Page.Locator("h1")).ToContainTextAsync("Waits for approval");
        Assert.Equal(2, _posts);
        Assert.Empty((await Lender.AskAsync(new GetSheet(_sheet)))!.Conflicts);
        Assert.Empty(await KeptSheetsAsync());
    }

    private async Task ForgetInTimeAsync()
    {
        // To the phone, a sheet that is open although it was sent is one that a restored node has lost.
        var (sent, next) = (_sheet, _sheet = (await _meeting.OpenAsync()).Id);
        await Page.EvaluateAsync(CopyRecord, new { from = sent, to = next, days = 29 });
        await Page.EvaluateAsync(CopyRecord, new { from = sent, to = sent, days = 31 });
        await Page.GotoAsync($"/{Place}");
        await SaysAsync("lost");
        await Assertions.Expect(Box(1)).ToHaveValueAsync($"{Paid[1]}");
        await Page.WaitForFunctionAsync(
            "() => caches.match(location.href).then(page => { window.isKept = Boolean(page) }) && window.isKept");

        await Page.EvaluateAsync(Age, 14);
        _line.IsCut = true;
        await Page.GotoAsync($"/{Place}");
        Assert.Equal(List, _phone.Place);
        Assert.Empty(await KeptSheetsAsync());
        await Assertions.Expect(Page.Locator("[data-kept] li")).ToHaveCountAsync(1);
    }

    private async Task StartBrowserAsync()
    {
        var browser = await chromium.StartAsync(_profile.Path, new($"http://{_line.Address}"));
        _phone = new(await browser.NewPageAsync(), WordsTests.In("en"), null);
        await Page.SetViewportSizeAsync(360, 740);
        _inspector.Listen(Page);
        Page.Request += (_, request) => _posts += request.Method == "POST" && request.Url.Contains(List) ? 1 : 0;
    }

    private async Task SignInAsync()
    {
        await _phone.GoAsync("sign-in");
        await _phone.SendAsync("phone", $"phone={Lender.Agent.Phone}", $"pin={Pin}");
    }

    private Task ComeOnlineAsync()
    {
        (_line.BeforeAnswer, _line.IsCut) = (null, false);
        return Page.EvaluateAsync("dispatchEvent(new Event('online'))");
    }

    private async Task PrintAsync(string name, ILocator printed)
    {
        await Page.EmulateMediaAsync(new() { Media = Media.Print });
        // The width of A4 between its margins.
        await Page.SetViewportSizeAsync(680, 740);
        await Assertions.Expect(printed).ToBeVisibleAsync();
        await Assertions.Expect(Page.Locator("[data-keeping]")).ToBeHiddenAsync();
        if (Environment.GetEnvironmentVariable("SCREENSHOTS") is { Length: > 0 } folder)
            await Page.ScreenshotAsync(new() { Path = Path.Combine(folder, $"printed-{name}.png"), FullPage = true });
        await Page.SetViewportSizeAsync(360, 740);
        await Page.EmulateMediaAsync(new() { Media = Media.Null });
    }

    private async Task HasAmountsAsync()
    {
        await Assertions.Expect(Page.Locator("[name=total]")).Not.ToBeEmptyAsync();
        var typed = await Page.EvaluateAsync<string[]>(
            "keys => keys.map(key => document.getElementsByName(`paid.${key}`)[0].value)",
            _meeting.Loans[..Lines].Select(key => key.Value).ToArray());
        Assert.Equal(Paid.Select(paid => paid > 0 ? $"{paid}" : ""), typed);
    }

    private Task SaysAsync(string state) => Assertions.Expect(Page.Locator($"[data-keeping] [data-state={state}]"))
        .ToBeVisibleAsync(new() { Timeout = 30_000 });

    private ILocator Box(int line) => Page.Locator($"[name='paid.{_meeting.Loans[line]}']");

    private async Task<SheetStatus> StatusAsync() => (await Lender.AskAsync(new GetSheet(_sheet)))!.Status;

    private async Task<List<string>> KeptSheetsAsync() =>
    [
        .. from kept in await Page.EvaluateAsync<string[][]>(KeptTexts)
           where kept[1].Contains("Halima Njeri", StringComparison.Ordinal)
           select kept[0],
    ];

    private static (Money Repaid, LoanStatus, int, Money, Money?, Money, Money?) FiguresOf(LoanView loan) => (
        loan.RepaidAmount, loan.Status, loan.DaysPastDue, loan.OutstandingAmount, loan.AmountDue,
        loan.OutstandingPrincipal, loan.CreditBalance);

    private const string KeptTexts = """
        async () => {
          const kept = []
          for (const name of await caches.keys())
            for (const request of await (await caches.open(name)).keys())
              kept.push([request.url, await (await caches.match(request)).text()])
          return kept
        }
        """;

    private const string HasState = """
        state => {
          indexedDB.open('sheets').onsuccess = ({ target: { result } }) => {
            result.transaction('amounts').objectStore('amounts').getAll().onsuccess = ({ target }) => {
              window.states = target.result.map(record => record.state)
            }
          }
          return window.states?.includes(state)
        }
        """;

    private const string SetTotal = """
        ({ key, total }) => new Promise(done => {
          indexedDB.open('sheets').onsuccess = ({ target: { result } }) => {
            const store = result.transaction('amounts', 'readwrite').objectStore('amounts')
            store.get(key).onsuccess = ({ target }) =>
              store.put({ ...target.result, amounts: { ...target.result.amounts, total } })
            store.transaction.oncomplete = () => done()
          }
        })
        """;

    private const string CopyRecord = """
        ({ from, to, days }) => new Promise(done => {
          indexedDB.open('sheets').onsuccess = ({ target: { result } }) => {
            const store = result.transaction('amounts', 'readwrite').objectStore('amounts')
            store.get([document.body.dataset.person, from]).onsuccess = ({ target }) =>
              store.put({ ...target.result, id: to, at: target.result.at - days * 86400000 })
            store.transaction.oncomplete = () => done()
          }
        })
        """;

    private const string Age = """
        async days => {
          const cache = await caches.open(`sheets/${document.body.dataset.person}`)
          const page = await cache.match(location.href), headers = new Headers(page.headers)
          headers.set('Kept-Until', headers.get('Kept-Until') - days * 86400000)
          await cache.put(location.href, new Response(await page.text(), { headers }))
        }
        """;
}
