using System.Net;
using System.Net.Sockets;

namespace Growr.Node.Outbound;

/// <summary>
/// Connects to a host that has several addresses, some of which may lead nowhere, such as one of IPv6 where the network has none: the next one is tried after a moment, beside the first
/// (RFC 8305). Sockets of .NET try one after the other, and wait minutes for each.
/// </summary>
internal static class HostConnection
{
    /// <summary>Connects to whichever address answers first.</summary>
    /// <exception cref="SocketException">None of them did; why the last one did not.</exception>
    public static Task<Socket> OpenAsync(IReadOnlyList<IPAddress> addresses, int port, CancellationToken stop) =>
        addresses.Count == 0
            ? throw new SocketException((int)SocketError.HostNotFound)
            : FirstAsync(InTurns(addresses), (address, end) => ConnectAsync(address, port, end), HeadStart, stop);

    /// <summary>The first connection of several ways; each way has a head start before the next.</summary>
    internal static async Task<T> FirstAsync<TWay, T>(
        IEnumerable<TWay> ways,
        Func<TWay, CancellationToken, Task<T>> connect,
        TimeSpan headStart,
        CancellationToken stop
    )
        where T : IDisposable
    {
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stop);
        var (left, tried) = (new Queue<TWay>(ways), new List<Task<T>>());
        try
        {
            while (true)
            {
                if (left.TryDequeue(out var way))
                    tried.Add(connect(way, ending.Token));
                var ended = await Task.WhenAny(
                    left.Count > 0 ? [.. tried, Task.Delay(headStart, ending.Token)] : tried.ToArray<Task>()
                );
                if (ended is not Task<T> one)
                    continue;
                tried.Remove(one);
                if (one.IsCompletedSuccessfully || (tried.Count == 0 && left.Count == 0))
                    return await one;
            }
        }
        finally
        {
            await ending.CancelAsync();
            foreach (var late in tried)
                _ = DropAsync(late);
        }
    }

    private static async Task<Socket> ConnectAsync(IPAddress address, int port, CancellationToken stop)
    {
        var socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(address, port, stop);
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    /// <summary>Addresses of both families in turns, beginning with the one that the system prefers.</summary>
    private static IEnumerable<IPAddress> InTurns(IReadOnlyList<IPAddress> addresses) =>
        addresses
            .GroupBy(address => address.AddressFamily)
            .SelectMany((family, place) => family.Select((address, turn) => (address, turn, place)))
            .OrderBy(one => one.turn)
            .ThenBy(one => one.place)
            .Select(one => one.address);

    /// <summary>Another one was faster.</summary>
    private static async Task DropAsync<T>(Task<T> late)
        where T : IDisposable
    {
        await ((Task)late).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (late.IsCompletedSuccessfully)
            (await late).Dispose();
    }

    private static readonly TimeSpan HeadStart = TimeSpan.FromMilliseconds(250);
}
