using System.CommandLine;
using Growr.Actors.Feeds;
using Growr.Actors.Identity.Jose;
using Growr.Host.Cli;
using Growr.Host.Run;
using Growr.Node.Running;

namespace Growr.Host.Commands;

/// <summary><c>growr network</c>.</summary>
internal static class NetworkCommand
{
    public static Command Build(TextWriter output, TextWriter errors) =>
        new("network", "Work with the network of nodes.")
        {
            Id(output, errors), ReputationCommand.Build(output, errors),
        };

    private static Command Id(TextWriter output, TextWriter errors)
    {
        var data = DataOption.Of("Folder with the node's journal, books and keys. A new folder gets its key now.");
        var json = new Option<bool>("--json") { Description = "Print one JSON object, for programs." };
        var keyFile = new KeyFileOption();
        var command = new Command("id", "Print the DID by which other nodes trust this one.") { data, json };
        keyFile.AddTo(command);
        command.SetAction(arguments =>
        {
            var print = new Output(output, errors, arguments.GetValue(json));
            var (folder, file) = (Path.GetFullPath(arguments.GetValue(data)!), keyFile.Read(arguments));
            var did = DidOf(folder, file);
            if (IsNew(folder, file))
                print.Warn($"No node has run in {folder} yet, so this is the DID of the one that will start there. "
                    + "For an existing node, name its folder with --data or GROWR_DATA.");
            if (print.IsJson) print.Json(new { nodeDid = did });
            print.Say(did);
        });
        return command;
    }

    /// <summary>A folder that has books never gets a new key, which could not write them.</summary>
    public static string DidOf(string folder, string? keyFile = null)
    {
        var isNew = IsNew(folder, keyFile);
        using var keys = KeyStore.OpenFile(NodeFolder.KeyFileOf(Path.GetFullPath(folder), keyFile), mayCreate: isNew);
        return IssuerIdentities.KeyOfNode(keys).Did();
    }

    private static bool IsNew(string folder, string? keyFile) =>
        keyFile is null && !Directory.Exists(Path.Combine(folder, NodeFolder.CoresName));
}
