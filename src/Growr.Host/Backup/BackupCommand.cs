using System.CommandLine;
using System.Globalization;
using Growr.Actors.Common;
using Growr.Features.Backups;
using Growr.Features.Backups.Archives;
using Growr.Host.Backup.Scheduled;
using Growr.Host.Cli;
using Growr.Host.Run;
using Growr.Node.Running;

namespace Growr.Host.Backup;

/// <summary>
/// <c>growr backup</c>: one file with a node's data and one with its keys, whether the node runs or not.
/// </summary>
internal static class BackupCommand
{
    public static Command Build(TextWriter output, TextWriter errors)
    {
        var data = DataOption.Of("Data folder of the node, running or not.");
        var to = new Option<string>("--to")
        {
            Description = "A new file for the backup, or a folder, where it is named by its time. The keys are put "
                + "beside it.",
            HelpName = "FILE_OR_DIR",
            Required = true,
        };
        var organization = new Option<string?>("--organization")
        {
            Description = "Write a copy of this organization only, with which it can go on at another node.",
            HelpName = "ID",
        };
        var json = Json();
        var (database, keys, passphrase) = (new DatabaseOption(), new KeysDatabaseOption(), new PassphraseOption());
        var command = new Command("backup", "Back up a node's data and its keys, in two encrypted files.")
        {
            data, to, organization, json, Verify(output, errors), ListCommand.Build(output, errors),
        };
        database.AddTo(command);
        keys.AddTo(command);
        var keyFile = new KeyFileOption();
        keyFile.AddTo(command);
        passphrase.AddTo(command);
        command.SetAction((arguments, stop) =>
        {
            var print = new Output(output, errors, arguments.GetValue(json));
            var (folder, secret) = (Path.GetFullPath(arguments.GetValue(data)!), passphrase.Read(arguments));
            var node = new NodePlace(folder, database.Read(arguments), keys.Read(arguments), keyFile.Read(arguments));
            TenantId? only = arguments.GetValue(organization) is not { } id ? null
                : Ids.IsValid(id) ? new(id)
                : throw new UserError($"--organization takes an ID, not a name. {Ids.Form}", UserError.Usage);
            return Task.FromResult(Run(node, only, arguments.GetValue(to)!, secret, print, stop));
        });
        return command;
    }

    internal static string Count(BackupNote note) =>
        note.Events == 1 ? "1 event" : string.Create(CultureInfo.InvariantCulture, $"{note.Events} events");

    internal static string Content(BackupNote note, string node) => note.Organization is { } id
        ? $"the organization {id} as it was at {note.Moment}"
        : $"{node} as it was at {note.Moment}, with {Count(note)}";

    internal static Option<bool> Json() => new("--json") { Description = "Print one JSON object." };

    private static Command Verify(TextWriter output, TextWriter errors)
    {
        var (file, json) = (new BackupArgument(), Json());
        var command = new Command("verify", "Check a backup and its keys without restoring it.") { json };
        file.AddTo(command);
        command.SetAction(async (arguments, stop) =>
        {
            var print = new Output(output, errors, arguments.GetValue(json));
            var progress = new Progress(print.Progress, stop);
            var (backup, keys) =
                await file.OpenAsync(arguments, keysFile: null, needsKeys: false, NewerDamage.Mention, progress, stop);
            var note = NodeRestore.Verify(Composition.Features, backup, keys, progress);
            return Verified(backup.Name, note, keys is not null, progress.Warnings, print);
        });
        return command;
    }

    private static int Verified(
        string path, BackupNote note, bool keysVerified, IReadOnlyList<string> warnings, Output print)
    {
        if (print.IsJson)
            print.Json(new { file = path, note.At, note.Events, verified = true, keysVerified, warnings });
        print.Say($"{path} is complete: {Content(note, "a node")}.");
        if (note.IsFirstFormat) print.Say("An earlier release has made it, so only a restore checks its content.");
        print.Say(keysVerified
            ? $"Its keys can be opened with this {(PlaceArgument.IsMeant(path) ? "recovery key" : "passphrase")}."
            : "Its keys were not checked. To check them, too, give their passphrase with --passphrase-file or in "
                + $"{PassphraseOption.Variable}.");
        return 0;
    }

    private static int Run(
        NodePlace node, TenantId? only, string to, string passphrase, Output print, CancellationToken stop)
    {
        var clock = TimeProvider.System;
        var progress = new Progress(print.Progress, stop);
        var target = Path.GetFullPath(to);
        var isFolder = Directory.Exists(target);
        if (isFolder)
        {
            ManualBackupFolder.DropDrafts(target, clock.GetUtcNow(), progress);
            target = Path.Combine(target, ManualBackupFolder.NameAt(clock.GetUtcNow(), only));
        }
        var note = NodeBackup.Make(Composition.Features, node, target, passphrase, clock, progress, only);
        var keys = target + KeysFile.Suffix;
        var bytes = new FileInfo(target).Length;
        if (print.IsJson) print.Json(new { file = target, keys, note.At, note.Events, bytes, progress.Warnings });
        print.Say($"{target}: {Content(note, "the node")}, encrypted.");
        print.Say($"{keys}: its keys, encrypted. Delete every copy of them by {Day(note.At + KeysFile.Lifetime)}.");
        if (isFolder) ManualBackupFolder.DropOldKeys(Path.GetDirectoryName(target)!, node, note, progress);
        return 0;
    }

    private static string Day(DateTimeOffset at) => at.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
}
