using System.CommandLine;
using Growr.Actors.Common;
using Growr.Features.Backups;
using Growr.Features.Backups.Archives;
using Growr.Host.Cli;
using Growr.Host.Run;
using Growr.Node.Running;

namespace Growr.Host.Backup;

/// <summary>
/// <c>growr restore</c>: an empty folder, with or without an empty database, becomes the node of a backup. The
/// copy of one organization can also be added to a stopped node, or handed to a running one.
/// </summary>
internal static class RestoreCommand
{
    public static Command Build(TextWriter output, TextWriter errors)
    {
        var file = new BackupArgument();
        var data = DataOption.Of("An empty or new folder; with --add or --organization, that of the node.");
        var keys = new Option<string?>("--keys")
        {
            Description = "The keys of the backup, or newer ones; by default the newest beside it. For an automatic "
                + "backup, name a file in the same folder or bucket.",
            HelpName = "FILE",
        };
        var damage = new Option<bool>("--accept-damage")
        {
            Description = "Restore the backup of a damaged node, with what it still had.",
        };
        var drill = new Option<bool>("--drill")
        {
            Description = "Make a copy for practice, in files. It never sends anything, whatever its options. With "
                + "--add, only name what clashes with the node, which may be running.",
        };
        var add = new Option<bool>("--add")
        {
            Description = "Add the organization of a copy to a stopped node, or replace one that has moved.",
        };
        var live = new Option<bool>("--live")
        {
            Description = "With --add, hand the copy to a running node, which takes it in while the others work.",
        };
        var organization = new Option<string?>("--organization")
        {
            Description = "Take only this organization of a running node back to the backup, while the others work.",
            HelpName = "ID",
        };
        var newKeys = new Option<bool>("--new-keys")
        {
            Description = "Give the organization of a copy new keys for its texts and PINs, as after a theft.",
        };
        var keysDatabase = new KeysDatabaseOption();
        var keyFile = new KeyFileOption();
        var json = BackupCommand.Json();
        var database = new DatabaseOption();
        var command = new Command("restore", "Restore a backup into an empty folder.") { data, keys, damage, json };
        command.Options.Add(drill);
        command.Options.Add(add);
        command.Options.Add(live);
        command.Options.Add(organization);
        command.Options.Add(newKeys);
        database.AddTo(command);
        keysDatabase.AddTo(command);
        keyFile.AddTo(command);
        file.AddTo(command);
        command.SetAction(async (arguments, stop) =>
        {
            // A drill has the real node's key, so with the real node's settings it would take over its database.
            var adds = arguments.GetValue(add);
            var goesBack = arguments.GetValue(organization);
            if (goesBack is not null && Array.Exists([add, live, drill, newKeys], arguments.GetValue))
                throw new UserError(
                    "Use --organization without --add, --live, --drill and --new-keys.", UserError.Usage);
            if (goesBack is not null && !Ids.IsValid(goesBack))
                throw new UserError("--organization needs the ID with which the address of its page ends.",
                    UserError.Usage);
            var isAtNode = adds || goesBack is not null;
            var isDrill = arguments.GetValue(drill) && !adds;
            if (isDrill && database.IsTyped(arguments))
                throw new UserError("A drill keeps everything in files. Leave out --database.", UserError.Usage);
            if (!isAtNode && (arguments.GetResult("--key-file") ?? arguments.GetResult("--keys-database")) is not null)
                throw new UserError(
                    "--key-file and --keys-database are only for --add and --organization.", UserError.Usage);
            var isLive = arguments.GetValue(live);
            if (isLive && !adds)
                throw new UserError("--live is only for --add.", UserError.Usage);
            var folder = Path.GetFullPath(arguments.GetValue(data)!);
            var into = new NodePlace(folder, isDrill ? null : database.Read(arguments));
            if (isAtNode)
                into = into with { KeysDatabase = keysDatabase.Read(arguments), KeyFile = keyFile.Read(arguments) };
            var print = new Output(output, errors, arguments.GetValue(json));
            var progress = new Progress(print.Progress, stop);
            var newerDamage = arguments.GetValue(damage) ? NewerDamage.Take : NewerDamage.Refuse;
            var (backup, opened) = goesBack is not null && file.KeptIn(arguments, into) is { } kept
                ? kept
                : await file.OpenAsync(
                    arguments, arguments.GetValue(keys), needsKeys: true, newerDamage, progress, stop);
            if (isDrill)
                opened!.MarkAsDrill();
            if (arguments.GetValue(newKeys))
                CopyKeys.Renew(opened!);
            var acceptsDamage = arguments.GetValue(damage);
            var features = Composition.Features;
            if (adds && arguments.GetValue(drill))
            {
                TellOfTrial(Rehearse(), into, progress.Warnings, print);
                return 0;
            }
            if (goesBack is not null)
            {
                var request = new GoingBackRequest(features, into, new(goesBack), progress, acceptsDamage);
                TellOfGoingBack(request.Hand(backup, opened!), into, progress.Warnings, print);
                return 0;
            }
            if (isLive)
            {
                var tried = Rehearse();
                HandedCopy.Give(into, backup, tried, opened!, acceptsDamage);
                TellOfHandover(tried, into, progress.Warnings, print);
            }
            else
            {
                var note = adds
                    ? OrganizationRestore.Add(features, backup, opened!, into, progress, acceptsDamage)
                    : NodeRestore.Run(features, backup, opened!, into, progress, acceptsDamage);
                Tell(note, into, progress.Warnings, print);
            }
            if (backup.Origin is { Listed: [var newest, ..] } origin && newest != origin.Backup)
                print.Say($"The place also has files of the newer {newest.Archive}. See growr backup list.");
            return 0;

            BackupNote Rehearse() =>
                OrganizationRestore.Rehearse(features, backup, opened!, into, progress, acceptsDamage, isLive);
        });
        return command;
    }

    private static void TellOfTrial(BackupNote note, NodePlace at, IReadOnlyList<string> warnings, Output print)
    {
        if (print.IsJson) print.Json(new { data = at.Folder, at = note.At, events = note.Events, warnings });
        print.Say($"Nothing clashes, so {at.Folder} could take {BackupCommand.Content(note, "the node")}. This was a "
            + "trial, and nothing was loaded.");
    }

    private static void TellOfHandover(BackupNote note, NodePlace at, IReadOnlyList<string> warnings, Output print)
    {
        if (print.IsJson) print.Json(new { data = at.Folder, at = note.At, events = note.Events, warnings });
        print.Say($"Within a minute, the node begins to take in {BackupCommand.Content(note, "the node")}. Its page "
            + "Organizations shows how far it has come.");
        TellOfArrival(print);
    }

    private static void TellOfGoingBack(BackupNote note, NodePlace at, IReadOnlyList<string> warnings, Output print)
    {
        if (print.IsJson) print.Json(new { data = at.Folder, at = note.At, events = note.Events, warnings });
        print.Say($"Within a minute, the node asks the admins of {Printable.Text(note.OrganizationName!)} to go back "
            + $"to {BackupNote.Text(note.At)}. It goes back when they approve, after seven days, or at once if damage "
            + "has stopped it. Its page under Organizations shows each step, and lets you cancel.");
    }

    private static void TellOfArrival(Output print)
    {
        print.Say("Its admins find a checklist on Today. Payouts wait until they have replaced their providers' "
            + "secrets and reconciled a statement.");
        print.Say("Ask the former host whether investors have erased their accounts since then, and erase those "
            + "here too.");
    }

    private static void Tell(BackupNote note, NodePlace into, IReadOnlyList<string> warnings, Output print)
    {
        var folder = into.Folder;
        if (print.IsJson) print.Json(new { data = folder, at = note.At, events = note.Events, warnings });
        var database = into.Database is not null ? $" --database ... (or {DatabaseOption.Variable})" : "";
        print.Say($"{folder} {(note.Organization is null ? "is" : "has")} {BackupCommand.Content(note, "the node")}. "
            + "Later changes are not in it.");
        if (DrillMark.IsIn(folder))
        {
            print.Say("It is a drill, which sends nothing, so the real node can keep running. Start it on a free port, "
                + $"and delete it afterwards: growr run --data {folder} --http 127.0.0.1:8081");
            return;
        }
        if (note.Organization is not null)
        {
            TellOfArrival(print);
            print.Say("Start the node with its usual options. It then writes new books for the organization: "
                + $"growr run --data {folder}{database}");
            return;
        }
        print.Say("Each organization's admins find a checklist on Today: months, erasures, blocked people, API keys "
            + "and lost work.");
        print.Say("Make sure that the old node never runs again. Then start this one with the same options: "
            + $"growr run --data {folder}{database}");
        print.Say(NodeFolder.IsOfCluster(folder)
            ? "Start this member first, then the others. The key for --key-file is "
                + $"{NodeFolder.KeyFileOf(folder, named: null)}."
            : "At its first start it writes its books again from the events, and checks that they are the same as "
                + "before.");
    }
}
