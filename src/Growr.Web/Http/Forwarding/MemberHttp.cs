using System.Net;
using Growr.Node.Clustering;

namespace Growr.Web.Http.Forwarding;

/// <summary>How a member of a cluster passes requests on, and takes those of others.</summary>
/// <param name="Homes">Where organizations live.</param>
/// <param name="At">Where other members reach this one; port 0 takes any free one.</param>
internal sealed record MemberHttp(ITenantHomes Homes, IPEndPoint At)
{
    /// <summary>Null for a node without a cluster.</summary>
    public static async Task<MemberHttp?> OfAsync(GrowrNode node) =>
        node.Settings.Member is { Door: var door }
            ? new MemberHttp(node.Homes!, new IPEndPoint((await Dns.GetHostAddressesAsync(door.Host))[0], door.Port)) { Tls = node.Settings.MemberTls }
            : null;

    /// <summary>How members know each other; null on loopback alone.</summary>
    public MemberTlsFiles? Tls { get; init; }

    /// <summary>
    /// How many requests can wait for one home to begin its answer, and how many for a home to be found. A quarter of
    /// the connections that a member takes: one slow home does not keep the clients of others out. Beyond it, only
    /// an organization that has less than an equal share gets in.
    /// </summary>
    public int WaitingMax { get; init; } = 500;

    /// <summary>
    /// How long a home that is away or moving is looked for: longer than it takes to replace a member that is frozen.
    /// </summary>
    public TimeSpan Patience { get; init; } = TimeSpan.FromSeconds(15);
}
