using System.CommandLine;

namespace Growr.Host.Cli;

/// <summary><c>--data</c>. A container names its folder once, for the node and for the commands that run beside it.
/// </summary>
internal static class DataOption
{
    public static Option<string> Of(string description) => new("--data")
    {
        Description = description,
        HelpName = "DIR",
        DefaultValueFactory = _ =>
            Environment.GetEnvironmentVariable("GROWR_DATA") is { Length: > 0 } folder ? folder : "growr-data",
    };
}
