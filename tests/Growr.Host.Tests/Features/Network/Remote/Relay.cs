using System.Net;
using System.Net.Sockets;

namespace Growr.Host.Tests.Features.Network.Remote;

/// <summary>The network between a fund and its lender. It can lose everything that the lender says.</summary>
internal sealed class Relay : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _stop = new();
    private readonly List<Task> _connections = [];
    private readonly Task _accepting;

    public Relay(int lenderPort)
    {
        _listener.Start();
        _accepting = AcceptAsync(lenderPort);
    }

    public string Address => $"{_listener.LocalEndpoint}";

    /// <summary>While it is true, no bytes pass, and connections end.</summary>
    public bool IsCut { get; set; }

    /// <summary>Runs before bytes of the lender are passed on.</summary>
    public Func<Task>? BeforeAnswer { get; set; }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _accepting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        // Connections to killed processes end with all kinds of faults.
        await Task.WhenAll(_connections).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _listener.Dispose();
        _stop.Dispose();
    }

    private async Task AcceptAsync(int port)
    {
        while (true)
            _connections.Add(JoinAsync(await _listener.AcceptTcpClientAsync(_stop.Token), port));
    }

    private async Task JoinAsync(TcpClient accepted, int port)
    {
        using TcpClient fund = accepted, lender = new() { NoDelay = true };
        fund.NoDelay = true;
        await lender.ConnectAsync(IPAddress.Loopback, port, _stop.Token);
        await Task.WhenAny(PassAsync(fund, lender, isAnswer: false), PassAsync(lender, fund, isAnswer: true));
    }

    private async Task PassAsync(TcpClient from, TcpClient to, bool isAnswer)
    {
        var bytes = new byte[64 * 1024];
        while (await from.GetStream().ReadAsync(bytes, _stop.Token) is > 0 and var count)
        {
            if (isAnswer && BeforeAnswer is { } before)
                await before().WaitAsync(_stop.Token);
            if (IsCut)
                return;
            await to.GetStream().WriteAsync(bytes.AsMemory(0, count), _stop.Token);
        }
    }
}
