using System.Net;
using System.Net.Sockets;
using Growr.Features.Core;
using Growr.Features.Integrations;
using Growr.Host.Tests.Backup.Scheduled;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Backup;

/// <summary>Every channel of a drill leads to one listener, at which no connection may ever wait.</summary>
public sealed class SilentDrillTests
{
    [Fact, Slow]
    public async Task A_drill_with_every_channel_set_stays_silent_and_says_what_it_is()
    {
        using var outside = new TcpListener(IPAddress.Loopback, 0);
        using var dht = new UdpClient(new IPEndPoint(IPAddress.Loopback, 0));
        outside.Start();
        await using var office = await BackedUpOffice.OpenAsync();
        await office.Lender.LendAsync(await office.Lender.BorrowerAsync());
        await office.UseKeyAsync();
        var backups = Directory.GetFiles(office.Place).Order().ToList();
        var folder = office.PathOf("drill");
        Assert.Equal(0, (await office.RunAsync("restore", office.Place, "--drill", "--data", folder)).ExitCode);

        var channels = ChannelsTo((IPEndPoint)outside.LocalEndpoint);
        await using (var drill = GrowrProcess.StartWith(channels, "run", "--data", folder, "--json",
            "--http", "127.0.0.1:0", "--listen", "127.0.0.1:0", "--ask-loopback", "--backup-to", office.Place,
            "--swarm", "--swarm-listen", "127.0.0.1:0", "--bootstrap", $"{dht.Client.LocalEndPoint}"))
        {
            var started = await drill.JsonAsync();
            Assert.False(started.TryGetProperty("tcp", out var peers) && peers.GetString() is not null);
            using var browser = new HttpClient { BaseAddress = new(started.GetProperty("http").GetString()!) };
            Assert.Contains("This is a practice copy", await browser.GetStringAsync("/sign-in"));
            await drill.SignalAsync("TERM");
            Assert.Equal(0, (await drill.EndAsync()).ExitCode);
        }

        // Webhooks, providers and wallets have their addresses in the data, and not in the options.
        await using var node = await OwnNode.StartAsync(new NodeSettings { DataFolder = folder, AsksLoopback = true });
        var lender = new Lender(node.Get<Gate>(), office.Lender.Tenant);
        var webhook = await lender.DoAsync(
            new CreateWebhook($"http://{outside.LocalEndpoint}/hook", [WebhookTopic.Loans]));
        await lender.DoAsync(new TestWebhook(webhook.Webhook.Id));

        Assert.False(outside.Pending());
        Assert.Equal(0, dht.Available);
        Assert.Equal(backups, Directory.GetFiles(office.Place).Order());
        Assert.False(node.Folder.Release.IsOutdated);
    }

    [Fact]
    public async Task A_drill_refuses_a_database()
    {
        using var folder = new TestFolder();
        var refused = await InProcess.RunAsync(
            "restore", folder.Path, "--drill", "--data", folder.Path, "--database", "Host=127.0.0.1;Database=growr");
        Assert.Contains("Leave out --database", string.Concat(refused.Errors));
    }

    private static Dictionary<string, string> ChannelsTo(IPEndPoint listener) => new()
    {
        ["GROWR_DATABASE"] = $"Host=127.0.0.1;Port={listener.Port};Database=growr",
        ["GROWR_SMTP"] = $"smtp://{listener}",
        ["GROWR_SMTP_FROM"] = "node@growr.example",
        ["GROWR_SMS"] = $"http://{listener}/send",
        ["GROWR_BITCOIN_RPC"] = $"http://{listener}",
        ["GROWR_BITCOIN_NETWORK"] = "regtest",
        ["GROWR_ROOTSTOCK_RPC"] = $"http://{listener}",
        ["GROWR_ROOTSTOCK_NETWORK"] = "regtest",
        ["GROWR_RATES"] = $"bitpay=http://{listener}",
        ["GROWR_NOSTR_RELAY"] = $"ws://{listener}",
        ["GROWR_NETWORK"] = "example",
        ["GROWR_JOIN"] = $"{listener}",
        ["OTEL_EXPORTER_OTLP_ENDPOINT"] = $"http://{listener}",
    };
}
