using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace Growr.Testing;

/// <summary>
/// Ports for a program that must name its port before it listens. They lie below those that the system gives out. A
/// test program reserves a range by listening on its first port until it ends, so two programs never share one.
/// </summary>
public static class FreePort
{
    private const int First = 20_000, End = 32_768, RangeLength = 128;

    private static readonly Lock Turn = new();
    private static readonly List<TcpListener> Reserved = [];
    private static readonly Queue<int> Unused = [];

    /// <summary>A port that was not given before: whoever got one may listen on it again after a restart.</summary>
    public static int Find()
    {
        lock (Turn)
        {
            while (Unused.Count == 0)
                Reserve();
            return Unused.Dequeue();
        }
    }

    private static void Reserve()
    {
        var taken = IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners()
            .Select(one => one.Port).ToHashSet();
        for (var first = First; first + RangeLength <= End; first += RangeLength)
        {
            if (taken.Contains(first) || Listen(first) is not { } listener)
                continue;
            Reserved.Add(listener);
            foreach (var port in Enumerable.Range(first + 1, RangeLength - 1).Except(taken))
                Unused.Enqueue(port);
            return;
        }
        throw new InvalidOperationException($"All ports from {First} to {End} are reserved.");
    }

    private static TcpListener? Listen(int port)
    {
        var listener = new TcpListener(IPAddress.Loopback, port);
        try
        {
            listener.Start();
            return listener;
        }
        catch (SocketException used) when (used.SocketErrorCode == SocketError.AddressAlreadyInUse)
        {
            listener.Dispose();
            return null;
        }
    }
}
