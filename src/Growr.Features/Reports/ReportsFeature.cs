using Growr.Node.Hosting;

namespace Growr.Features.Reports;

/// <summary>Figures about loans, of today and of any day before.</summary>
internal sealed class ReportsFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<KeptCounts>().Service<PeriodCounts>().Hosted<PeriodCounts>()
        .Settings(new ReportSettings()).Job<OpenMonthJob>();
}
