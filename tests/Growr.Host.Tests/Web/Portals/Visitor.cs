using Growr.Actors.Tenancy;
using Growr.Features.Core.Wording;
using Microsoft.Playwright;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>One person with a browser of their own.</summary>
internal sealed class Visitor(IPage page, Words words, Inspector? inspector) : IAsyncDisposable
{
    public IPage Page => page;

    public Words Words => words;

    public int FormsSent { get; private set; }

    /// <summary>Of the page that is open, without its first slash.</summary>
    public string Place => new Uri(page.Url).AbsolutePath[1..];

    /// <param name="chromium">The browser.</param>
    /// <param name="node">Whose pages.</param>
    /// <param name="language">Chosen by the link below each page.</param>
    /// <param name="inspector">Looks at every page that is shown.</param>
    /// <param name="hasScripts">False to turn them off.</param>
    public static async Task<Visitor> ComeAsync(
        Chromium chromium, PortalNode node, string language, Inspector? inspector, bool hasScripts)
    {
        var browser = await chromium.Browser.NewContextAsync(new()
        {
            BaseURL = node.Pages.AbsoluteUri,
            JavaScriptEnabled = hasScripts,
            ViewportSize = new() { Width = 360, Height = 740 },
        });
        var visitor = new Visitor(await browser.NewPageAsync(), WordsTests.In(language), inspector);
        visitor.Page.SetDefaultTimeout(20_000);
        inspector?.Listen(visitor.Page);
        await visitor.Page.GotoAsync($"sign-in?lang={language}");
        return visitor;
    }

    /// <summary>Opens a browser with the session of somebody who is signed in.</summary>
    public static async Task<Visitor> AsAsync(Chromium chromium, PageClient person, Inspector inspector)
    {
        var browser = await chromium.Browser.NewContextAsync(new() { BaseURL = new Uri(person.Node, "/").AbsoluteUri });
        var visitor = new Visitor(await browser.NewPageAsync(), WordsTests.In("en"), inspector);
        await visitor.Page.GotoAsync("sign-in");
        await visitor.Page.EvaluateAsync(
            "token => { document.cookie = `__Host-growr=${token}; Secure; Path=/` }", person.Cookies["__Host-growr"]);
        return visitor;
    }

    public async Task<int> GoAsync(string place)
    {
        var answer = (await page.GotoAsync($"/{place}"))!;
        await LookAsync($"{answer.Status}");
        return answer.Status;
    }

    /// <summary>Follows the first link of the content that has these words.</summary>
    public Task FollowAsync(string english, params object?[] values) =>
        LeaveByAsync(page.Locator("main a", new() { HasText = words[english, values] }).First, "");

    /// <param name="name">Of the form; with a colon at its end, the first of its kind.</param>
    /// <param name="fields">As "name=value". A box is ticked by "yes", and unticked by nothing.</param>
    public async Task SendAsync(string name, params string[] fields)
    {
        await LeaveByAsync((await FillAsync(name, fields)).Locator("button").Last, $"after {name.Split(':')[0]}");
        FormsSent++;
    }

    /// <summary>Confirms the authenticator whose QR code follows a registration, and gives its key.</summary>
    public async Task<byte[]> ProtectAsync(TimeProvider clock)
    {
        var key = Totp.Secret((await ReadAsync("[data-key]")).Replace(" ", "", StringComparison.Ordinal));
        await SendAsync("confirm", $"code={Totp.Code(key, Totp.StepAt(clock.GetUtcNow()))}");
        await FollowAsync("Continue");
        return key;
    }

    /// <inheritdoc cref="SendAsync"/>
    public async Task<ILocator> FillAsync(string name, params string[] fields)
    {
        var form = page.Locator($"form[data-name{(name.EndsWith(':') ? "^" : "")}='{name}']").First;
        Assert.True(await form.CountAsync() > 0, $"{Place} has no form {name}: {await TextAsync()}");
        for (var shut = form.Locator("xpath=ancestor::details[not(@open)]/summary"); await shut.CountAsync() > 0;)
            await shut.First.ClickAsync();
        foreach (var (field, value) in fields.Select(one => one.Split('=', 2)).Select(one => (one[0], one[1])))
        {
            var input = form.Locator($"[name='{field}']");
            await (await input.EvaluateAsync<string>("input => input.type") switch
            {
                "select-one" => input.SelectOptionAsync(value),
                "checkbox" => input.SetCheckedAsync(value == "yes"),
                "file" => input.SetInputFilesAsync(
                    new FilePayload
                    {
                        Name = "a.csv",
                        MimeType = "text/csv",
                        Buffer = System.Text.Encoding.UTF8.GetBytes(value)
                    }),
                _ => input.FillAsync(value),
            });
        }
        return form;
    }

    public async Task LeaveByAsync(ILocator pressed, string state)
    {
        var loaded = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        page.Load += OnLoad;
        await pressed.ClickAsync();
        await loaded.Task.WaitAsync(TimeSpan.FromSeconds(30));
        page.Load -= OnLoad;
        await LookAsync(state);

        void OnLoad(object? sender, IPage shown) => loaded.TrySetResult();
    }

    public async Task SeesAsync(string english, params object?[] values)
    {
        var text = await TextAsync();
        Assert.True(text.Contains(words[english, values], StringComparison.Ordinal),
            $"{Place} lacks \"{english}\": {text}");
    }

    /// <summary>Asserts that the last form came back with a reason, and with this field marked.</summary>
    public async Task IsRefusedAsync(string? field = null)
    {
        Assert.True(await page.Locator("[role=alert]").IsVisibleAsync(), await TextAsync());
        if (field is not null)
            Assert.Equal(field, await page.Locator("[aria-invalid=true]").First.GetAttributeAsync("name"));
    }

    public async Task<string> ReadAsync(string selector)
    {
        Assert.True(await page.Locator(selector).CountAsync() > 0, $"{Place} has no {selector}: {await TextAsync()}");
        return (await page.Locator(selector).First.InnerTextAsync()).Trim();
    }

    public Task<string> TextAsync() => page.Locator("body").InnerTextAsync();

    public ValueTask DisposeAsync() => page.Context.DisposeAsync();

    private Task LookAsync(string state) => inspector?.LookAsync(page, words, state) ?? Task.CompletedTask;
}
