using Growr.Features.Core.Store;
using Growr.Features.Impact;
using Growr.Features.Newcomers;
using Growr.Node.Hosting;

namespace Growr.Features.Network.Watching;

/// <summary>The projects and figures of watched nodes: copied in visits, stored in tables, listed and rated.</summary>
internal sealed class WatchingFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<CopySpace>().Service<WatchedRows>().Service<WatchedProjects>()
        .Service<INetworkFigures, Lenders>().Service<ICopiedProofs, CopiedProofs>()
        .Service<INetworkMarket, NetworkMarket>()
        .Service<RowIntake>().VisitStep<WatchStep>().Job<BlockedRows>()
        .Table<ReadingRow>("watched_readings", TableOwner.Nobody, table => table.HasKey(row => row.Did))
        .Table<CopiedRow>("watched_rows", TableOwner.Nobody, table => table.HasKey(row => row.Did))
        .Table<ProofRow>("watched_proofs", TableOwner.Nobody, table =>
            table.HasKey(row => new { row.Did, row.Prefix, row.After }));
}
