using System.CommandLine;
using Growr.Host.Cli;
using Growr.Node.Running;

namespace Growr.Host.Run;

/// <summary>
/// Where the members of a cluster keep the keys of organizations and people, if apart from everything else.
/// </summary>
internal sealed class KeysDatabaseOption
{
    public const string Variable = NodeSettings.KeysDatabaseVariable;

    private const string Name = "--keys-database";

    private readonly Option<string?> _database = new(Name)
    {
        Description =
            "In a cluster: the PostgreSQL with people's keys, if it is not the one of --database. Its backups "
            + $"must not be kept for longer than 30 days. {Variable} does the same, and can contain a password.",
        HelpName = "CONNECTION",
    };

    public void AddTo(Command command) => command.Options.Add(_database);

    /// <summary>Null where the keys are in the same database.</summary>
    /// <exception cref="UserError">What was given is no connection string, or would show secrets.</exception>
    public string? Read(ParseResult arguments)
    {
        var typed = arguments.GetValue(_database);
        return (typed ?? SecretVariable.Read(Variable)) is { Length: > 0 } text
            ? DatabaseOption.Checked(text, mayHoldPassword: typed is null, Name, Variable)
            : null;
    }
}
