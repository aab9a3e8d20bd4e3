using System.Text;
using Microsoft.Extensions.Logging;

namespace Growr.Node.Telemetry;

/// <summary>A line for a <see cref="LogWriter"/>.</summary>
internal sealed record LogLine(string Level, string Message)
{
    public static LogLine Warning(string message) => new("warning", message);

    public void WriteTo(TextWriter log) => log.WriteLine(Message);
}

/// <summary>Passes the lines of workers that take a writer on to the log, as errors.</summary>
internal sealed class LogWriter(ILogger log) : TextWriter
{
    public override Encoding Encoding => Encoding.UTF8;

    public override void WriteLine(string? value) =>
        log.LogError("{Line}", value?.Replace("growr: ", "", StringComparison.Ordinal));
}
