using Growr.Features.Loans;
using Growr.Host.Tests.Features.Network.Remote;
using Growr.Host.Tests.Support;
using Microsoft.Playwright;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Web.Portals.Forms;

/// <summary>A borrower's phone of 360 pixels, on a line that is slow and loses answers.</summary>
[Collection(typeof(InBrowser))]
public sealed class SlowPhoneTests(Chromium chromium) : IAsyncLifetime
{
    private PortalNode _node = null!;
    private Relay _line = null!;
    private Lender _lender = null!;
    private Member _member = null!;
    private Visitor _phone = null!;

    private IPage Page => _phone.Page;

    private string Offer => $"my/offers/{_lender.Project}";

    public async ValueTask InitializeAsync()
    {
        _node = await PortalNode.StartAsync(clock: new TestClock());
        _line = new(_node.Pages.Port);
        _lender = await FoundAsync(_node.Api.Gate, hasProject: false);
        _lender.Project = await _lender.ProjectAsync("Dairy goats", largest: "100000");
        _member = await _lender.BorrowerAsync();
        var browser = await chromium.Browser.NewContextAsync(
            new() { BaseURL = $"http://{_line.Address}", ViewportSize = new() { Width = 360, Height = 740 } });
        _phone = new(await browser.NewPageAsync(), WordsTests.In("en"), null);
        await _phone.GoAsync("sign-in");
        await _phone.SendAsync("phone", $"phone={_member.Phone}", $"pin={Pin}");
        await UntilAsync("navigator.serviceWorker.controller && localStorage.getItem('person')");
    }

    public async ValueTask DisposeAsync()
    {
        await _phone.DisposeAsync();
        await _line.DisposeAsync();
        await _node.DisposeAsync();
    }

    [Fact]
    public async Task A_slow_answer_is_replaced_only_by_a_copy_of_the_same_address_that_says_its_time()
    {
        await OpenAndKeepAsync(Offer);
        await _phone.FollowAsync("KES\u00a01,000");
        await _phone.SeesAsync("Apply for {0}", Kes("1000"));

        var answer = HoldAnswers();
        await Page.GoBackAsync();
        Assert.Matches(@"^The network is slow\. This is a copy from 12.Jan.2026, \d\d:\d\d\.$",
            await _phone.ReadAsync(".offline"));
        answer.SetResult();
        await Assertions.Expect(Page.Locator(".offline")).ToBeHiddenAsync(Patiently);
        AnswerInFourSeconds();
        await _phone.FollowAsync("KES\u00a0100,000");
        await _phone.SeesAsync("Apply for {0}", Kes("100000"));
        Assert.False(await Page.IsVisibleAsync(".offline"));

        AnswerInFourSeconds();
        await _phone.LeaveByAsync(Page.Locator("footer [lang=sw]"), "");
        Assert.Equal("sw", await Page.GetAttributeAsync("html", "lang"));
        await UntilAsync($"!await caches.match('{Offer}', {{ ignoreVary: true }})");
    }

    [Fact]
    public async Task An_application_whose_answer_is_lost_is_sent_again_from_the_copy_and_makes_one_loan()
    {
        var quote = $"{Offer}?amount=1000&duration=3";
        await OpenAndKeepAsync(quote);
        _line.BeforeAnswer = () => Task.FromResult(_line.IsCut = true);
        await _phone.SendAsync("apply", "consent=yes");
        await _phone.SeesAsync(
            "The connection was lost. What you sent may have arrived, so check before you repeat it.");

        await _phone.GoAsync(quote);
        await _phone.SeesAsync("No network.");
        _line.BeforeAnswer = null;
        _line.IsCut = false;
        await _phone.SendAsync("apply", "consent=yes");

        await _phone.SeesAsync("You have applied for {0}.", Kes("1000"));
        Assert.Single((await _lender.AskAsync(new ListLoans())).Edges);
        await UntilAsync($"(await (await caches.match('{quote}', {{ ignoreVary: true }}))?.text())"
            + "?.includes('Another application is open.')");
    }

    [Fact]
    public async Task The_next_member_on_a_shared_phone_sees_nothing_that_was_kept_for_the_first()
    {
        await _lender.LendAsync(_member);
        var next = await _lender.BorrowerAsync("Baraka Otieno");
        await OpenAndKeepAsync("my/record");
        await OpenAndKeepAsync("my");
        await _phone.SeesAsync("Halima Njeri");
        var firstTab = await Page.Context.NewPageAsync();
        await firstTab.GotoAsync("/my");
        await _phone.GoAsync("sign-in");

        _line.BeforeAnswer = () => Task.Delay(TimeSpan.FromSeconds(4), TestContext.Current.CancellationToken);
        await _phone.SendAsync("phone", $"phone={next.Phone}", $"pin={Pin}");
        var seen = await _phone.TextAsync();
        await _phone.GoAsync("my/record");
        seen += await _phone.TextAsync();

        Assert.Contains("Baraka Otieno", seen);
        Assert.DoesNotContain("Halima Njeri", seen);
        await Assertions.Expect(firstTab.Locator("body")).Not.ToContainTextAsync("Halima Njeri");
        Assert.DoesNotContain("Halima Njeri", await Page.EvaluateAsync<string>(EverythingKept));
    }

    [Fact]
    public async Task A_copy_gives_way_to_the_answer_unless_something_was_typed_into_it()
    {
        await OpenAndKeepAsync("my");
        await _phone.SeesAsync("You have no loan yet.");
        await OpenAndKeepAsync(Offer);
        await _lender.LendAsync(_member);

        var answer = HoldAnswers();
        await _phone.GoAsync("my");
        await _phone.SeesAsync("The network is slow.");
        answer.SetResult();
        await Assertions.Expect(Page.Locator(".offline")).ToBeHiddenAsync(Patiently);
        await Assertions.Expect(Page.Locator("[data-due]")).ToBeVisibleAsync();

        answer = HoldAnswers();
        await _phone.GoAsync(Offer);
        await Page.EvaluateAsync("navigator.serviceWorker.addEventListener('message', () => { window.isTold = true })");
        await _phone.FillAsync("quote", "amount=2500");
        answer.SetResult();
        await UntilAsync("window.isTold");
        Assert.Equal("2500", await Page.InputValueAsync("form[data-name=quote] [name=amount]"));
    }

    private static LocatorAssertionsToBeHiddenOptions Patiently => new() { Timeout = 30_000 };

    private TaskCompletionSource HoldAnswers()
    {
        var answer = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _line.BeforeAnswer = () => answer.Task;
        return answer;
    }

    private void AnswerInFourSeconds()
    {
        var late = Task.Delay(TimeSpan.FromSeconds(4), TestContext.Current.CancellationToken);
        _line.BeforeAnswer = () => late;
    }

    private async Task OpenAndKeepAsync(string place)
    {
        await _phone.GoAsync(place);
        await UntilAsync("await caches.match(location.href, { ignoreVary: true, ignoreSearch: true })");
    }

    private Task UntilAsync(string condition) =>
        Wait.UntilAsync(() => Page.EvaluateAsync<bool>($"async () => Boolean({condition})"));

    private const string EverythingKept = """
        async () => {
          let texts = ''
          for (const name of await caches.keys())
            for (const page of await (await caches.open(name)).matchAll()) texts += await page.text()
          return texts
        }
        """;
}
