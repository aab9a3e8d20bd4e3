using System.Diagnostics;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text.Json;

namespace Growr.Benchmarks.Workloads.Sizes;

/// <summary><c>growr run</c> on a filled folder, as people start it, and its agent's way in over HTTP. It ends with this object.</summary>
internal sealed class RunningNode : IDisposable
{
    private const string SignIn =
        """mutation($token: String!) { refreshToken(commandId: "start", refreshToken: $token) { accessToken } }""";

    private readonly Process _process;
    private readonly HttpClient _http;

    private RunningNode(Process process, HttpClient http, TimeSpan started) =>
        (_process, _http, Started) = (process, http, started);

    /// <summary>From the start of the process to its first answer.</summary>
    public TimeSpan Started { get; }

    public TimeSpan Processor
    {
        get
        {
            _process.Refresh();
            return _process.TotalProcessorTime;
        }
    }

    public static async Task<RunningNode> StartAsync(string folder)
    {
        var began = Stopwatch.GetTimestamp();
        var process = Process.Start(
            new ProcessStartInfo(
                Path.Combine(AppContext.BaseDirectory, "growr"),
                [
                    "run",
                    "--data",
                    folder,
                    "--listen",
                    "127.0.0.1:0",
                    "--http",
                    "127.0.0.1:0",
                    "--http-user-rate",
                    "100000",
                    "--json",
                ]
            )
            {
                RedirectStandardOutput = true,
            }
        )!;
        var http = new HttpClient(new SocketsHttpHandler { UseCookies = false }) { Timeout = TimeSpan.FromHours(1) };
        try
        {
            var ready = await process.StandardOutput.ReadLineAsync()
                ?? throw new InvalidOperationException("The node ended before it was ready.");
            http.BaseAddress = new Uri(JsonElement.Parse(ready).GetProperty("http").GetString()!);
            var signedIn = await AskAsync(http, SignIn, new { token = FilledFolder.TokenOf(folder) });
            http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue(
                "Bearer",
                signedIn.GetProperty("refreshToken").GetProperty("accessToken").GetString()
            );
            return new RunningNode(process, http, Stopwatch.GetElapsedTime(began));
        }
        catch
        {
            http.Dispose();
            End(process);
            throw;
        }
    }

    public Task<JsonElement> AskAsync(string query, object variables) => AskAsync(_http, query, variables);

    public void SignInAs(string token) => _http.DefaultRequestHeaders.Authorization = new("Bearer", token);

    public async Task PostAsync(string place, string[] lines)
    {
        using var file = new StringContent(string.Join('\n', lines));
        using var answer = await _http.PostAsync(new Uri(place, UriKind.Relative), file);
        if (!answer.IsSuccessStatusCode)
            throw new InvalidOperationException(await answer.Content.ReadAsStringAsync());
    }

    /// <summary>Gets a page of the portals, compressed as browsers ask for it.</summary>
    public async Task GetPageAsync(string place)
    {
        var token = _http.DefaultRequestHeaders.Authorization!.Parameter;
        using var request = new HttpRequestMessage(HttpMethod.Get, place)
        {
            Headers = { { "Cookie", $"__Host-growr={token}" }, { "Accept-Encoding", "gzip" } },
        };
        using var answer = await _http.SendAsync(request);
        if (answer.EnsureSuccessStatusCode().RequestMessage!.RequestUri!.PathAndQuery != place)
            throw new InvalidOperationException($"{place} has led elsewhere.");
    }

    public void Dispose()
    {
        _http.Dispose();
        End(_process);
    }

    private static async Task<JsonElement> AskAsync(HttpClient http, string query, object variables)
    {
        using var answer = await http.PostAsJsonAsync((Uri?)null, new { query, variables });
        var said = JsonElement.Parse(await answer.Content.ReadAsStringAsync());
        return said.TryGetProperty("errors", out var errors)
            ? throw new InvalidOperationException(errors.ToString())
            : said.GetProperty("data");
    }

    private static void End(Process process)
    {
        if (!process.HasExited)
            process.Kill();
        process.WaitForExit();
        process.Dispose();
    }
}
