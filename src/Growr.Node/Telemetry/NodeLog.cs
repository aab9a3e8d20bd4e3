using System.Diagnostics;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Microsoft.Extensions.Logging;

namespace Growr.Node.Telemetry;

/// <summary>
/// The log of a node: one line for each entry, as text or as JSON. Every <see cref="ILogger{T}"/> of the node writes
/// here, from any thread. An exception is printed by its <see cref="FaultName"/>.
/// </summary>
internal sealed class NodeLog(TextWriter target, TimeProvider clock) : ILogger
{
    /// <summary>The field of an entry by which warnings of one kind are recognized.</summary>
    public const string Template = "{OriginalFormat}";

    private readonly RepeatLimit _warnings = new(clock);

    public NodeLog(TextWriter target) : this(target, TimeProvider.System) { }

    public bool IsJson { get; init; }

    /// <summary>The name of this process in its cluster, which JSON lines contain.</summary>
    public string? Member { get; init; }

    /// <summary>The ID of the current trace in the form that clients get, a UUID; null outside of one.</summary>
    public static string? CurrentTraceId =>
        Tracing.IsOn && Activity.Current is { IsStopped: false } span ? $"{Guid.Parse($"{span.TraceId}")}" : null;

    public bool IsEnabled(LogLevel logLevel) => logLevel is >= LogLevel.Information and not LogLevel.None;

    public IDisposable? BeginScope<TState>(TState state) where TState : notnull => null;

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception,
        Func<TState, Exception?, string> formatter)
    {
        if (!IsEnabled(logLevel))
            return;
        var note = "";
        if (logLevel == LogLevel.Warning && !_warnings.TryPass(FieldOf(state, Template) ?? "", out note))
            return;
        var message = formatter(state, exception) + (exception is null ? "" : $" ({FaultName.Of(exception)})") + note;
        var line = IsJson
            ? JsonOf(logLevel, FieldOf(state, "RequestId") ?? CurrentTraceId, message)
            : $"growr: {message.ReplaceLineEndings(" ")}";
        lock (target)
            target.WriteLine(line);
    }

    private string JsonOf(LogLevel logLevel, string? traceId, string message)
    {
        var level = logLevel switch { LogLevel.Information => "info", LogLevel.Warning => "warning", _ => "error" };
        var time = clock.GetUtcNow().UtcDateTime;
        return JsonSerializer.Serialize(new { time, level, member = Member, traceId, message }, Json);
    }

    private static string? FieldOf(object? state, string name) =>
        (state as IEnumerable<KeyValuePair<string, object?>>)?.FirstOrDefault(one => one.Key == name).Value as string;

    private static readonly JsonSerializerOptions Json = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };
}
