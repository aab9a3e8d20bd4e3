using Growr.Host.Tests.Support;
using Growr.Web.Portals.Access;
using Microsoft.Playwright;

namespace Growr.Host.Tests.Web.Portals.Wallet;

/// <summary>A phone whose browser can be restarted, and whose clock is years late.</summary>
internal sealed class WalletPhone(Chromium chromium, string keeper, Inspector inspector) : IAsyncDisposable
{
    private readonly TestFolder _profile = new();
    private Visitor? _visitor;

    public Visitor Visitor => _visitor!;

    public IPage Page => Visitor.Page;

    public async Task RestartAsync(bool isPrivate = false)
    {
        await (_visitor?.DisposeAsync() ?? default);
        var browser = isPrivate
            ? await chromium.Browser.NewContextAsync(new() { BaseURL = keeper })
            : await chromium.StartAsync(_profile.Path, new(keeper));
        await browser.AddInitScriptAsync("Date.now = () => 1e12 + performance.now()");
        _visitor = new(await browser.NewPageAsync(), WordsTests.In("en"), null);
        inspector.Listen(Page);
    }

    public async Task SignInAsync(string node, Member member)
    {
        await Page.GotoAsync($"{node}/sign-in");
        await Visitor.SendAsync("phone", $"phone={member.Phone}", $"pin={Lender.Pin}");
        Assert.Equal("my", Visitor.Place);
    }

    /// <summary>Loads the wallet, and waits for its script.</summary>
    public async Task OpenAsync(string? link = null)
    {
        await Page.GotoAsync("about:blank");
        await Page.GotoAsync($"{keeper}/{(link is null ? "wallet" : WalletPage.For(link))}");
        await IdleAsync();
    }

    public async Task PrepareAsync()
    {
        await Page.ClickAsync("#prepare");
        await IdleAsync();
    }

    public async Task PressAsync(string button, string pin = Lender.Pin)
    {
        await IdleAsync();
        Assert.True(await Page.IsVisibleAsync($"[name={button}]"), await Visitor.TextAsync());
        await Page.FillAsync("[name=pin]", pin);
        await Page.ClickAsync($"[name={button}]");
        await IdleAsync();
    }

    /// <param name="text">What the page must show.</param>
    /// <param name="state">Names a state that the inspector is to check.</param>
    public async Task SeesAsync(string text, string? state = null)
    {
        await IdleAsync();
        var shown = await Visitor.TextAsync();
        Assert.True(shown.Contains(text, StringComparison.Ordinal), $"No \"{text}\" in {shown}");
        if (state is not null)
            await inspector.LookAsync(Page, Visitor.Words, state);
    }

    public async ValueTask DisposeAsync()
    {
        await (_visitor?.DisposeAsync() ?? default);
        _profile.Dispose();
    }

    private Task IdleAsync() =>
        Page.Locator("#fields[disabled]").WaitForAsync(new() { State = WaitForSelectorState.Detached });
}
