using System.Net.Sockets;
using Growr.Actors.Network;
using Growr.Hypercore.Datagrams;

namespace Growr.Interop.Tests.Nat;

/// <summary>A link that carries less than usual, in a network namespace of its own.</summary>
[Requires(Need.Root)]
public sealed class PathSizeTests
{
    private const int LinkMtu = 1300;

    [Fact]
    public void A_datagram_too_large_for_the_link_is_lost_alone_and_batches_go_on()
    {
        var name = $"{NatLab.Prefix}{Environment.ProcessId}-narrow";
        NatLab.Run($"ip netns add {name}\nip -n {name} link set lo mtu {LinkMtu} up\n");
        try
        {
            Send(name);
        }
        finally
        {
            NatLab.Run($"ip netns del {name}\n");
        }
    }

    private static void Send(string name)
    {
        var home = ThreadNamespace();
        using var sender = NetworkNamespace.Within(name, () => new UdpSocket(new UdpAddress(0x7f00_0001, 0)));
        using var receiver = NetworkNamespace.Within(name, () => new UdpSocket(new UdpAddress(0x7f00_0001, 0)));
        Assert.Equal(home, ThreadNamespace());
        using var batch = new LinuxSendBatch { MaySegment = true };
        foreach (var size in (int[])[LinkMtu, 500, 400, 400, 400])
            batch.Add((int)sender.Socket.SafeHandle.DangerousGetHandle(), receiver.Local, new byte[size], IDatagramSender.DefaultTtl);
        batch.Flush();

        receiver.Socket.Blocking = true;
        receiver.Socket.ReceiveTimeout = 30_000;
        var buffer = new byte[2000];
        foreach (var size in (int[])[500, 400, 400, 400]) Assert.Equal(size, receiver.Socket.Receive(buffer, SocketFlags.None));
        Assert.True(batch.MaySegment);
    }

    private static string? ThreadNamespace() => new FileInfo("/proc/thread-self/ns/net").LinkTarget;
}
