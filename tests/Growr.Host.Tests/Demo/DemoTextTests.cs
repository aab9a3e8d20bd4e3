using System.Text.RegularExpressions;
using Growr.Host.Cli;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Demo;

/// <summary>What somebody reads who starts <c>growr demo</c> for the first time.</summary>
[Slow]
public sealed partial class DemoTextTests
{
    [Fact]
    public async Task It_says_first_what_it_does_and_last_what_to_do_next()
    {
        using var temp = new TestFolder();
        await using var demo = GrowrProcess.StartIn(temp.Path, "demo");
        var told = await demo.EndAsync();
        Assert.Matches("^This demo shows .* It takes about .* seconds", told.Errors[0]);
        var commands = told
            .Output.SkipWhile(line => !line.EndsWith("What to do next:", StringComparison.Ordinal))
            .Select(line => Command().Match(line))
            .Where(found => found.Success)
            .Select(found => found.Groups[1].Value)
            .ToList();
        Assert.NotEmpty(commands);
        Assert.All(commands, command =>
            Assert.Empty(CommandLine.Root(TextWriter.Null, TextWriter.Null).Parse(command).Errors)
        );
    }

    /// <summary>A command on a line of its own, after the program's name.</summary>
    [GeneratedRegex(@"^  \S*growr (.+)$")]
    private static partial Regex Command();
}
