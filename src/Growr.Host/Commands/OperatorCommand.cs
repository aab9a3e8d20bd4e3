using System.CommandLine;
using Growr.Actors.Feeds;
using Growr.Features.Accounts;
using Growr.Host.Cli;
using Growr.Host.Run;
using Growr.Node.Running;

namespace Growr.Host.Commands;

/// <summary><c>growr operator</c>: for who has the data folder of a node, running or not.</summary>
internal static class OperatorCommand
{
    public static Command Build(TextWriter output, TextWriter errors)
    {
        var data = DataOption.Of("Folder with the node's journal, books and keys.");
        var json = new Option<bool>("--json") { Description = "Print one JSON object, for programs." };
        var recover = new Command("recover",
            "Print a one-time code that registers a new operator or restores one who is locked out. It is valid for "
            + "an hour, and the node can be running.") { data, json };
        var keyFile = new KeyFileOption();
        keyFile.AddTo(recover);
        recover.SetAction(arguments => Recover(
            Path.GetFullPath(arguments.GetValue(data)!), keyFile.Read(arguments),
            new Output(output, errors, arguments.GetValue(json))));
        return new Command("operator", "Restore access for the operators of this node.") { recover };
    }

    private static int Recover(string folder, string? keyFile, Output print)
    {
        if (!File.Exists(Path.Combine(folder, KeyStore.FileName)) && !NodeFolder.IsOfCluster(folder))
            throw new UserError($"{folder} is not the data folder of a node. Name the folder with "
                + "--data, such as --data growr-data.");
        using var keys = KeyStore.OpenFile(NodeFolder.KeyFileOf(folder, keyFile));
        var code = new RecoveryCode(folder, TimeProvider.System).Make(keys);
        if (print.IsJson) print.Json(new { setupCode = code });
        print.Say($"Setup code, valid once and for an hour: {code}");
        print.Say("Open /setup on the running node, and enter it with your e-mail address and a new password. Then set "
            + "up your authenticator again.");
        return 0;
    }
}
