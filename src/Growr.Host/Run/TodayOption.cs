using System.CommandLine;
using System.Globalization;
using Growr.Node.Running;

namespace Growr.Host.Run;

/// <summary><c>--today</c>, and the clock whose date it confirms.</summary>
internal static class TodayOption
{
    private const string Name = "--today";

    public static void AddTo(Command command) => command.Options.Add(new Option<string?>(Name)
    {
        Description = "Confirms the clock of a node whose date is in doubt. It is ignored on any other day.",
        HelpName = "DATE",
    });

    /// <exception cref="UserError">It is not a date.</exception>
    public static CheckedClock Read(ParseResult arguments) =>
        new(TimeProvider.System) { Today = arguments.GetValue<string?>(Name) is { } text ? Parse(text) : null };

    private static DateOnly Parse(string text) =>
        DateOnly.TryParseExact(text, "O", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
            ? day
            : throw new UserError($"{Name} needs today's date as YYYY-MM-DD.", UserError.Usage);
}
