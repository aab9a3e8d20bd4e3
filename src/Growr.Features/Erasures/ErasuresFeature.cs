using Growr.Features.Accounts;
using Growr.Node.Hosting;

namespace Growr.Features.Erasures;

/// <summary>Erasing and removing people, and the daily cleanup.</summary>
internal sealed class ErasuresFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<IErasureGuard, DebtGuard>().Add(ErasureProposal.Kind)
        .Service<Retention>(on => [() => on.Gossip?.IsOldest != false]).Scheduled<Retention>();
}
