using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Growr.Node.Telemetry;

/// <summary>Gives the log to our own classes. Libraries get none, because they may print personal data.</summary>
internal sealed class OwnLoggers(ILogger log) : ILoggerProvider
{
    public static bool IsOurs(string? typeName) => typeName?.StartsWith("Growr.", StringComparison.Ordinal) == true;

    public ILogger CreateLogger(string categoryName) => IsOurs(categoryName) ? log : NullLogger.Instance;

    public void Dispose() { }
}
