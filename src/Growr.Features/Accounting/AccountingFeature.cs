using Growr.Node.Hosting;

namespace Growr.Features.Accounting;

/// <summary>Loans, payments and capital in double entry.</summary>
internal sealed class AccountingFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node.Service<Ledger>().Service<UnmatchedPostings>();
}
