using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using Growr.Actors.Rails;

namespace Growr.Features.Rails.Spending;

/// <summary>What payouts from wallets need people for, in the organizations that live here.</summary>
internal sealed class SpendingMetrics : IDisposable
{
    private readonly ConcurrentDictionary<SpendingRail, (int Troubled, int Waiting, int Unknown)> _counts = [];
    private readonly GrowrNode _node;

    public SpendingMetrics(GrowrNode node)
    {
        _node = node;
        Meter.CreateObservableGauge("growr.spending.troubled", () => _counts.Values.Sum(one => one.Troubled), null,
            "Payouts from wallets with a doubt, or failed and not yet seen.");
        Meter.CreateObservableGauge("growr.spending.waiting", () => _counts.Values.Sum(one => one.Waiting), null,
            "Payouts from wallets that are open for a day.");
        Meter.CreateObservableGauge("growr.spending.unknown", () => _counts.Values.Sum(one => one.Unknown), null,
            "Payments out of wallets that nothing explains.");
    }

    public Meter Meter { get; } = new("Growr.Spending");

    public void Note(SpendingRail rail, List<WalletPayoutView> listed, int unknown) => _counts[rail] = (
        listed.Count(one => one.Doubt is not null || one.IsUnnoticed),
        listed.Count(one => one.IsOpen() && one.OrderedBy.At.AddDays(1) <= _node.Now), unknown);

    public void Dispose() => Meter.Dispose();
}
