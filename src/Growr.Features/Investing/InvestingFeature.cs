using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Node.Hosting;

namespace Growr.Features.Investing;

/// <summary>Investors, from their request to the signed contract.</summary>
internal sealed class InvestingFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<IntentDesk>().Service<GuestAccounts>().Service<Invitees>().Exported<IntentsFile>()
        .Service<IErasureGuard, InvestmentGuard>()
        .DeletedWithAccount((db, user) => db.Set<InviteeRow>().Where(row => row.UserId == user))
        .OnLeaving(MovingInvestors.TakeAlong).OnArrival(MovingInvestors.RequireOwnIds)
        .Carried(CarriedInvesting.Carry)
        .Travels(Fate.GoesBack, "invitees", "guests").Travels(Fate.Stays, "public_contacts")
        .Events(Fate.GoesBack, EntityKinds.Intents)
        .Table<InviteeRow>("invitees", TableOwner.Organization,
            table => table.HasKey(row => new { row.UserId, row.TenantId }))
        .Table<PublicContactRow>("public_contacts", TableOwner.Organization, table => table.HasKey(row => row.TenantId))
        .Table<GuestRow>("guests", TableOwner.Organization, table => table.HasKey(row => row.Id));
}
