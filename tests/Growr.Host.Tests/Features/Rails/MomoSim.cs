using System.Diagnostics;
using System.Text;
using System.Text.Json;

namespace Growr.Host.Tests.Features.Rails;

/// <summary>The simulator of M-Pesa and MTN MoMo in tests/peers/momo-sim.mjs, as a process.</summary>
internal sealed class MomoSim : IAsyncDisposable
{
    private readonly Process _process;
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });

    private MomoSim(Process process, Uri url) => (_process, Url) = (process, url);

    public static IReadOnlyDictionary<string, string> MpesaSettings { get; } = new Dictionary<string, string>
    {
        ["shortCode"] = "600999",
        ["consumerKey"] = "sim-key",
        ["consumerSecret"] = "sim-secret",
        ["passkey"] = "sim-passkey",
        ["initiatorName"] = "sim-initiator",
        ["securityCredential"] = "sim-credential",
        ["pullNumber"] = "254700000999",
    };

    public static IReadOnlyDictionary<string, string> MomoSettings { get; } = new Dictionary<string, string>
    {
        ["environment"] = "sandbox",
        ["currency"] = "KES",
        ["collectionKey"] = "collection-key",
        ["collectionUser"] = "collection-user",
        ["collectionSecret"] = "collection-secret",
        ["disbursementKey"] = "disbursement-key",
        ["disbursementUser"] = "disbursement-user",
        ["disbursementSecret"] = "disbursement-secret",
    };

    /// <summary>The API of both providers, with a slash at the end.</summary>
    public Uri Url { get; }

    public static async Task<MomoSim> StartAsync()
    {
        RequiresAttribute.Check(Need.Node);
        var start = new ProcessStartInfo("node") { ArgumentList = { Script(), "0" }, RedirectStandardOutput = true };
        var process = Process.Start(start) ?? throw new InvalidOperationException("node did not start.");
        try
        {
            var line = await process.StandardOutput.ReadLineAsync().WaitAsync(TimeSpan.FromSeconds(60))
                ?? throw new InvalidOperationException("The simulator ended before it listened.");
            return new MomoSim(process, new Uri(line.Split(' ')[^1]));
        }
        catch
        {
            process.Kill();
            process.Dispose();
            throw;
        }
    }

    public Task<JsonElement> PayAsync(object what) => SendAsync("pay", what);

    public Task ModeAsync(object mode) => SendAsync("mode", mode);

    public Task ReverseAsync(string id) => SendAsync("reverse", new { id });

    public Task ReviveAsync() => SendAsync("revive", new { });

    public Task ExpireTokensAsync() => SendAsync("expire", new { });

    /// <summary>Waits until every callback that is under way has been answered.</summary>
    /// <returns>Whether any has ended since the last call.</returns>
    public async Task<bool> FinishCallbacksAsync() => (await SendAsync("finish", new { })).GetBoolean();

    public Task<JsonElement> StateAsync() => SendAsync("state", null);

    /// <summary>How many requests were posted to paths with this ending.</summary>
    public async Task<int> CountAsync(string ending) => (await StateAsync()).GetProperty("requests").EnumerateObject()
        .Where(path => path.Name.EndsWith(ending, StringComparison.Ordinal)).Sum(path => path.Value.GetInt32());

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        _process.Kill();
        await _process.WaitForExitAsync();
        _process.Dispose();
    }

    private async Task<JsonElement> SendAsync(string path, object? body)
    {
        var method = body is null ? HttpMethod.Get : HttpMethod.Post;
        using var request = new HttpRequestMessage(method, new Uri(Url, "sim/" + path));
        if (body is not null)
            request.Content = new StringContent(JsonSerializer.Serialize(body), Encoding.UTF8, "application/json");
        using var answer = await _http.SendAsync(request);
        using var json = JsonDocument.Parse(await answer.EnsureSuccessStatusCode().Content.ReadAsStringAsync());
        return json.RootElement.Clone();
    }

    private static string Script()
    {
        for (var folder = new DirectoryInfo(AppContext.BaseDirectory); folder is not null; folder = folder.Parent)
        {
            var script = Path.Combine(folder.FullName, "tests", "peers", "momo-sim.mjs");
            if (File.Exists(script)) return script;
        }
        throw new FileNotFoundException("tests/peers/momo-sim.mjs is not above the tests.");
    }
}
