using System.Text.Encodings.Web;
using System.Text.Json;
using Microsoft.Extensions.Logging;
using Spectre.Console;

namespace Growr.Host.Cli;

/// <summary>What commands print: tables for people, one object for programs, progress on stderr.</summary>
public sealed class Output(TextWriter output, TextWriter errors, bool json)
{
    public bool IsJson { get; } = json;

    /// <summary>Takes all lines for people, where everything must have the format of the log.</summary>
    internal ILogger? Log { get; init; }

    /// <summary>One line of progress; silent for programs.</summary>
    public void Progress(string line) => Print(errors, LogLevel.Information, line);

    /// <summary>One line about something that needs attention; silent for programs.</summary>
    public void Warn(string line) => Print(errors, LogLevel.Warning, line);

    /// <summary>One line for people; silent for programs.</summary>
    public void Say(string line) => Print(output, LogLevel.Information, line);

    /// <summary>One JSON value on one line.</summary>
    public void Json<T>(T value)
    {
        output.WriteLine(JsonSerializer.Serialize(value, JsonOptions));
        output.Flush();
    }

    /// <summary>A table with a title; columns that hold numbers are right-aligned.</summary>
    public void Table(string title, IReadOnlyList<string> columns, IEnumerable<IReadOnlyList<string>> rows,
        int widthMin = WidthMin)
    {
        if (IsJson) return;
        if (Log is not null)
        {
            foreach (var row in rows)
                Say($"{title}: {string.Join(", ", columns.Zip(row, (name, cell) => $"{name.TrimStart('>')} {cell}"))}");
            return;
        }
        output.WriteLine();
        output.WriteLine(title);
        var table = new Table().Border(TableBorder.Minimal);
        foreach (var column in columns)
        {
            var isNumber = column.StartsWith('>');
            var shown = new TableColumn(new Text(column.TrimStart('>'))).NoWrap().Padding(0, 0, 1, 0);
            table.AddColumn(isNumber ? shown.RightAligned() : shown);
        }
        // Not as markup, in which the middle of did:key:z6Mk… is the name of a picture.
        foreach (var row in rows) table.AddRow(row.Select(cell => new Text(cell)));
        var console = AnsiConsole.Create(new AnsiConsoleSettings { Out = new AnsiConsoleOutput(output), ColorSystem = ColorSystemSupport.NoColors });
        console.Profile.Width = Math.Max(console.Profile.Width, widthMin);
        console.Write(table);
    }

    private void Print(TextWriter to, LogLevel level, string line)
    {
        if (IsJson) return;
        if (Log is null) to.WriteLine(line);
        else Log.Log(level, "{Line}", line.Trim());
    }

    // Keys have 52 characters and must stay in one piece.
    private const int WidthMin = 100;

    public static readonly JsonSerializerOptions JsonOptions = new(JsonSerializerDefaults.Web)
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        DefaultIgnoreCondition = System.Text.Json.Serialization.JsonIgnoreCondition.WhenWritingNull,
    };
}
