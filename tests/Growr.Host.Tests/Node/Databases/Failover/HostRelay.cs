using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Growr.Host.Tests.Node.Databases.Failover;

/// <summary>Stands for a host's name and its network: it can lead to another server, or fall silent.</summary>
internal sealed class HostRelay : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly ConcurrentBag<TcpClient> _clients = [];
    private readonly CancellationTokenSource _ended = new();
    private volatile bool _isSilent;

    public HostRelay(int target)
    {
        Target = target;
        _listener.Start();
        Port = ((IPEndPoint)_listener.LocalEndpoint).Port;
        _ = AcceptAsync();
    }

    public int Port { get; }

    /// <summary>The port to which new connections lead. Open ones stay where they are.</summary>
    public int Target { get; set; }

    /// <summary>From now on no byte passes, and neither side hears that the other has closed.</summary>
    public void FallSilent() => _isSilent = true;

    public void Dispose()
    {
        _ended.Cancel();
        _listener.Dispose();
        foreach (var client in _clients) client.Dispose();
    }

    private async Task AcceptAsync()
    {
        while (true) _ = PassAsync(await _listener.AcceptTcpClientAsync(_ended.Token));
    }

    private async Task PassAsync(TcpClient client)
    {
        var server = new TcpClient { NoDelay = true };
        client.NoDelay = true;
        _clients.Add(client);
        _clients.Add(server);
        try
        {
            await server.ConnectAsync(IPAddress.Loopback, Target, _ended.Token);
            await Task.WhenAny(CopyAsync(client, server), CopyAsync(server, client));
        }
        finally
        {
            if (!_isSilent)
            {
                client.Dispose();
                server.Dispose();
            }
        }
    }

    private async Task CopyAsync(TcpClient from, TcpClient to)
    {
        var buffer = new byte[16_384];
        while (await from.GetStream().ReadAsync(buffer, _ended.Token) is > 0 and var count && !_isSilent)
            await to.GetStream().WriteAsync(buffer.AsMemory(0, count), _ended.Token);
    }
}
