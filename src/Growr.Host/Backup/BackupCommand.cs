using System.CommandLine;
using System.Globalization;
using Growr.Actors.Common;
using Growr.Host.Backup.Scheduled;
using Growr.Host.Cli;
using Growr.Host.Run;
using Growr.Node.Custody;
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
        var json = Json();
        var (database, keys, passphrase) = (new DatabaseOption(), new KeysDatabaseOption(), new PassphraseOption());
        var command = new Command("backup", "Back up a node's data, with its keys in a separate file.")
        {
            data, to, json, Verify(output, errors), ListCommand.Build(output, errors),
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
            return Task.FromResult(Run(node, arguments.GetValue(to)!, secret, print, stop));
        });
        return command;
    }

    internal static string Count(BackupNote note) =>
        note.Events == 1 ? "1 event" : string.Create(CultureInfo.InvariantCulture, $"{note.Events} events");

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
            var (backup, keys) = await file.OpenAsync(arguments, keysFile: null, needsKeys: false, progress, stop);
            var note = NodeRestore.Verify(backup, keys, progress);
            return Verified(backup.Name, note, keys is not null, progress.Warnings, print);
        });
        return command;
    }

    private static int Verified(
        string path, BackupNote note, bool keysVerified, IReadOnlyList<string> warnings, Output print)
    {
        if (print.IsJson)
            print.Json(new { file = path, note.At, note.Events, verified = true, keysVerified, warnings });
        print.Say($"{path} is complete: a node as it was at {note.Moment}, with {Count(note)}.");
        if (note.IsFirstFormat) print.Say("An earlier release has made it, so only a restore checks its content.");
        print.Say(keysVerified
            ? $"Its keys can be opened with this {(EncryptedBackup.IsMeant(path) ? "recovery key" : "passphrase")}."
            : "Its keys were not checked. To check them, too, give their passphrase with --passphrase-file or in "
                + $"{PassphraseOption.Variable}.");
        return 0;
    }

    private static int Run(NodePlace node, string to, string passphrase, Output print, CancellationToken stop)
    {
        var clock = TimeProvider.System;
        var target = Path.GetFullPath(to);
        var isFolder = Directory.Exists(target);
        if (isFolder)
        {
            DropDrafts(target, clock.GetUtcNow(), print);
            target = Path.Combine(target, $"growr-{Stamp(clock.GetUtcNow())}{DataSuffix}");
        }
        var note = NodeBackup.Make(node, target, passphrase, clock, new Progress(print.Progress, stop));
        var keys = target + KeysFile.Suffix;
        var bytes = new FileInfo(target).Length;
        if (print.IsJson) print.Json(new { file = target, keys, at = note.At, events = note.Events, bytes });
        print.Say($"{target}: the node as it was at {note.Moment}, with {Count(note)}.");
        print.Say($"{keys}: its keys, encrypted. Delete every copy of them by {Day(note.At + KeysFile.Lifetime)}.");
        if (isFolder) DropOldKeys(Path.GetDirectoryName(target)!, note with { At = Trusted(node, note) }, print);
        return 0;
    }

    /// <summary>A lender stores events every day. If the clock is far past the last one, that one's time counts.
    /// </summary>
    private static DateTimeOffset Trusted(NodePlace node, BackupNote note)
    {
        using var journal = node.OpenJournal();
        if (journal.NewestInstant() is not { } last || !CheckedClock.IsTooFar(last, note.At)) return note.At;
        OrganizationList all = note.IsCluster ? new OrganizationRows(journal) : new OrganizationFile(node.Folder);
        return all.Read().All(one => one.IsSandbox) ? note.At : last;
    }

    /// <summary>A backup that was killed leaves a copy of the node. A young one may still be written.</summary>
    private static void DropDrafts(string folder, DateTimeOffset now, Output print)
    {
        foreach (var path in Directory.GetDirectories(folder, $"growr-*{NodeBackup.DraftSuffix}"))
        {
            if (Directory.GetLastWriteTimeUtc(path) > now - BackupTimeMax) continue;
            try
            {
                Directory.Delete(path, recursive: true);
                print.Progress($"{path} was left by a backup that was interrupted, and is deleted.");
            }
            catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
            {
                print.Progress($"{path} was left by a backup that was interrupted. Delete it: growr may not.");
            }
        }
    }

    /// <summary>Erasing a person would mean nothing if copies of the key stayed. There is a newer one now.</summary>
    private static void DropOldKeys(string folder, BackupNote newest, Output print)
    {
        foreach (var path in Directory.GetFiles(folder, $"growr-*{DataSuffix}*{KeysFile.Suffix}"))
            try
            {
                if (!KeysFile.IsOutdated(path, newest)) continue;
                CustodyFile.Destroy(path);
                print.Progress($"{path} was older than {KeysFile.Lifetime.Days} days and is deleted.");
            }
            // Mostly another node's, whose user alone may read it. The new backup is there all the same.
            catch (UserError fault) { print.Progress($"Not checked whether it is too old: {fault.Message}"); }
    }

    private static string Stamp(DateTimeOffset at) => at.ToString("yyyyMMdd-HHmmss", CultureInfo.InvariantCulture);

    private static string Day(DateTimeOffset at) => at.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    private const string DataSuffix = ".tar.gz";
    private static readonly TimeSpan BackupTimeMax = TimeSpan.FromHours(12);
}
