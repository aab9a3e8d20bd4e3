using Growr.Actors.Marketplace;
using Growr.Features.Core.Store;
using Growr.Node.Hosting;

namespace Growr.Features.Network.Following;

/// <summary>The loans that this node's investors have funded on other nodes, from the investors' books.</summary>
internal sealed class FollowingFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<FollowedBooks>().Service<LoanIntake>().VisitStep<LoanFollowing>().Job<LiveLoans>()
        .Service<LoanComparison>().Made(running => running.Settings.Find<NetworkSettings>()?.Followed ?? new())
        .Table<FollowedBookRow>("followed_books", TableOwner.Nobody, table =>
        {
            table.HasKey(row => new { row.OrganizationDid, row.ProjectKey, row.Number });
            // A regular visit and that for an open page can store at the same time.
            table.Property(row => row.LengthBlocks).IsConcurrencyToken();
        })
        .Table<FollowedLoanRow>("followed_loans", TableOwner.Nobody, table =>
        {
            table.HasKey(row => new { row.Place, row.LoanRef });
            table.HasIndex(row => new { row.Place, row.Position });
        });
}
