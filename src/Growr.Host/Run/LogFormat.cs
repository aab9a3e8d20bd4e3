using System.CommandLine;
using Growr.Host.Cli;
using Growr.Node.Running;
using Growr.Node.Telemetry;

namespace Growr.Host.Run;

/// <summary>
/// The option <c>--log-format</c>. It is read before all others, so that what is wrong with them is in the log, too.
/// </summary>
internal static class LogFormat
{
    public static void AddTo(Command command) =>
        command.Options.Add(
            new Option<string?>(Name)
            {
                Description = "text, or json for one object a line on standard error, with time, level, member and "
                    + "trace ID. By default text.",
                HelpName = "FORMAT",
            }
        );

    /// <summary>The log of <c>growr run</c>.</summary>
    /// <exception cref="UserError">There is no such format.</exception>
    public static NodeLog Open(ParseResult typed, TextWriter errors) => OptionVariables.ValueOf(typed, Name) switch
    {
        null or "text" => new(errors),
        "json" => new(errors) { IsJson = true, Member = OptionVariables.ValueOf(typed, "--member") },
        var text => throw new UserError($"{Name} is \"{Printable.Text(text)}\". Write text or json.", UserError.Usage),
    };

    private const string Name = "--log-format";
}
