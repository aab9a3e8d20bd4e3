using Growr.Node.Hosting;

namespace Growr.Features.Payments;

/// <summary>Payouts, repayments and cash.</summary>
internal sealed class PaymentsFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node.Service<CashCodes>().Service<PayoutObstacles>().Service<Reversals>();
}
