using System.CommandLine;
using System.Net;
using Growr.Actors.Common;
using Growr.Actors.Marketplace;
using Growr.Host.Cli;
using Growr.Node.Running;

namespace Growr.Host.Run;

/// <summary>Whether and how a node takes part in a network of nodes.</summary>
internal sealed class NetworkOptions
{
    private readonly Option<string?> _network = Of<string?>(
        "--network", "NAME", "Take part in the network of nodes with this name, of up to 32 lower-case letters, "
        + "digits and hyphens. None is built in.");
    private readonly Option<string[]> _join = Of<string[]>(
        "--join", "HOST:PORT", "A node through which to join the network. Can be repeated.");
    private readonly Option<string?> _address = Of<string?>(
        "--network-address", "HOST:PORT", "Where other nodes reach --listen. By default that address, unless it is "
        + "0.0.0.0.");
    private readonly Option<string?> _name = Of<string?>("--node-name", "TEXT", "The name that other nodes show.");
    private readonly Option<bool> _unlisted = Of<bool>("--unlisted", null, "Keep this node out of all directories.");
    private readonly Option<string[]> _trust = Of<string[]>(
        "--trust", "DID", "Trust a node, and watch it and the nodes that it trusts. Can be repeated.");
    private readonly Option<string?> _watch = Of<string?>(
        "--watch", "WHOM", "Whose projects to show: trusted (the default), named (also nodes with a checked domain) "
        + "or all.");
    private readonly Option<bool> _mirror = Of<bool>(
        "--mirror", null, "Keep, serve and countersign the books of watched nodes.");
    private readonly Option<ulong?> _gigabytes = Of<ulong?>(
        "--mirror-gigabytes", "N", "With --mirror: the space for those books. By default 10.");
    private readonly Option<ulong?> _followed = Of<ulong?>(
        "--follow-megabytes", "N", "With --network: the space for the loans of each project that investors of this "
        + "node have funded elsewhere, up to 100,000. A block counts as at least 256 bytes. By default 512.");
    private readonly Option<string[]> _witness = Of<string[]>(
        "--witness", "DID", $"A mirror that is asked to keep our books. Up to {NodeManifest.WitnessesMax}.");
    private readonly Option<ulong?> _every = Of<ulong?>(
        "--visit-every", "SECONDS", "The interval between gossip rounds. By default 300.");

    private Option[] Details =>
        [_join, _address, _name, _unlisted, _trust, _watch, _mirror, _gigabytes, _followed, _witness, _every];

    public void AddTo(Command command)
    {
        _gigabytes.CustomParser = _followed.CustomParser = _every.CustomParser = Arguments.Count;
        foreach (var option in Details.Prepend(_network)) command.Options.Add(option);
    }

    /// <summary>Adds the network to the settings, if one is named.</summary>
    /// <exception cref="UserError">An option is not understood, or does not fit the others.</exception>
    public NodeSettings Apply(ParseResult arguments, NodeSettings settings)
    {
        if (arguments.GetValue(_network) is not { } name)
            return Details.FirstOrDefault(option => IsGiven(arguments, option)) is { } given
                ? throw Wrong($"{given.Name} works only with --network. Add --network NAME, or leave it out.")
                : settings;

        var network = Read(arguments, new NetworkSettings(name));
        if (!NetworkSettings.IsName(name))
            throw Wrong($"\"{name}\" is not the name of a network. Use 1 to 32 small letters, digits and hyphens.");
        if (network.NodeName.Length is 0 or > NodeManifest.NameCharsMax)
            throw Wrong($"--node-name must have 1 to {NodeManifest.NameCharsMax} characters.");
        if (network.Witnesses.Count > NodeManifest.WitnessesMax)
            throw Wrong($"A node can have at most {NodeManifest.WitnessesMax} witnesses.");
        if (!network.IsMirror && IsGiven(arguments, _gigabytes))
            throw Wrong("--mirror-gigabytes works only with --mirror. Add --mirror, or leave it out.");
        if (network.IsMirror && settings.Member is not null)
            throw Wrong("A member of a cluster cannot be a mirror, because its disk may be discarded. Run the mirror "
                + "as a process of its own.");
        return settings.With(network) with { HasSessions = true };
    }

    /// <exception cref="UserError">The text is not a DID that can sign a manifest.</exception>
    public static string Did(string text) => SignedForm.IsDid(text.Trim()) ? text.Trim() : throw Wrong(
        $"\"{text}\" is not the DID of a node. It begins with did:key:z6Mk; growr network id prints it.");

    private NetworkSettings Read(ParseResult arguments, NetworkSettings usual) => usual with
    {
        Join = [.. arguments.GetValue(_join)!.Select(Address).Distinct()],
        Address = arguments.GetValue(_address) is { } address ? Address(address) : null,
        NodeName = TypedText.OneLine(arguments.GetValue(_name) ?? usual.NodeName),
        IsUnlisted = arguments.GetValue(_unlisted),
        Trusted = [.. arguments.GetValue(_trust)!.Select(Did).Distinct()],
        Watch = arguments.GetValue(_watch) switch
        {
            null or "trusted" => WatchedNodes.Trusted,
            "named" => WatchedNodes.Named,
            "all" => WatchedNodes.All,
            var other => throw Wrong($"--watch is \"{other}\". Write trusted, named or all."),
        },
        IsMirror = arguments.GetValue(_mirror),
        MirrorBytesMax = Number(arguments, _gigabytes, 1_000_000) << 30 ?? usual.MirrorBytesMax,
        Followed = new(Number(arguments, _followed, 100_000) << 20 ?? usual.Followed.BytesMax),
        Witnesses = [.. arguments.GetValue(_witness)!.Select(Did).Distinct()],
        VisitEvery = Number(arguments, _every, TimeSpan.SecondsPerDay) is { } seconds
            ? TimeSpan.FromSeconds(seconds)
            : usual.VisitEvery,
    };

    private static bool IsGiven(ParseResult arguments, Option option) =>
        option is Option<bool> on ? arguments.GetValue(on) : arguments.GetResult(option) is { Implicit: false };

    private static long? Number(ParseResult arguments, Option<ulong?> option, long max) =>
        arguments.GetValue(option) is var number && (number == 0 || number > (ulong)max)
            ? throw Wrong($"{option.Name} is {number}. Write a number from 1 to {max}.")
            : (long?)number;

    private static DnsEndPoint Address(string text) =>
        HostAddress.TryParse(text.Trim(), out var address) && address.Host is not ("0.0.0.0" or "::")
            ? address
            : throw Wrong($"\"{text}\" is not the address of a node. Write HOST:PORT, such as example.org:49737.");

    private static Option<T> Of<T>(string name, string? value, string description) =>
        new(name) { HelpName = value, Description = description };

    private static UserError Wrong(string message) => new(message, UserError.Usage);
}
