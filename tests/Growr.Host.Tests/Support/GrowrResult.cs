using System.Text.Json;
using System.Text.RegularExpressions;
using Growr.Node.Running;

namespace Growr.Host.Tests.Support;

/// <summary>How the program ended, and the lines it printed.</summary>
public sealed record GrowrResult(int ExitCode, string[] Output, string[] Errors)
{
    /// <summary>Stderr without the lines about being ready: a busy machine is not at the first look.</summary>
    public IEnumerable<string> Complaints =>
        Errors.Where(line => !Regex.IsMatch(line, """(^growr: |"message":")(ready\.|not ready)"""));

    /// <summary>The only line of stdout as JSON, of a command that succeeded.</summary>
    public JsonElement Json
    {
        get
        {
            Assert.True(ExitCode == 0, $"Exit code {ExitCode}: {string.Join('\n', Errors)}");
            return JsonDocument.Parse(Assert.Single(Output)).RootElement;
        }
    }

    /// <summary>Checks that the command did not succeed, and said so in one line with this text.</summary>
    public void Fails(string says, int exitCode = UserError.Failure) =>
        Assert.Contains(says, Error(exitCode), StringComparison.Ordinal);

    /// <summary>The one line on stderr of a command that did not succeed and printed nothing else.</summary>
    public string Error(int exitCode)
    {
        Assert.Empty(Output);
        var line = Assert.Single(Errors);
        Assert.True(ExitCode == exitCode, $"Exit code {ExitCode}: {line}");
        Assert.StartsWith("growr: ", line, StringComparison.Ordinal);
        return line;
    }
}
