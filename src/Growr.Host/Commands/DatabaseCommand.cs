using System.CommandLine;
using Growr.Actors.Feeds;
using Growr.Host.Cli;
using Growr.Node.Databases;
using Growr.Node.Running;

namespace Growr.Host.Commands;

/// <summary><c>growr database</c>: for the operator of a node whose PostgreSQL has gone back.</summary>
internal static class DatabaseCommand
{
    public static Command Build(TextWriter output, TextWriter errors)
    {
        var data = DataOption.Of("Data folder of a stopped node or member.");
        var accept = new Command(
            "accept-loss", "Let the next start use a PostgreSQL that is older than the one that was used last.")
        {
            data,
        };
        accept.SetAction(arguments =>
            Accept(Path.GetFullPath(arguments.GetValue(data)!), new Output(output, errors, json: false)));
        return new Command("database", "Go on after PostgreSQL has lost data.") { accept };
    }

    private static int Accept(string folder, Output print)
    {
        if (!File.Exists(Path.Combine(folder, NodeFolder.DatabaseMark)))
            throw new UserError($"{folder} is not the data folder of a node that uses PostgreSQL. Name the folder "
                + "with --data.");
        // The books' lock shows a running node, which would go on with what it has in memory.
        using var books = RocksCoreStorage.Open(Path.Combine(folder, NodeFolder.CoresName));
        File.Delete(Path.Combine(folder, ServerMark.OfData));
        File.Delete(Path.Combine(folder, ServerMark.OfKeys));
        FolderFlush.Flush(folder);
        print.Say("The next start takes the database as it is. Changes that it lacks are given up.");
        print.Say("That start still compares the database with the books. If they have entries that it lacks, a single "
            + "process refuses to start, and you must restore the newest backup.");
        return 0;
    }
}
