using Growr.Features.Core.Store;
using Growr.Node.Hosting;

namespace Growr.Features.Network.Witnessing;

/// <summary>Mirrors and witnesses, the conflicts that they bring to light, and status lists by way of peers.</summary>
internal sealed class WitnessingFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<Heads>().Service<Cosignatures>().Service<Conflicts>().Service<OwnConflicts>().Service<Witnesses>()
        .Service<Mirror>().Service<MirrorSpace>().Service<Cosigning>().Service<HandedManifests>()
        .Service<OwnStatusLists>().Service<WitnessedLists>().Service<StatusPeers>()
        .VisitStep<MirrorVisit>()
        .Job<Keeping>().Job<WitnessAsking>().Job<HeadChecks>().Job<ConflictReports>()
        .Job<WitnessingUpkeep>().Hosted<WitnessingUpkeep>()
        .Travels(Fate.Stays, "network_cosignatures")
        .Table<MirroredBookRow>("network_mirrored_books", TableOwner.Nobody, books =>
        {
            books.HasKey(row => new { row.Organization, row.Key });
            books.Property(row => row.SignedHash).IsConcurrencyToken();
        })
        .Table<CosignatureRow>("network_cosignatures", TableOwner.Organization, cosignatures =>
        {
            cosignatures.HasKey(row => new { row.Organization, row.Witness, row.Month });
            cosignatures.Property(row => row.Text).IsConcurrencyToken();
        })
        .Table<ConflictRow>("network_conflicts", TableOwner.Nobody,
            conflicts => conflicts.HasKey(row => new { row.Organization, row.Book }))
        .Table<OwnConflictRow>(OwnConflictRow.Table, TableOwner.Nobody, books => books.HasKey(row => row.Book))
        .Table<ConflictReportRow>("network_conflict_reports", TableOwner.Nobody,
            reports => reports.HasKey(row => new { row.Node, row.Organization, row.Book }))
        .Table<WitnessedListRow>("network_status_lists", TableOwner.Nobody, lists =>
        {
            lists.HasKey(row => new { row.Issuer, row.Organization });
            lists.Property(row => row.IssuedAt).IsConcurrencyToken();
        });
}
