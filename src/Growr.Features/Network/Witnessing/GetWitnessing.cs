using Growr.Actors.Tenancy;

namespace Growr.Features.Network.Witnessing;

/// <summary>This node as a mirror, the witnesses of its books, and the conflicts that it knows of.</summary>
[Named("witnessing"), Needs(Act.ManageNode)]
internal sealed record GetWitnessing : Query<WitnessingStatus>
{
    protected override Task<WitnessingStatus> RunAsync(Call call) => call.Get<Witnesses>().StatusAsync();
}

/// <summary>The state of mirroring and witnessing. Outside a network it is empty.</summary>
/// <param name="Mirror">The use of this mirror's space; null if the node is not a mirror.</param>
/// <param name="Witnesses">The mirrors that are asked to keep this node's books.</param>
/// <param name="Conflicts">The newest 100 conflicts of organizations on nodes that are not blocked.</param>
internal sealed record WitnessingStatus(
    MirrorUse? Mirror, IReadOnlyList<OwnWitness> Witnesses, IReadOnlyList<KnownConflict> Conflicts);

/// <summary>What a mirror holds.</summary>
/// <param name="UsedBytes">The size of the books, with 100 bytes for the hashes of each block.</param>
/// <param name="BytesMax">The size at which copying stops.</param>
/// <param name="Organizations">How many organizations have books here.</param>
/// <param name="StoppedOrganizations">How many have a book that is not copied for lack of room.</param>
internal sealed record MirrorUse(long UsedBytes, long BytesMax, int Organizations, int StoppedOrganizations)
{
    /// <summary>The size of the books of the largest organization.</summary>
    internal long LargestBytes { get; init; }

    /// <summary>Of the space, or of one organization's share if that is fuller.</summary>
    internal Fullness Fullness => Fullness.Highest(new(UsedBytes, BytesMax), new(LargestBytes, ShareBytes));

    internal long ShareBytes => Actors.Marketplace.Witnessing.MirrorRules.ShareOf(BytesMax);
}

/// <summary>A mirror that is asked to keep this node's books.</summary>
/// <param name="Did">The DID of its node.</param>
/// <param name="Name">The name that it gives itself; null while it has not been found.</param>
/// <param name="Domain">Its checked domain, if it has one.</param>
/// <param name="SignedAt">When it last signed for the organization that has waited longest; null if one has no
/// cosignature yet.</param>
/// <param name="IsOverdue">True if an organization with public books has no cosignature of the last two days.</param>
/// <param name="Refusal">The error code with which it refused the last request, if it did.</param>
internal sealed record OwnWitness(
    string Did, string? Name, string? Domain, DateTimeOffset? SignedAt, bool IsOverdue, string? Refusal);

/// <summary>A book of which an organization has signed two histories.</summary>
/// <param name="OrganizationDid">The DID of the organization.</param>
/// <param name="Organization">The name that it gives itself.</param>
/// <param name="NodeDid">The DID of its node.</param>
/// <param name="Domain">The checked domain of its node, if it has one.</param>
/// <param name="Book">The key of the book.</param>
/// <param name="FoundAt">When this node learned of it.</param>
internal sealed record KnownConflict(
    string OrganizationDid, string Organization, string NodeDid, string? Domain, string Book, DateTimeOffset FoundAt)
{
    /// <summary>Whether the organization is marked with CONFLICT now, for this book or another.</summary>
    public bool IsInConflict { get; init; }

    /// <summary>True while the organization still writes this book, so that `acceptNewBooks` is refused.</summary>
    public bool IsOpen { get; init; }

    /// <summary>True if the organization has moved, and a former host could sign this book.</summary>
    public bool IsRetired { get; init; }

    /// <summary>True if this proof counts for nothing, because a former host may have made it.</summary>
    public bool IsSetAside { get; init; }

    /// <summary>Why it has last begun new books, in its own words; null if it gives no reason.</summary>
    public string? RestartReason { get; init; }

    /// <summary>When the books that replace this one were accepted; null before that.</summary>
    public DateTimeOffset? AcceptedAt { get; init; }

    /// <summary>The reason that was given for accepting them; null also if this proof came later.</summary>
    public string? AcceptedReason { get; init; }
}
