using Akka.Actor;
using Growr.Actors.Common;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Elsewhere;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Record;
using Growr.Actors.Identity.Sessions;
using Growr.Actors.Identity.Trust;
using Growr.Node.Custody;
using Growr.Node.Hosting;
using Growr.Node.Outbound;

namespace Growr.Node.Running;

/// <summary>The entities of credentials, credit records and sessions, and the gateways to them.</summary>
internal sealed class IdentityEntities : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Entity<Issuer, IIssuerCommand, IIssuerEvent>(EntityKinds.Issuers).Messages(IssuerWire.Types)
        .Entity<TrustList, ITrustCommand, ITrustEvent>(EntityKinds.Trust).Messages(TrustWire.Types)
        .Made(on => new IssuerIdentities(
            on.Keys, on.Settings.PublicUrl, tenant => on.FindOrganization(tenant)?.MovedAt is not null)
        {
            HasMoved = tenant => on.MoveOf(tenant) is not null,
            FirstKeyOf = tenant => on.PersonKeys.Ring.FirstIssuerKeyOf(tenant),
        })
        .Made(on => new NodeIssuers(on, on.Folder.Journal))
        .Made(on => new IssuersWeb(new OutsideWeb(on.Settings)))
        .Made(on => new NodeVerifiers(
            on.Identities, new ForeignIssuers(on.Get<IssuersWeb>().Web, on.Settings.Clock), on.IsSandbox,
            asker => new(on, asker)))
        .Made(on => new StatusListKeeper(
            on.Router, on.Issuers.StatusPlaces, on.StatusBook, on.Settings.Clock, GrowrNode.Deadline)
        {
            IsWithheld = tenant => on.WhyStopped(tenant) is not null || on.MoveOf(tenant) is not null,
        })
        .Made(on => new IssuingGateway(
            on.Router, on.Verifiers, new TenantKeys(on.Keys), on.StatusLists, GrowrNode.Deadline))
        .Entity<PresentationSession, IPresentationCommand, IPresentationEvent>(EntityKinds.Sessions)
        .Messages(PresentationWire.Types)
        .Made(on => new PresentationGateway(on.Router, on.Settings.Clock, on.Verifiers, GrowrNode.Deadline))
        .Entity<CreditRecord, ICreditRecordCommand, ICreditRecordEvent>(EntityKinds.Records)
        .Entity<HolderClaim, IHolderCommand, IHolderEvent>(EntityKinds.Holders).Messages(CreditRecordWire.Types)
        .Made(on => new WalletGateway(
            on.Router, on.UnlockedKeys, on.Settings.Clock, GrowrNode.Deadline, on.Get<FormerNameSource>().Invoke))
        .Made<FormerNameSource>(on => record => FormerNames.Of(on.Keys, new(record.Key)))
        .Made(on => new HolderGateway(on.Router, new TenantKeys(on.Keys), GrowrNode.Deadline))
        .Made(on => new WalletMoves(on.Wallets, on.Holders, on.UnlockedKeys))
        .Actor(EntityKinds.Logins, SessionOf, when: on => on.Settings.Http is not null || on.Settings.HasSessions)
        .Messages(IdentitySessionWire.Types)
        .Made(on => new SessionGateway(on.Router, GrowrNode.Deadline));

    private static Props SessionOf(GrowrNode node, EntityId id)
    {
        var (clock, keys, stored) = (node.Settings.Clock, node.UnlockedKeys, node.Sessions.Stored);
        return new ActorMaker<IdentitySessionActor>(() => new(clock, keys, stored)).Props;
    }

    /// <summary>Keys of issuers have connections of their own, so that what people ask there does not hold them up.
    /// </summary>
    private sealed record IssuersWeb(OutsideWeb Web) : IDisposable
    {
        public void Dispose() => Web.Dispose();
    }
}
