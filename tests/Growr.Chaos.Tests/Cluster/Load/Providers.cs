namespace Growr.Chaos.Tests.Cluster;

/// <summary>The paybills of all organizations, and the public address at which they reach the cluster.</summary>
internal sealed class Providers : IAsyncDisposable
{
    private readonly Relay _callbacks;

    public Providers(Machine hub) => _callbacks = new Relay(Relay.OwnSocket(), 0, stop =>
    {
        var member = Balancer!.Next().Http;
        return Relay.ConnectAsync(hub.OpenSocket(), member.Host, member.Port, stop);
    });

    public string PublicUrl => _callbacks.Url;

    /// <summary>Chooses the member for each connection.</summary>
    public LoadBalancer? Balancer { get; set; }

    public List<Paybill> Paybills { get; } = [];

    public async Task OpenAsync(IReadOnlyList<Machine> machines, int count)
    {
        while (Paybills.Count < count)
            Paybills.Add(await Paybill.OpenAsync(machines, FirstPort + Paybills.Count));
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var paybill in Paybills)
            await paybill.DisposeAsync();
        await _callbacks.DisposeAsync();
    }

    private const int FirstPort = 8030;
}
