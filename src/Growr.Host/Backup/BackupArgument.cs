using System.CommandLine;
using Growr.Features.Backups;
using Growr.Features.Backups.Archives;
using Growr.Host.Backup.Scheduled;
using Growr.Node.Running;

namespace Growr.Host.Backup;

/// <summary>The backup that a command reads, with the passphrase or the recovery key that opens it.</summary>
internal sealed class BackupArgument
{
    private readonly PassphraseOption _passphrase = new();
    private readonly RecoveryKeyOption _recoveryKey = new();
    private readonly Argument<string> _file = new("FILE")
    {
        Description = "A backup, or the folder or bucket of --backup-to for the newest one.",
    };

    public void AddTo(Command command)
    {
        command.Arguments.Add(_file);
        _passphrase.AddTo(command);
        _recoveryKey.AddTo(command);
    }

    /// <summary>Null unless it names the state that a node has kept before an organization went back.</summary>
    public (BackupSource Archive, NodeKeys? Keys)? KeptIn(ParseResult arguments, NodePlace node)
    {
        var folder = arguments.GetValue(_file)!;
        if (!HandedCopy.HasKeys(folder)) return null;
        using var secret = NodeArchive.SecretOf(node);
        return (HandedCopy.ArchiveIn(folder), HandedCopy.KeysIn(folder, secret));
    }

    /// <summary>The keys are null if they are not needed and have a passphrase that was not given.</summary>
    /// <exception cref="UserError">It is missing, or its keys cannot be opened.</exception>
    public async Task<(BackupSource Archive, NodeKeys? Keys)> OpenAsync(
        ParseResult arguments, string? keysFile, bool needsKeys, NewerDamage damage, Progress progress,
            CancellationToken stop)
    {
        var text = arguments.GetValue(_file)!;
        if (PlaceArgument.IsMeant(text))
        {
            var (place, named) = PlaceArgument.ParseWithName(text);
            return await EncryptedBackup.OpenAsync(
                place, named, keysFile, damage, () => _recoveryKey.Read(arguments), progress, stop);
        }
        var path = Path.GetFullPath(text);
        // A passphrase from /dev/stdin can be read only once.
        string? secret = null;
        var archive = BackupSource.ByHand(path, () => secret = _passphrase.Read(arguments));
        BackupNote note;
        // A wrong file must not look like a missing passphrase, or like missing keys.
        using (var file = new BackupFile(archive)) note = file.Note;
        secret ??= needsKeys ? _passphrase.Read(arguments) : _passphrase.Find(arguments);
        if (secret is null) return (archive, null);
        keysFile ??= KeysFile.NewerBeside(path, note, progress);
        return (archive, KeysFile.OpenFor(path, keysFile, secret, progress));
    }
}
