using System.Diagnostics;
using System.Text.Json;
using Growr.Host.Tests.Support;
using Microsoft.Playwright;

namespace Growr.Host.Tests.Web.Portals.Wallet;

/// <summary>The verifier of tests/peers/openid-issuer.mjs, which is made of @openid4vc and @sd-jwt.</summary>
internal sealed class JsVerifier : IAsyncDisposable
{
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });

    private readonly Process _process = Process.Start(
        new ProcessStartInfo("node", [Path.Combine(Sources.Root, "tests/peers/openid-issuer.mjs")])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        })!;

    /// <summary>Changes what it answers, on the way to the browser.</summary>
    public Func<string, string> Tamper { get; set; } = text => text;

    /// <summary>The packages insist on HTTPS, so the test stands in for a proxy with TLS and CORS.</summary>
    public async Task ServeAsync(IPage page) =>
        await page.RouteAsync($"{(await ReadAsync()).GetProperty("url")}/*", async route =>
        {
            var place = new UriBuilder(route.Request.Url) { Scheme = "http", Host = "127.0.0.1" }.Uri;
            using var answer = await (route.Request.PostData is { } form
                ? _http.PostAsync(place, new StringContent(form))
                : _http.GetAsync(place));
            await route.FulfillAsync(new()
            {
                Status = (int)answer.StatusCode,
                Headers = [new("Access-Control-Allow-Origin", "*")],
                Body = Tamper(await answer.Content.ReadAsStringAsync()),
            });
        });

    public async Task<JsonElement> AskAsync(object command)
    {
        await _process.StandardInput.WriteLineAsync(JsonSerializer.Serialize(command));
        var answer = await ReadAsync();
        Assert.False(answer.TryGetProperty("error", out _), $"{answer}");
        return answer;
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        _process.Kill();
        await _process.WaitForExitAsync();
        _process.Dispose();
    }

    private async Task<JsonElement> ReadAsync() =>
        JsonElement.Parse((await _process.StandardOutput.ReadLineAsync().WaitAsync(TimeSpan.FromMinutes(2)))!);
}
