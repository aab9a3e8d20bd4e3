using System.Text.Json;
using Growr.Host.Tests.Features.Rails;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>An organization's account with a simulated M-Pesa, which each member reaches on its own loopback.</summary>
internal sealed class Paybill(MomoSim simulator, List<Relay> relays) : IAsyncDisposable
{
    /// <summary>The arguments of <c>connectRail</c>.</summary>
    public string Settings => $"""
        provider: "MPESA", url: "{relays[0].Url}", settings: [{string.Join(", ", MomoSim.MpesaSettings.Select(
            one => $$"""{ name: "{{one.Key}}", value: "{{one.Value}}" }"""))}]
        """;

    public static async Task<Paybill> OpenAsync(IReadOnlyList<Machine> machines, int port)
    {
        var simulator = await MomoSim.StartAsync();
        return new(simulator, [.. machines.Select(machine => new Relay(machine.OpenSocket(), port,
            stop => Relay.ConnectAsync(Relay.OwnSocket(), simulator.Url.Host, simulator.Url.Port, stop)))]);
    }

    /// <summary>Somebody pays; with a known receipt, the same payment is reported again.</summary>
    public Task PayAsync(string receipt, string phone, int amount) =>
        simulator.PayAsync(new { id = receipt, msisdn = phone, amount });

    /// <summary>What it has paid out, by its own log.</summary>
    public async Task<List<Transfer>> PaidOutAsync() =>
    [
        .. (await LogAsync("payouts")).Select(one =>
            new Transfer($"+{one.Text("phone")}", one.Number("amount")) { Receipt = one.Text("proof") }),
    ];

    /// <summary>The HTTP status with which its newest report was answered.</summary>
    public async Task<string> LastAnswerAsync() => (await LogAsync("callbacks")).Last().Text("status");

    public async ValueTask DisposeAsync()
    {
        foreach (var relay in relays)
            await relay.DisposeAsync();
        await simulator.DisposeAsync();
    }

    private async Task<JsonElement.ArrayEnumerator> LogAsync(string list) =>
        (await simulator.StateAsync()).GetProperty(list).EnumerateArray();
}
