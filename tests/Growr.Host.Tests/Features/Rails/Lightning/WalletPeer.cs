using System.Diagnostics;
using System.Text.Json;

namespace Growr.Host.Tests.Features.Rails.Lightning;

/// <summary>A script of tests/peers/rails that has Lightning wallets, as a process.</summary>
internal sealed class WalletPeer(Process process) : IAsyncDisposable
{
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });

    public static async Task<WalletPeer> StartAsync(string script = "nwc-wallet.mjs", params string[] arguments)
    {
        RequiresAttribute.Check(Need.Node);
        var process = Process.Start(new ProcessStartInfo("node", [PathOf(script), .. arguments])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        })!;
        var peer = new WalletPeer(process);
        try
        {
            var line = await process.StandardOutput.ReadLineAsync().WaitAsync(TimeSpan.FromMinutes(8))
                ?? throw new InvalidOperationException($"{script} ended before it listened.");
            peer._http.BaseAddress = new(line.Split(' ')[^1]);
            return peer;
        }
        catch
        {
            await peer.DisposeAsync();
            throw;
        }
    }

    public async Task<SimWallet> WalletAsync() => new(this, await SendAsync("wallets"));

    public async Task<JsonElement> SendAsync(string path, object? body = null)
    {
        using var content = new StringContent(JsonSerializer.Serialize(body ?? new { }));
        using var answer = await _http.PostAsync(path, content);
        var text = await answer.Content.ReadAsStringAsync();
        Assert.True(answer.IsSuccessStatusCode, text);
        return JsonSerializer.Deserialize<JsonElement>(text);
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        process.Kill(entireProcessTree: true);
        await process.WaitForExitAsync();
        process.Dispose();
    }

    private static string PathOf(string script)
    {
        for (var folder = new DirectoryInfo(AppContext.BaseDirectory); folder is not null; folder = folder.Parent)
            if (Path.Combine(folder.FullName, "tests", "peers", "rails", script) is var path && File.Exists(path))
                return path;
        throw new FileNotFoundException($"tests/peers/rails/{script} is not above the tests.");
    }
}
