using System.Diagnostics;
using System.Text.Json;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Relays;

/// <summary>The relay and nostr-tools of tests/peers/rails/nostr-relay.mjs, as a process. Also a class fixture.
/// </summary>
public sealed class TestRelay : IAsyncLifetime
{
    private readonly Process _process = Process.Start(
        new ProcessStartInfo("node", [Path.Combine(Sources.Root, "tests/peers/rails/nostr-relay.mjs")])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        })!;

    public Uri Url { get; private set; } = null!;

    public static async Task<TestRelay> StartAsync()
    {
        var relay = new TestRelay();
        await relay.InitializeAsync();
        return relay;
    }

    public async ValueTask InitializeAsync() => Url = new Uri(await LineAsync());

    /// <summary>One of honest, forget, stall, refuse, huge, flood and lie.</summary>
    public Task BehaveAsync(string @as) => CallAsync("behave", new { @as });

    /// <summary>Runs one of the script's calls; one at a time.</summary>
    public async Task<JsonElement> CallAsync(string call, object? args = null)
    {
        await _process.StandardInput.WriteLineAsync(JsonSerializer.Serialize(new { call, args }));
        return JsonElement.Parse(await LineAsync());
    }

    /// <summary>What nostr-tools gets from the relay and finds valid.</summary>
    public async Task<JsonElement[]> ReadAsync(int kind, string author) =>
        [.. (await CallAsync("read", new { kinds = new[] { kind }, authors = new[] { author } })).EnumerateArray()];

    public async ValueTask DisposeAsync()
    {
        _process.Kill();
        await _process.WaitForExitAsync();
        _process.Dispose();
    }

    private async Task<string> LineAsync() =>
        await _process.StandardOutput.ReadLineAsync().WaitAsync(TimeSpan.FromSeconds(60))
        ?? throw new IOException("The relay has ended.");
}
