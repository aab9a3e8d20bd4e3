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
        var http = new HttpClient();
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
