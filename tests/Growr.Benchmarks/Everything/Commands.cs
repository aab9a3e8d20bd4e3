using System.CommandLine;
using Growr.Host.Cli;
using Growr.Host.Tests.Support;

namespace Growr.Benchmarks.Everything;

/// <summary>Runs the lines of commands.txt once, and each other command of the program without arguments.</summary>
internal static class Commands
{
    public static IEnumerable<string> Subjects => Below("growr", CommandLine.Root(TextWriter.Null, TextWriter.Null));

    public static async Task TimeAsync(TimedLender lender, string folder)
    {
        var lines = Script.Lines("commands.txt");
        foreach (var line in lines.Concat(Subjects.Except(lines.Select(SubjectOf).OfType<string>())))
            if (line == "stop") await lender.Node.StopAsync(lender.Bench.Stop);
            else if (SubjectOf(line) is { } subject && lender.Timings.Wants(line))
                await lender.Timings.TimeAsync(subject, line, () => RunAsync(lender, folder, line));
    }

    private static async Task<Outcome> RunAsync(TimedLender lender, string folder, string line)
    {
        var values = new
        {
            program = lender.Bench.Ours,
            data = lender.Node.Folder,
            peer = lender.Node.PeerAddress,
            ussd = new Uri(lender.Node.Endpoint, $"/ussd/africastalking/{Handset.Secret}"),
        };
        lender.Know(values);
        var variables = from name in Variables select $"{name}='{lender.Values[name]}'";
        try
        {
            var script = $"cd \"$1\"; {string.Join("; ", variables)}\n{Functions}\n{line} >/dev/null </dev/null";
            return new(await Shell.RunAsync(script, [folder], lender.Bench.Stop));
        }
        catch (RunFailedException fault)
        {
            return new(fault.Message, "failed");
        }
    }

    private static string? SubjectOf(string line) =>
        Subjects.Where(one => $"{line} ".Contains($"{one} ", StringComparison.Ordinal)).MaxBy(one => one.Length);

    private static IEnumerable<string> Below(string path, Command command) => command.Subcommands.SelectMany(one =>
        Below($"{path} {one.Name}", one).Concat(one.Action is null ? [] : [$"{path} {one.Name}"]));

    private static readonly string[] Variables = ["program", "data", "peer", "ussd", "book", "borrowerPhone"];

    private const string Functions = """
        export GROWR_BACKUP_PASSPHRASE='nine goats under the tree'
        growr() { "$program" "$@"; }
        started() { exec 3< <(exec "$program" "${@:2}"); read -ru 3; kill -9 $!; }
        """;
}
