using System.Diagnostics;
using Growr.Actors.Common;

namespace Growr.Node.Telemetry;

/// <summary>A line for the log, with the fields that a the log in JSON keeps apart.</summary>
/// <param name="Level">info, warning or error.</param>
/// <param name="Message">Without the program's name.</param>
/// <param name="TraceId">Of the request that it is about.</param>
internal sealed record LogLine(string Level, string Message, string? TraceId = null)
{
    public static LogLine Info(string message) => new("info", message);

    public static LogLine Warning(string message) => new("warning", message);

    public static LogLine Failed(string traceId, string cause) =>
        new("error", $"request {traceId} failed: {cause}", traceId);

    /// <summary>Plain text is an error if it begins with the program's name, as on every command line.</summary>
    public static LogLine Of(string text) =>
        text.StartsWith(Prefix, StringComparison.Ordinal) ? new("error", text[Prefix.Length..]) : Info(text);

    /// <summary>The ID of the current trace in the form that clients get, a UUID; null outside of one.</summary>
    public static string? CurrentTraceId =>
        Tracing.IsOn && Activity.Current is { IsStopped: false } span ? $"{Guid.Parse($"{span.TraceId}")}" : null;

    public void WriteTo(TextWriter log) => log.WriteLine(this);

    public override string ToString() => Prefix + Message;

    private const string Prefix = "growr: ";
}
