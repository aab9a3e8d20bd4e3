using System.CommandLine;
using Growr.Features.Rails.Watching;
using Growr.Node.Running;

namespace Growr.Host.Run;

/// <summary>Where proofs on a chain can be looked up, as arguments.</summary>
internal static class ExplorerOption
{
    private const string Name = "--explorer";

    public static void AddTo(Command command) => command.Options.Add(new Option<string[]>(Name)
    {
        Description = "Block explorer of BITCOIN or ROOTSTOCK, with {tx} for a transaction's ID; can be repeated.",
        HelpName = "NETWORK=URL",
    });

    public static Explorers Read(ParseResult arguments) => Parse(arguments.GetValue<string[]>(Name) ?? []);

    /// <exception cref="UserError">One cannot be used.</exception>
    public static Explorers Parse(params string[] texts)
    {
        var links = new Dictionary<string, string>();
        foreach (var text in texts)
            if (text.Split('=', 2) is not [var network, var link] || !IsLink(link)
                || network.ToUpperInvariant() is not ("BITCOIN" or "ROOTSTOCK")
                || !links.TryAdd(network.ToUpperInvariant(), link))
                throw new UserError(
                    "--explorer needs BITCOIN or ROOTSTOCK, each once, and a link with {tx}, such as "
                    + "BITCOIN=https://explorer.example/tx/{tx}.", UserError.Usage);
        return new(links);
    }

    private static bool IsLink(string link) => link.Contains(Explorers.Hole, StringComparison.Ordinal)
        && Uri.TryCreate(link, UriKind.Absolute, out var url) && url is { Scheme: "https" or "http", UserInfo: "" };
}
