using System.Net;

namespace Growr.Actors.Common;

/// <summary>What a process must know to be one member of a cluster.</summary>
public sealed record MemberSettings
{
    /// <summary>The same after each restart, and different from all others'.</summary>
    public required string Name { get; init; }

    /// <summary>Where the other members reach it.</summary>
    public required DnsEndPoint Address { get; init; }

    /// <summary>Where it takes requests that other members pass on; port 0 takes any free one.</summary>
    public DnsEndPoint Door { get; init; } = new("127.0.0.1", 0);

    /// <summary>The file with the secret that all members share: from it come the keys of all books.</summary>
    public required string KeyFile { get; init; }

    /// <summary>The release of the program.</summary>
    public Version Release { get; init; } = Releases.Present;

    /// <summary>What it does; see <see cref="MemberRoles"/>.</summary>
    public IReadOnlyList<string> Roles { get; init; } = MemberRoles.All;

    /// <summary>Options that all members should have alike.</summary>
    public IReadOnlyList<(string Option, string Value)> Common { get; init; } = [];

    /// <summary>Members to look for besides those that the database knows.</summary>
    public IReadOnlyList<DnsEndPoint> Seeds { get; init; } = [];

    /// <summary>A name whose addresses are those of members.</summary>
    public string? SeedDns { get; init; }
}
