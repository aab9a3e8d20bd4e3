using System.Data.Common;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using Microsoft.Data.Sqlite;

namespace Growr.Node.Telemetry;

/// <summary>Describes an exception for the log by its type and error code, and by those of its causes.</summary>
internal static class FaultName
{
    public static string Of(Exception fault) =>
        fault.GetType().Name
        + (CodeOf(fault) is { } code ? $": {code}" : "")
        + (fault.InnerException is { } cause ? $", from {Of(cause)}" : "");

    /// <summary>The texts come from fixed tables of SQLite and of the operating system.</summary>
    private static string? CodeOf(Exception fault) => fault switch
    {
        SqliteException sqlite => SQLitePCL.raw.sqlite3_errstr(sqlite.SqliteErrorCode).utf8_to_string(),
        DbException database => database.SqlState,
        SocketException socket => $"{socket.SocketErrorCode}",
        IOException { HResult: > 0 and var errno } => Marshal.GetPInvokeErrorMessage(errno),
        _ => null,
    };
}
