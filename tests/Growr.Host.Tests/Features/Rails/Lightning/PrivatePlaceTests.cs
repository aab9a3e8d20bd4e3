using System.Net;
using System.Net.Sockets;
using Growr.Features.Rails.Providers.Lightning;
using Growr.Features.Relays;
using Growr.Node.Outbound;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Rails.Lightning;

public sealed class PrivatePlaceTests
{
    [Fact]
    public async Task A_relay_or_payee_on_this_machine_is_refused_and_never_called()
    {
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        using OutsideWeb web = new(isLoopbackAllowed: false), open = new(isLoopbackAllowed: true);
        var (relay, payee) = ($"wss://{server.LocalEndpoint}", $"ines@{server.LocalEndpoint}");
        var link = $"nostr+walletconnect://{NostrKey.New().Public}?relay={relay}&secret={new string('1', 64)}";
        Assert.Single(NwcLink.Read(link, open)!.Relays);
        Assert.Equal(payee, LightningWallet.TargetOf(payee, "regtest", open));

        Assert.Empty(NwcLink.Read(link, web)!.Relays);
        Assert.Null(await RelayConnection.OpenAsync(new(relay), web, default));
        Assert.Null(LightningWallet.TargetOf(payee, "regtest", web));
        Assert.IsType<Answer<Bolt11>.Refused>(await LightningTarget.Read(payee)!.FetchAsync(1_000, web, default));
        Assert.False(server.Pending());
    }
}
