using Microsoft.Playwright;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>The browser of this machine. Its tests run one at a time, because two cores allow no more.</summary>
public sealed class Chromium : IAsyncLifetime
{
    private IPlaywright _driver = null!;

    public IBrowser Browser { get; private set; } = null!;

    /// <summary>The size of ordinary text, as people choose it in the browser's settings.</summary>
    public int TextPixels { get; init; } = 16;

    public async ValueTask InitializeAsync()
    {
        RequiresAttribute.Check(Need.Browser);
        _driver = await Playwright.CreateAsync();
        Browser = await _driver.Chromium.LaunchAsync(new() { ExecutablePath = Program, Args = Arguments });
    }

    /// <summary>Starts another process, whose profile outlives it in a folder.</summary>
    public Task<IBrowserContext> StartAsync(string profile, Uri pages) => _driver.Chromium.LaunchPersistentContextAsync(
        profile, new() { ExecutablePath = Program, Args = Arguments, BaseURL = pages.AbsoluteUri });

    public async ValueTask DisposeAsync()
    {
        await Browser.DisposeAsync();
        _driver.Dispose();
    }

    private static string Program => (
        from name in (string[])["chromium-headless-shell", "chromium", "chromium-browser", "google-chrome"]
        from folder in Environment.GetEnvironmentVariable("PATH")!.Split(Path.PathSeparator)
        select Path.Combine(folder, name)).FirstOrDefault(File.Exists)
        ?? throw new FileNotFoundException("Install Chromium for the tests of the portals.");

    private string[] Arguments =>
    [
        "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
        "--disable-component-update", "--disable-sync", "--no-proxy-server",
        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost",
        $"--blink-settings=defaultFontSize={TextPixels}",
    ];
}

[CollectionDefinition(DisableParallelization = true), Requires(Need.Browser)]
public sealed class InBrowser : ICollectionFixture<Chromium>;
