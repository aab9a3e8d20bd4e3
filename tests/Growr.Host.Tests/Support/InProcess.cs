using System.Text.RegularExpressions;
using Growr.Host.Cli;

namespace Growr.Host.Tests.Support;

/// <summary>Commands without a process of their own, where that proves the same.</summary>
internal static class InProcess
{
    public static async Task<GrowrResult> RunAsync(params string[] arguments)
    {
        using var output = new StringWriter();
        using var errors = new StringWriter();
        var exitCode = await CommandLine.RunAsync(arguments, output, errors);
        // An audit tells how far it is once a second, so these lines depend on the machine.
        var said = Lines(errors).Where(line => !Regex.IsMatch(line, @": \d+ (loans compared|blocks checked)$"));
        return new GrowrResult(exitCode, Lines(output), [.. said]);
    }

    private static string[] Lines(StringWriter text) => text.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries);
}
