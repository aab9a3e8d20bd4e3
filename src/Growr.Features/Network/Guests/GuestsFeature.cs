using Growr.Features.Core.Store;
using Growr.Node.Hosting;

namespace Growr.Features.Network.Guests;

/// <summary>The lender's side of investments from other nodes: the method <c>invest</c>, and their books.</summary>
internal sealed class GuestsFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Messages(GuestWire.Types).Service<GuestRelay>().Hosted<GuestRelay>()
        .Service<GuestDesk>().Service<GuestSteps>().Service<GuestLimits>().Service<GuestStatements>()
        .Service<InvestorsBooks>().Service<BookGrants>().Service<LongAnswers>()
        .Travels(Fate.GoesBack, "guest_requests")
        .StaysBehind(Fate.Stays, "investors_books")
        .Table<GuestRequestRow>("guest_requests", TableOwner.Organization,
            table => table.HasKey(row => new { row.TenantId, row.Place, row.CommandId }))
        .Table<InvestorsBookRow>("investors_books", TableOwner.Organization,
            table => table.HasKey(row => new { row.TenantId, row.Name }))
        .AfterRestore("investors_books", (tables, _) => InvestorsBooks.CloseAll(tables));
}
