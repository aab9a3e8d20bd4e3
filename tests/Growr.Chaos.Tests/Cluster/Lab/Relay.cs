using System.Net;
using System.Net.Sockets;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>Passes connections to a loopback port on to another machine.</summary>
internal sealed class Relay : IAsyncDisposable
{
    private readonly CancellationTokenSource _stopping = new();
    private readonly Task _accepting;

    /// <param name="listener">Of the machine on which the port is.</param>
    /// <param name="port">0 for a free one.</param>
    /// <param name="connect">Opens the other half of a connection.</param>
    public Relay(Socket listener, int port, Func<CancellationToken, ValueTask<Stream>> connect)
    {
        listener.Bind(new IPEndPoint(IPAddress.Loopback, port));
        listener.Listen();
        Url = $"http://{listener.LocalEndPoint}";
        _accepting = AcceptAsync(listener, connect);
    }

    public string Url { get; }

    public static Socket OwnSocket() => new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);

    /// <summary>Connects a socket, which then belongs to the stream.</summary>
    public static async ValueTask<Stream> ConnectAsync(Socket socket, string address, int port, CancellationToken stop)
    {
        try
        {
            await socket.ConnectAsync(IPAddress.Parse(address), port, stop);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _accepting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stopping.Dispose();
    }

    private async Task AcceptAsync(Socket listener, Func<CancellationToken, ValueTask<Stream>> connect)
    {
        using (listener)
            while (true)
                _ = PassAsync(await listener.AcceptAsync(_stopping.Token), connect, _stopping.Token);
    }

    // Whatever breaks one half ends the other, and the caller sees a cut line.
    private static async Task PassAsync(
        Socket caller, Func<CancellationToken, ValueTask<Stream>> connect, CancellationToken stop)
    {
        await using var near = new NetworkStream(caller, ownsSocket: true);
        await using var far = await connect(stop);
        await Task.WhenAny(near.CopyToAsync(far, stop), far.CopyToAsync(near, stop));
    }
}
