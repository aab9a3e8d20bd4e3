using Growr.Node.Hosting;

namespace Growr.Features.Rates;

/// <summary>Exchange rates of bitcoin and dollar tokens.</summary>
internal sealed class RatesFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node.Service<ExchangeRates>();
}
