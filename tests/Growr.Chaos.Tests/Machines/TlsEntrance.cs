using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using Growr.Chaos.Tests.Cluster;

namespace Growr.Chaos.Tests.Machines;

/// <summary>
/// The part of a load balancer that speaks TLS to the members. Clients on the hub ask in plain HTTP, as they ask the
/// members of the chaos test, and their connections are redirected here.
/// </summary>
internal sealed class TlsEntrance(Machine hub, Deployment deployment, LogFile log) : IAsyncDisposable
{
    private readonly X509Certificate2 _authority = X509CertificateLoader.LoadCertificateFromFile(deployment.Authority);
    private readonly List<Relay> _relays = [];

    /// <summary>Only addresses for <see cref="LoadBalancer"/>. Each machine starts its member itself.</summary>
    public IReadOnlyList<Member> Members { get; } =
        [.. deployment.Servers.Select(server => new Member(server.Name, server.Machine, [], clock: null, log))];

    public async Task OpenAsync()
    {
        foreach (var asked in Members.Select(member => member.Http))
        {
            _relays.Add(new Relay(hub.OpenSocket(), 0, stop => ConnectAsync(asked.Host, stop)));
            var port = new Uri(_relays[^1].Url).Port;
            await Shell.RunAsync([.. hub.Enter, "nft", $$"""
                add table ip tls; add chain ip tls out { type nat hook output priority -100; }
                add rule ip tls out ip daddr {{asked.Host}} tcp dport {{asked.Port}} redirect to :{{port}}
                """]);
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var relay in _relays)
            await relay.DisposeAsync();
        _authority.Dispose();
    }

    private async ValueTask<Stream> ConnectAsync(string address, CancellationToken stop)
    {
        var options = new SslClientAuthenticationOptions
        {
            TargetHost = address,
            CertificateChainPolicy = new X509ChainPolicy
            {
                TrustMode = X509ChainTrustMode.CustomRootTrust,
                CustomTrustStore = { _authority },
                RevocationMode = X509RevocationMode.NoCheck,
            },
        };
        var stream = new SslStream(await Relay.ConnectAsync(hub.OpenSocket(), address, ApiPort, stop));
        try
        {
            await stream.AuthenticateAsClientAsync(options, stop);
            return stream;
        }
        catch
        {
            await stream.DisposeAsync();
            throw;
        }
    }

    private const int ApiPort = 8443;
}
