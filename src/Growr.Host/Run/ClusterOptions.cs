using System.CommandLine;
using System.Net;
using Growr.Actors.Common;
using Growr.Node.Running;

namespace Growr.Host.Run;

/// <summary>What makes a node one member of a cluster, as arguments.</summary>
internal sealed class ClusterOptions
{
    private readonly Option<string?> _cluster = new("--cluster")
    {
        Description = "Makes this node one member of a cluster: the address where the other members reach it. Needs "
            + "--member, --key-file, --database and --http.",
        HelpName = "HOST:PORT",
    };
    private readonly Option<string?> _member = new("--member")
    {
        Description = "With --cluster: the unique, permanent name of this member.",
        HelpName = "NAME",
    };
    private readonly Option<string?> _keyFile = new("--key-file")
    {
        Description = "With --cluster: the file with the secret that all members share, such as primary.key of the "
            + "first node.",
        HelpName = "FILE",
    };
    private readonly Option<string?> _http = new("--cluster-http")
    {
        Description = "With --cluster: where other members forward requests to this one; by default a free port "
            + "beside that of --cluster.",
        HelpName = "HOST:PORT",
    };
    private readonly Option<string[]> _seeds = new("--seed")
    {
        Description = "With --cluster: a member to look for besides those that the database knows; can be repeated.",
        HelpName = "HOST:PORT",
    };
    private readonly Option<string?> _seedDns = new("--seed-dns")
    {
        Description = "With --cluster: a name whose addresses are those of members, such as a headless service.",
        HelpName = "NAME",
    };

    private readonly Option<string?> _roles = RolesOption.Make();

    public void AddTo(Command command)
    {
        foreach (var option in (Option[])[_cluster, _member, _keyFile, _http, _seeds, _seedDns, _roles])
            command.Options.Add(option);
    }

    /// <summary>Null for a node of one process.</summary>
    /// <exception cref="UserError">Something is missing, or makes no sense without a cluster.</exception>
    public MemberSettings? Read(ParseResult arguments, string? database, IPEndPoint? http)
    {
        if (arguments.GetValue(_cluster) is not { } cluster)
        {
            var needless = ((Option[])[_member, _keyFile, _http, _seeds, _seedDns, _roles]).FirstOrDefault(option =>
                arguments.GetResult(option) is { Implicit: false }
            );
            return needless is null
                ? null
                : throw new UserError(
                    $"{needless.Name} works only in a cluster. Add --cluster HOST:PORT, or leave out {needless.Name}.",
                    UserError.Usage
                );
        }
        var missing =
            arguments.GetValue(_member) is null ? "--member NAME"
            : arguments.GetValue(_keyFile) is null ? "--key-file FILE"
            : database is null ? "--database CONNECTION"
            : http is null ? "--http HOST:PORT"
            : null;
        if (missing is not null)
            throw new UserError($"A member of a cluster needs {missing}.", UserError.Usage);
        var name = arguments.GetValue(_member)!;
        if (!Ids.IsValid(name))
            throw new UserError(
                $"\"{name}\" cannot be the name of a member. Use letters, digits and hyphens, such as node-1.",
                UserError.Usage
            );
        var address = Place(cluster);
        return new MemberSettings
        {
            Name = name,
            Address = address,
            KeyFile = arguments.GetValue(_keyFile)!,
            Door = arguments.GetValue(_http) is { } door ? Place(door) : new DnsEndPoint(address.Host, 0),
            Seeds = [.. (arguments.GetValue(_seeds) ?? []).Select(Place)],
            SeedDns = arguments.GetValue(_seedDns),
            Roles = RolesOption.Parse(arguments.GetValue(_roles)),
        };
    }

    private static DnsEndPoint Place(string text)
    {
        var colon = text.LastIndexOf(':');
        var host = colon > 0 ? text[..colon].Trim('[', ']') : "";
        return Uri.CheckHostName(host) != UriHostNameType.Unknown
            && ushort.TryParse(text.AsSpan(colon + 1), out var port)
            && port > 0
            ? new DnsEndPoint(host, port)
            : throw new UserError(
                $"\"{text}\" is not the address of a member. Write HOST:PORT, such as 10.0.0.11:4053.",
                UserError.Usage
            );
    }
}
