using Growr.Actors.Marketplace.Remote;
using Growr.Features.Core.Store;
using Growr.Features.Funding;
using Growr.Features.Integrations;
using Growr.Features.Ledgers;
using Growr.Features.Tenancy;
using Growr.Node.Hosting;

namespace Growr.Features.Network.Remote;

/// <summary>The investments of this node's investors in projects of other nodes.</summary>
internal sealed class RemoteFeature : IFeature
{
    // A fund's papers are found through its intents, so their table comes first and is emptied first.
    public void AddTo(NodeBuilder node) => node
        .Entity<RemoteIntent, IRemoteIntentCommand, IRemoteIntentEvent>(RemoteIntent.Kind)
        .Messages(RemoteIntentWire.Types).Events(Fate.Stays, RemoteIntent.Kind)
        .Service<Holders>().Service<RemoteIntents>().Service<RemotePapers>().Service<RemoteViews>()
        .Service<SentDetails>()
        .Service<MetLenders>().Service<LenderCalls>().Service<StatementIntake>().Service<ContractIntake>()
        .Service<PostedRates>()
        .Service<IHoldingsElsewhere, RemoteHoldings>()
        .Service<RemoteLines>().Service<LineDelivery>().Service<ILedgersElsewhere, RemoteLedgers>()
        .VisitStep<LenderVisit>().VisitStep<RestoreSearch>()
        .Job<RemoteJob>()
        .Service<FundProposals>().Exported<FundInvestments>()
        .Service<IFundInvestments, FundInvestments>().Service<IDeletionGuard, FundInvestments>()
        .StaysBehind(Fate.Stays, "remote_papers", "remote_lenders", "remote_intents", "remote_hand_overs")
        .Table<RemotePaperRow>("remote_papers", FundInvestments.OfIntents,
            table => table.HasKey(row => new { row.IntentId, row.IsContract, row.Hash }))
        .Table<MetLenderRow>("remote_lenders", FundInvestments.OfHolders,
            table => table.HasKey(row => new { row.OrganizationDid, row.HolderId }))
        .Table<RemoteIntentRow>("remote_intents", FundInvestments.OfHolders,
            table => table.HasIndex(row => row.HolderId))
        .Table<HandOverRow>("remote_hand_overs", TableOwner.Organization, table => table.HasKey(row => row.HolderId))
        .Table<SearchRow>("remote_searches", TableOwner.Nobody, table => table.HasKey(row => row.OrganizationDid))
        .AfterRestore("remote_searches", (tables, _) => RestoreSearch.Begin(tables));
}
