using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using Akka.Actor;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Growr.Node.Telemetry;

/// <summary>
/// The log of a node: one line for each entry, as text or as JSON. Every <see cref="ILogger{T}"/> of the node writes
/// here, from any thread. The message of an exception may hold personal data, so it is never printed.
/// </summary>
internal sealed class NodeLog(TextWriter target, TimeProvider clock) : ILogger, ILoggerProvider
{
    private readonly RepeatLimit _warnings = new(clock);

    public NodeLog(TextWriter target) : this(target, TimeProvider.System) { }

    public bool IsJson { get; init; }

    /// <summary>The name of this process in its cluster, which JSON lines contain.</summary>
    public string? Member { get; init; }

    /// <summary>Libraries get no logger, because they print addresses and values of requests.</summary>
    public ILogger CreateLogger(string categoryName) =>
        categoryName.StartsWith("Growr.", StringComparison.Ordinal) || categoryName == typeof(ActorSystem).FullName
            ? this
            : NullLogger.Instance;

    public bool IsEnabled(LogLevel logLevel) => logLevel is >= LogLevel.Information and not LogLevel.None;

    public IDisposable? BeginScope<TState>(TState state) where TState : notnull => null;

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception,
        Func<TState, Exception?, string> formatter)
    {
        if (!IsEnabled(logLevel))
            return;
        var note = "";
        if (logLevel == LogLevel.Warning && !_warnings.TryPass(FieldOf(state, "{OriginalFormat}") ?? "", out note))
            return;
        var message = formatter(state, exception) + (exception is null ? "" : $" ({FaultName.Of(exception)})") + note;
        var line = IsJson
            ? JsonOf(logLevel, FieldOf(state, "RequestId") ?? LogLine.CurrentTraceId, message)
            : $"growr: {message.ReplaceLineEndings(" ")}";
        lock (target)
            target.WriteLine(line);
    }

    /// <summary>The writer belongs to the caller, and stays open.</summary>
    public void Dispose() { }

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
