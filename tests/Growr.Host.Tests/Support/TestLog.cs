using System.Collections.Concurrent;
using Growr.Node.Telemetry;
using Microsoft.Extensions.Logging;

namespace Growr.Host.Tests.Support;

/// <summary>Keeps the lines that a node would print, also repeated ones. Tests read them while it runs.</summary>
internal sealed class TestLog : ILogger
{
    private readonly ConcurrentQueue<(LogLevel Level, string Line)> _lines = [];

    /// <summary>Warnings and errors.</summary>
    public string Faults => From(LogLevel.Warning);

    /// <summary>For a shared node, on which other tests cause warnings.</summary>
    public string Errors => From(LogLevel.Error);

    public ILogger<T> For<T>() => new LoggerFactory([new OwnLoggers(this)]).CreateLogger<T>();

    public bool IsEnabled(LogLevel logLevel) => true;

    public IDisposable? BeginScope<TState>(TState state) where TState : notnull => null;

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception,
        Func<TState, Exception?, string> formatter)
    {
        using var line = new StringWriter();
        new NodeLog(line).Log(logLevel, eventId, state, exception, formatter);
        _lines.Enqueue((logLevel, $"{line}"));
    }

    public override string ToString() => From(LogLevel.Information);

    private string From(LogLevel least) =>
        string.Concat(_lines.Where(one => one.Level >= least).Select(one => one.Line));
}
