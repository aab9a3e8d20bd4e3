using System.CommandLine;
using System.Text;
using Growr.Actors.Identity.Record;
using Growr.Node.Running;

namespace Growr.Host.Backup;

/// <summary>
/// The passphrase of a backup by hand. Never on the command line, where others on the machine can see it.
/// </summary>
internal sealed class PassphraseOption
{
    public const string Variable = "GROWR_BACKUP_PASSPHRASE";

    private readonly Option<string?> _file = new("--passphrase-file")
    {
        Description = $"A file with the passphrase of the backup, or /dev/stdin; {Variable} can hold it instead.",
        HelpName = "PATH",
    };

    public void AddTo(Command command) => command.Options.Add(_file);

    /// <exception cref="UserError">There is none, or it is too short.</exception>
    public string Read(ParseResult arguments) => Find(arguments) ?? throw new UserError(
        "A backup by hand is encrypted with a passphrase. Give it with --passphrase-file PATH or in "
            + $"{Variable}.", UserError.Usage);

    /// <summary>Null where none is given.</summary>
    /// <exception cref="UserError">It is too short.</exception>
    public string? Find(ParseResult arguments)
    {
        var file = arguments.GetValue(_file);
        var passphrase = file is null ? Environment.GetEnvironmentVariable(Variable) : FromFile(file);
        if (string.IsNullOrEmpty(passphrase)) return null;
        if (passphrase.Length < WalletFile.PassphraseCharsMin)
            throw new UserError($"The passphrase needs {WalletFile.PassphraseCharsMin} characters or "
                + "more, such as four random words.", UserError.Usage);
        return passphrase;
    }

    private static string FromFile(string path)
    {
        try
        {
            using var file = new StreamReader(path, Encoding.UTF8);
            return file.ReadLine() ?? "";
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new UserError($"The passphrase cannot be read from {path}: {fault.Message}");
        }
    }
}
