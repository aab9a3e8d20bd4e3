using System.CommandLine;
using Growr.Host.Cli;
using Growr.Host.Run;
using Growr.Node.Running;

namespace Growr.Host.Backup;

/// <summary>
/// <c>growr restore</c>: an empty folder, and an empty database if there was one, become the node of a backup.
/// </summary>
internal static class RestoreCommand
{
    public static Command Build(TextWriter output, TextWriter errors)
    {
        var file = new Argument<string>("FILE") { Description = "A backup that growr backup has written." };
        var data = DataOption.Of("An empty or new folder for the node.");
        var keys = new Option<string?>("--keys")
        {
            Description = "The keys of the backup; by default the file beside it.",
            HelpName = "FILE",
        };
        var json = BackupCommand.Json();
        var (database, passphrase) = (new DatabaseOption(), new PassphraseOption());
        var command = new Command("restore", "Restore a backup into an empty folder.") { file, data, keys, json };
        database.AddTo(command);
        passphrase.AddTo(command);
        command.SetAction((arguments, stop) =>
        {
            var backup = Path.GetFullPath(arguments.GetValue(file)!);
            var folder = Path.GetFullPath(arguments.GetValue(data)!);
            var secret = arguments.GetValue(keys) ?? backup + KeysFile.Suffix;
            var at = database.Read(arguments);
            var note = NodeRestore.Run(backup, secret, passphrase.Read(arguments), folder, at, stop);
            Tell(note, folder, new Output(output, errors, arguments.GetValue(json)));
            return Task.FromResult(0);
        });
        return command;
    }

    private static void Tell(BackupNote note, string folder, Output print)
    {
        if (print.IsJson) print.Json(new { data = folder, at = note.At, events = note.Events });
        var database = note.IsPostgreSql ? $" --database ... (or {DatabaseOption.Variable})" : "";
        print.Say($"{folder} is the node as it was at {note.Moment}, with {BackupCommand.Count(note)}. Later changes "
            + "are not in it.");
        print.Say("Webhooks are stopped until their admins call retryWebhook. API keys that were revoked later work "
            + "again.");
        print.Say("Make sure that the old node never runs again. Then start this one with the same options: "
            + $"growr run --data {folder}{database}");
        print.Say(NodeFolder.IsOfCluster(folder)
            ? "Start this member first, then the others. The key for --key-file is "
                + $"{NodeFolder.KeyFileOf(folder, named: null)}."
            : "At its first start it writes its books again from the events, and checks that they are the same as "
                + "before.");
    }
}
