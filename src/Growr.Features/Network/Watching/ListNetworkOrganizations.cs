using System.Collections.Immutable;
using Growr.Actors.Marketplace.Watching;
using Growr.Actors.Tenancy;

namespace Growr.Features.Network.Watching;

/// <summary>
/// The lenders of this node and of the nodes that it watches. One appears when its books were read, and is left out
/// while they are malformed.
/// </summary>
/// <param name="Did">Only the organization with this DID.</param>
[Named("networkOrganizations"), Anyone, Costly]
internal sealed record ListNetworkOrganizations(string? Did = null) : ListQuery<Page<NetworkOrganization>>
{
    /// <summary>For pages; programs keep the order by DID.</summary>
    internal bool IsBestFirst { get; init; }

    protected override async Task<Page<NetworkOrganization>> RunAsync(Call call)
    {
        var shown = (await call.Get<Lenders>().AllAsync(Did)).FindAll(one => one.IsShown);
        var keyOf = await LenderOrder.KeysAsync(call, shown, IsBestFirst);
        return this.PageOf(shown, "lenders/", keyOf, one => NetworkOrganization.Of(one, call.Now));
    }
}

/// <summary>A lender of the network.</summary>
/// <param name="Did">DID of the organization.</param>
/// <param name="Name">The name that it has chosen. Show it with `domain`, or with the end of `nodeDid`.</param>
/// <param name="Country">Country in which it lends: two letters of ISO 3166-1, such as KE.</param>
/// <param name="NodeDid">DID of its node.</param>
/// <param name="Domain">The checked domain of its node; null without one.</param>
/// <param name="Books">Its public books.</param>
/// <param name="Warnings">What an investor should know.</param>
/// <param name="SeenAt">When our rows of it were last known to be the newest; null if that is not known.</param>
internal sealed record NetworkOrganization(
    string Did, string Name, string Country, string NodeDid, string? Domain, ImmutableArray<NetworkBook> Books,
    ImmutableArray<LenderWarning> Warnings, DateTimeOffset? SeenAt)
{
    /// <summary>Why it has last begun new books, in its own words; null if it gives no reason.</summary>
    public string? RestartReason { get; init; }

    /// <summary>What the lender publishes about itself, which nobody has checked; null for nothing.</summary>
    public PublicProfile? PublicProfile { get; init; }

    /// <summary>When this node last followed it to another host; null if it never has.</summary>
    public DateTimeOffset? HostChangedAt { get; init; }

    internal bool IsOwn { get; init; }

    /// <summary>When this was asked.</summary>
    internal DateTimeOffset At { get; init; }

    public static NetworkOrganization Of(NetworkLender lender, DateTimeOffset now)
    {
        var said = lender.Facts.Manifest;
        return new(
            said.Did, said.Name, said.Country, said.Node, lender.Domain,
            [.. said.Books.Select(book => new NetworkBook(book.Name, book.Key.ToId(), book.ClosedAt))],
            lender.Facts.Warnings(now), lender.SeenAt)
        {
            RestartReason = said.RestartReason,
            PublicProfile = said.Profile,
            HostChangedAt = lender.Facts.Hosts?.ChangedAt,
            IsOwn = lender.IsOwn,
            At = now,
        };
    }
}

/// <summary>A public book of a lender of the network.</summary>
/// <param name="Name">Its name, such as loans.</param>
/// <param name="Key">Its public key, in z-base-32.</param>
/// <param name="ClosedAt">Its length if a new book has replaced it; otherwise null.</param>
internal sealed record NetworkBook(string Name, string Key, long? ClosedAt);
