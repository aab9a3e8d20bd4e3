using System.CommandLine;
using Growr.Host.Cli;
using Growr.Node.Running;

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

    /// <summary>Where <c>growr run</c> writes from now on.</summary>
    /// <exception cref="UserError">There is no such format.</exception>
    public static (TextWriter Output, TextWriter Errors) Apply(ParseResult typed, TextWriter output, TextWriter errors)
    {
        var format = OptionVariables.ValueOf(typed, Name);
        if (format is null or "text")
            return (output, errors);
        if (format != "json")
            throw new UserError($"{Name} is \"{Printable.Text(format)}\". Write text or json.", UserError.Usage);
        var log = new JsonLog(errors, OptionVariables.ValueOf(typed, "--member"), TimeProvider.System);
        // Actors and servers write there.
        if (errors == Console.Error)
            Console.SetError(log);
        var isForPrograms = bool.TryParse(OptionVariables.ValueOf(typed, "--json"), out var isOn) && isOn;
        return (isForPrograms ? output : log, log);
    }

    private const string Name = "--log-format";
}
