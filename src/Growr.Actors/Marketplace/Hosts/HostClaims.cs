using System.Collections.Immutable;
using Growr.Actors.Marketplace.Witnessing;

namespace Growr.Actors.Marketplace.Hosts;

/// <summary>What a node hears about where a lender is, and what follows from it.</summary>
/// <param name="Others">The listings of watched nodes other than the present host.</param>
/// <param name="Signed">The newest cosignature of each other node that is trusted.</param>
/// <param name="Now">The time.</param>
public sealed record HostClaims(IReadOnlyList<HostClaim> Others, IReadOnlyList<Cosignature> Signed, DateTimeOffset Now)
{
    /// <summary>Whether the present host lists the lender.</summary>
    public bool IsListed { get; init; } = true;

    /// <summary>True for an investor, partner or mirror, which has too much at stake to follow witnesses.</summary>
    public bool DealsWithLender { get; init; }

    /// <summary>True once the trusted mirrors have been asked about the lender.</summary>
    public bool HasAsked { get; init; }

    /// <summary>How many blocks this node holds of the lender's books, by their keys.</summary>
    public ImmutableDictionary<string, long> Held { get; init; } = ImmutableDictionary<string, long>.Empty;

    /// <summary>The cosignatures that have a say.</summary>
    public IEnumerable<Cosignature> Voices(LenderHosts hosts) =>
        Signed.Where(one => !hosts.IsHost(one.Witness) && Now - one.IssuedAt <= VoiceFor);

    /// <summary>What the node does without its operator.</summary>
    public LenderHosts Review(LenderHosts hosts)
    {
        hosts = Disputed(hosts);
        if (Successor(hosts) is { } successor)
            return Disputed(hosts.ChangeTo(successor.Manifest, Held, Now).Bar([hosts.Present]));
        // That host is not barred, so readers come back when the witnesses undo a wrong acceptance.
        if (Witnessed(hosts) is { } witnessed)
            return Disputed(hosts.ChangeTo(witnessed.Manifest, Held, Now));
        return HasAsked && !hosts.IsDisputed ? hosts.Checked() : hosts;
    }

    /// <summary>The operator's choice, which bars all its rivals.</summary>
    /// <returns>Null if that node does not list the lender.</returns>
    public LenderHosts? Accept(LenderHosts hosts, string node)
    {
        var chosen = node == hosts.Present ? (IsListed ? hosts.Checked() : null)
            : ClaimOf(node) is { } other ? Disputed(hosts).ChangeTo(other.Manifest, Held, Now)
            : null;
        var rivals = Others.Select(claim => claim.Node).Concat(Named(hosts)).Append(hosts.Present);
        return chosen is null ? null : Disputed(chosen.Bar(rivals));
    }

    private HostClaim? ClaimOf(string node) => Others.FirstOrDefault(claim => claim.Node == node);

    private LenderHosts Disputed(LenderHosts hosts) => hosts with { IsDisputed = Strangers(hosts).Any() };

    private IEnumerable<string> Named(LenderHosts hosts) => Voices(hosts).Select(one => one.Node).OfType<string>();

    private IEnumerable<string> Strangers(LenderHosts hosts) =>
        Named(hosts).Where(node => !hosts.IsHost(node) && !hosts.Barred.Contains(node));

    // A node that is only introduced may be an accomplice of the host that is left.
    private HostClaim? Successor(LenderHosts hosts) =>
        !IsListed
        && Others.Where(claim => claim is { IsTrusted: true, SeemsFormer: false } && !hosts.IsHost(claim.Node))
            .ToList() is [var only]
        && !hosts.Barred.Contains(only.Node) && Strangers(hosts).All(node => node == only.Node)
            ? only
            : null;

    private HostClaim? Witnessed(LenderHosts hosts)
    {
        // A host can hand a newcomer cosignatures that their witnesses have long replaced.
        if (DealsWithLender || (hosts.IsUnchecked && !HasAsked)) return null;
        var since = hosts.ChangedAt?.ToUnixTimeSeconds() ?? 0;
        // A witness that has confirmed the present host keeps its say, or two witnesses could take turns.
        var named = Voices(hosts).Where(one => one.Iat >= since || one.Node == hosts.Present).Select(one => one.Node);
        return named.Distinct().ToList() is [{ } node] && node != hosts.Present && !hosts.Barred.Contains(node)
            ? ClaimOf(node)
            : null;
    }

    private static readonly TimeSpan VoiceFor = TimeSpan.FromDays(30);
}

/// <summary>A node lists a lender that is followed at another.</summary>
/// <param name="Manifest">The lender's manifest there.</param>
/// <param name="IsTrusted">Whether our operator has chosen to trust that node.</param>
/// <param name="SeemsFormer">Whether it writes books that the present host calls closed.</param>
public sealed record HostClaim(OrganizationManifest Manifest, bool IsTrusted, bool SeemsFormer = false)
{
    public string Node => Manifest.Node;
}
