using Growr.Actors.Investing;
using Growr.Actors.Marketplace.Remote;
using Growr.Actors.Tenancy;

namespace Growr.Features.Network.Remote;

/// <summary>One investor's part in one project of another node, as it was when it was read.</summary>
internal sealed record RemoteDeal(RemoteIntentRow Row, KnownOrganization Lender, RemoteIntent State)
{
    public string Id => Row.Id;

    public EntityId Entity => EntityOf(Id);

    /// <summary>The ID of the holder, which is not that of the caller; see <see cref="Holders"/>.</summary>
    public ActorId Investor => new(Row.HolderId);

    public string OrganizationDid => Row.OrganizationDid;

    public string NodeDid => Lender.Node.Did;

    public ProjectKey ProjectKey => new(Row.ProjectKey);

    public IntentStatus? Status => State.Kept?.Intent.Status;

    /// <summary>The contract that waits for a signature, or else the one that counts.</summary>
    public string? ContractHash =>
        (State.Latest?.Intent.Status == IntentStatus.Confirmed ? State.Latest : State.Kept)?.Intent.ContractHash;

    /// <summary>What the copied loans are stored under: the lender's DID, or this ID once the capital has left.
    /// </summary>
    public string LoansAt => State.Kept is { IsFunded: true } ? OrganizationDid : Id;

    public static EntityId EntityOf(string id) => EntityId.Of(MembershipRules.Node, RemoteIntent.Kind, id);
}
