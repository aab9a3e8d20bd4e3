using System.CommandLine;
using Growr.Features.Nostr;
using Growr.Node.Running;

namespace Growr.Host.Run;

/// <summary>Where projects are published on Nostr, as arguments.</summary>
internal sealed class NostrOptions
{
    private readonly Option<string[]> _relays = new("--nostr-relay")
    {
        Description = "A Nostr relay that gets the profiles and posts of public projects; can be repeated.",
        HelpName = "URL",
    };

    public void AddTo(Command command) => command.Options.Add(_relays);

    /// <exception cref="UserError">They cannot be used. An address is never repeated, as it may have a secret.
    /// </exception>
    public NostrSettings Read(ParseResult arguments, string publicUrl)
    {
        var settings = new NostrSettings([.. (arguments.GetValue(_relays) ?? []).Select(Relay).Distinct()]);
        return settings.IsOn && publicUrl == NodeSettings.PublicUrlDefault
            ? throw new UserError("--nostr-relay needs --public-url, because profiles link to it.", UserError.Usage)
            : settings;
    }

    private static Uri Relay(string text) => Uri.TryCreate(text, UriKind.Absolute, out var relay)
        && relay is { UserInfo: "", Query: "", Fragment: "" }
        && relay is { Scheme: "wss" } or { Scheme: "ws", IsLoopback: true }
        ? relay
        : throw new UserError("--nostr-relay needs an address such as wss://relay.example. It is published, so it "
            + "cannot have a password or a query.", UserError.Usage);
}
