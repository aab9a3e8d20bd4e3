using System.CommandLine;
using System.Globalization;
using Growr.Actors.Common;
using Growr.Node.Running;

namespace Growr.Host.Run;

/// <summary><c>--sleep-after</c>: how soon an idle organization leaves memory.</summary>
internal static class SleepOption
{
    private const string Name = "--sleep-after";
    private const int SecondsMax = 86_400;

    public static void AddTo(Command command) => command.Options.Add(new Option<string?>(Name)
    {
        Description = "An idle organization leaves memory after about twice this time. By default "
            + $"{Sleep.After.TotalSeconds}.",
        HelpName = "SECONDS",
    });

    /// <exception cref="UserError">It is not a number of seconds up to a day.</exception>
    public static TimeSpan Read(ParseResult arguments) =>
        arguments.GetValue<string?>(Name) is not { } text ? Sleep.After
        : int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var seconds)
            && seconds is >= 1 and <= SecondsMax ? TimeSpan.FromSeconds(seconds)
        : throw new UserError($"{Name} needs a number of seconds from 1 to {SecondsMax}.", UserError.Usage);
}
