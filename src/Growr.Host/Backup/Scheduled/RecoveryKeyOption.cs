using System.CommandLine;
using System.Text;
using Growr.Features.Backups.Age;
using Growr.Host.Cli;
using Growr.Node.Running;

namespace Growr.Host.Backup.Scheduled;

/// <summary>The recovery key. It is never on the command line, where others on the machine could see it.</summary>
internal sealed class RecoveryKeyOption
{
    public const string Variable = "GROWR_RECOVERY_KEY";

    private readonly Option<string?> _file = new("--recovery-key-file")
    {
        Description = $"A file with the recovery key of automatic backups; {Variable} can hold it instead.",
        HelpName = "PATH",
    };

    public void AddTo(Command command) => command.Options.Add(_file);

    /// <exception cref="UserError">There is none, or it is mistyped.</exception>
    public RecoveryKey Read(ParseResult arguments)
    {
        var text = arguments.GetValue(_file) is { } path
            ? Encoding.UTF8.GetString(GivenFile.Text(path))
            : SecretVariable.Read(Variable);
        if (string.IsNullOrEmpty(text))
            throw new UserError($"This backup is encrypted. Give its recovery key in {Variable} or with {_file.Name}.",
                UserError.Usage);
        return RecoveryKey.Parse(text) ?? throw new UserError("The recovery key is mistyped. It is AGE-SECRET-KEY-1 "
            + "and 58 more characters, which never include B, I, O or 1.", UserError.Usage);
    }
}
