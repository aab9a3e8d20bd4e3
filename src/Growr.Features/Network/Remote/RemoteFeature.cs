using Growr.Actors.Marketplace.Remote;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Funding;
using Growr.Features.Ledgers;
using Growr.Node.Hosting;

namespace Growr.Features.Network.Remote;

/// <summary>The investments of this node's investors in projects of other nodes.</summary>
internal sealed class RemoteFeature : IFeature
{
    // Investors belong to no organization, so none of these rows goes when one is deleted.
    public void AddTo(NodeBuilder node) => node
        .Entity<RemoteIntent, IRemoteIntentCommand, IRemoteIntentEvent>(RemoteIntent.Kind)
        .Messages(RemoteIntentWire.Types)
        .Service<Holders>().Service<RemoteIntents>().Service<RemotePapers>().Service<RemoteViews>()
        .Service<MetLenders>().Service<LenderCalls>().Service<StatementIntake>().Service<ContractIntake>()
        .Service<IHoldingsElsewhere, RemoteHoldings>()
        .Service<RemoteLines>().Service<LineDelivery>().Service<ILedgersElsewhere, RemoteLedgers>()
        .VisitStep<LenderVisit>().VisitStep<RestoreSearch>()
        .Job<RemoteJob>()
        .Table<MetLenderRow>("remote_lenders", AccountsFeature.OfPeople,
            table => table.HasKey(row => new { row.OrganizationDid, row.HolderId }))
        .Table<RemoteIntentRow>("remote_intents", AccountsFeature.OfPeople,
            table => table.HasIndex(row => row.HolderId))
        .Table<RemotePaperRow>("remote_papers", TableOwner.Nobody,
            table => table.HasKey(row => new { row.IntentId, row.IsContract, row.Hash }))
        .Table<HandOverRow>("remote_hand_overs", TableOwner.Organization, table => table.HasKey(row => row.HolderId))
        .Table<SearchRow>("remote_searches", TableOwner.Nobody, table => table.HasKey(row => row.OrganizationDid))
        .AfterRestore("remote_searches", (tables, _) => RestoreSearch.Begin(tables));
}
