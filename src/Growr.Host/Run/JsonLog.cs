using System.Text;
using System.Text.Json;
using Growr.Host.Cli;
using Growr.Node.Telemetry;

namespace Growr.Host.Run;

/// <summary>Turns each line that is written into one JSON object on one line. Safe for many threads.</summary>
internal sealed class JsonLog(TextWriter target, string? member, TimeProvider clock) : TextWriter
{
    private readonly StringBuilder _begun = new();

    public override Encoding Encoding => target.Encoding;

    public override void Write(char value)
    {
        lock (_begun)
        {
            if (value == '\n')
                WriteLine("");
            else
                _begun.Append(value);
        }
    }

    public override void WriteLine(string? value)
    {
        lock (_begun)
        {
            var text = $"{_begun}{value}".Trim();
            _begun.Clear();
            if (text.Length > 0)
                Add(LogLine.Of(text));
        }
    }

    public override void WriteLine(object? value)
    {
        if (value is LogLine line)
            Add(line);
        else
            base.WriteLine(value);
    }

    private void Add(LogLine line)
    {
        var (time, traceId) = (clock.GetUtcNow().UtcDateTime, line.TraceId ?? LogLine.CurrentTraceId);
        var entry = new { time, line.Level, member, traceId, line.Message };
        lock (_begun)
            target.WriteLine(JsonSerializer.Serialize(entry, Output.JsonOptions));
    }
}
