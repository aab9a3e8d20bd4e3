using System.Net.Sockets;
using System.Reflection;
using Npgsql;

namespace Growr.Actors.Common;

/// <summary>
/// Npgsql can end a statement only by asking its server, which takes half a minute if that is silent. It also asks when
/// its own time limit has passed, whatever its Cancellation Timeout is. So we keep the sockets, which it does not show.
/// </summary>
public static class DriverSockets
{
    // ChangeOfServerTests fails if a new version of the driver moves these private members.
    private const BindingFlags Hidden = BindingFlags.Instance | BindingFlags.NonPublic;

    private static readonly PropertyInfo Connector = typeof(NpgsqlConnection).GetProperty("Connector", Hidden)!;
    private static readonly FieldInfo Socket = Connector.PropertyType.GetField("_socket", Hidden)!;

    /// <summary>Cuts a connection, unless the result is disposed in time.</summary>
    public static Timer CutAfter(NpgsqlConnection open, TimeSpan limit) =>
        new(static socket => Cut((Socket)socket!), Of(open), limit, Timeout.InfiniteTimeSpan);

    internal static Socket Of(NpgsqlConnection open) => (Socket)Socket.GetValue(Connector.GetValue(open))!;

    /// <summary>The driver sees the end of the stream, and closes the connection in its usual way.</summary>
    internal static void Cut(Socket socket)
    {
        try { socket.Shutdown(SocketShutdown.Both); }
        catch (Exception closed) when (closed is SocketException or ObjectDisposedException)
        {
            // The server or the driver has closed it already.
        }
    }
}
