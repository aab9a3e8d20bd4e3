using System.Data.Common;
using System.Net.Sockets;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Hypercore.Log;
using Growr.Node.Running;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging;

namespace Growr.Node.Telemetry;

/// <summary>
/// Describes an exception and its causes for the log, by type and error code. A message may hold what somebody typed.
/// </summary>
internal static class FaultName
{
    public static string Of(Exception fault) =>
        fault.GetType().Name
        + (CodeOf(fault) is { } code ? $": {code}" : "")
        + (fault.InnerException is { } cause ? $", from {Of(cause)}" : "");

    /// <summary>The method that has thrown.</summary>
    public static string? PlaceOf(Exception fault) => fault.StackTrace?.Split('\n')[0].Trim();

    /// <summary>Logs a fault of ours with the ID that the client was given.</summary>
    public static void RequestFailed(this ILogger log, string traceId, Exception fault) =>
        log.LogError("request {RequestId} failed: {Fault} {Place}", traceId, Of(fault), PlaceOf(fault));

    private static string? CodeOf(Exception fault) => fault switch
    {
        SqliteException sqlite => SQLitePCL.raw.sqlite3_errstr(sqlite.SqliteErrorCode).utf8_to_string(),
        DbException database => database.SqlState,
        SocketException socket => $"{socket.SocketErrorCode}",
        // These messages are written for operators, and name only files, books and settings.
        UserError or CheckpointException or CoreDamagedException or FencedException => fault.Message,
        _ when fault.GetType() == typeof(IOException) => fault.Message,
        _ => null,
    };
}
