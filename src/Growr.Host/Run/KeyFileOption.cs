using System.CommandLine;

namespace Growr.Host.Run;

/// <summary>For commands on the data of a member, whose key need not be in its folder.</summary>
internal sealed class KeyFileOption
{
    private const string Variable = "GROWR_KEY_FILE";

    private readonly Option<string?> _file = new("--key-file")
    {
        Description = $"In a cluster: the file with the secret that all members share. {Variable} does the same.",
        HelpName = "FILE",
    };

    public void AddTo(Command command) => command.Options.Add(_file);

    /// <summary>Null for the key in the data folder.</summary>
    public string? Read(ParseResult arguments) =>
        (arguments.GetValue(_file) ?? Environment.GetEnvironmentVariable(Variable)) is { Length: > 0 } path
            ? Path.GetFullPath(path)
            : null;
}
