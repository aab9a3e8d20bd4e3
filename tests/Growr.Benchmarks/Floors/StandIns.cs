using System.Diagnostics;
using Growr.Host.Tests.Support;

namespace Growr.Benchmarks.Floors;

/// <summary>A gateway of text messages and the simulator of M-Pesa, both on loopback.</summary>
internal sealed class StandIns(TextInbox texts, Process provider) : IAsyncDisposable
{
    /// <summary>Kept data has this address, so the port is fixed. It is below those of <see cref="FreePort"/>.
    /// </summary>
    public static readonly Uri ProviderUrl = new("http://127.0.0.1:19880/");

    public TextInbox Texts => texts;

    /// <summary>With these a node reaches both.</summary>
    public string[] Options => ["--ask-loopback", "--sms", $"{texts.Url}"];

    /// <exception cref="RunFailedException">The simulator does not listen.</exception>
    public static async Task<StandIns> StartAsync()
    {
        var start = new ProcessStartInfo("node", [Runner.PeerScript("momo-sim.mjs"), $"{ProviderUrl.Port}"])
        {
            RedirectStandardOutput = true,
        };
        var simulator = Process.Start(start)!;
        if (await simulator.StandardOutput.ReadLineAsync() is not null)
            return new StandIns(await TextInbox.OpenAsync(), simulator);
        simulator.Dispose();
        throw new RunFailedException($"The simulator of M-Pesa did not start. Is port {ProviderUrl.Port} free?");
    }

    public async ValueTask DisposeAsync()
    {
        provider.Kill();
        await provider.WaitForExitAsync();
        provider.Dispose();
        await texts.DisposeAsync();
    }
}
