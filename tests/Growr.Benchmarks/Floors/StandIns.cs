using System.Diagnostics;
using Growr.Host.Tests.Support;

namespace Growr.Benchmarks.Floors;

/// <summary>A gateway of text messages and the simulator of M-Pesa, both on loopback.</summary>
internal sealed class StandIns(TextInbox texts, Process provider, Uri providerUrl) : IAsyncDisposable
{
    public TextInbox Texts => texts;

    public Uri ProviderUrl => providerUrl;

    /// <summary>With these a node reaches both.</summary>
    public string[] Options => ["--ask-loopback", "--sms", $"{texts.Url}"];

    /// <summary>Kept data has the simulator's address, so it takes the port of the last run if that is free.</summary>
    /// <exception cref="RunFailedException">The simulator does not listen.</exception>
    public static async Task<StandIns> StartAsync(string kept)
    {
        var file = Path.Combine(Directory.CreateDirectory(kept).FullName, "provider-port");
        var standIns = (File.Exists(file) ? await ListenAsync(await File.ReadAllTextAsync(file)) : null)
            ?? await ListenAsync("0")
            ?? throw new RunFailedException("The simulator of M-Pesa did not start.");
        await File.WriteAllTextAsync(file, $"{standIns.ProviderUrl.Port}");
        return standIns;
    }

    public async ValueTask DisposeAsync()
    {
        provider.Kill();
        await provider.WaitForExitAsync();
        provider.Dispose();
        await texts.DisposeAsync();
    }

    private static async Task<StandIns?> ListenAsync(string port)
    {
        var start = new ProcessStartInfo("node", [Runner.PeerScript("momo-sim.mjs"), port])
        {
            RedirectStandardOutput = true,
        };
        var simulator = Process.Start(start)!;
        if (await simulator.StandardOutput.ReadLineAsync() is { } line)
            return new StandIns(await TextInbox.OpenAsync(), simulator, new Uri(line.Split(' ')[^1]));
        simulator.Dispose();
        return null;
    }
}
