using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using Growr.Actors.Rails;

namespace Growr.Features.Rails.Spending;

/// <summary>What payouts from wallets need people for, in the organizations that live here.</summary>
internal sealed class SpendingMetrics
{
    private readonly ConcurrentDictionary<SpendingRail, (int Troubled, int Waiting, int Unknown)> _counts = [];
    private readonly GrowrNode _node;

    public SpendingMetrics(GrowrNode node, IMeterFactory meters)
    {
        var meter = meters.Create("Growr.Spending");
        _node = node;
        meter.CreateObservableGauge("growr.spending.troubled", () => _counts.Values.Sum(one => one.Troubled), null,
            "Payouts from wallets that need review, or have failed unseen.");
        meter.CreateObservableGauge("growr.spending.waiting", () => _counts.Values.Sum(one => one.Waiting), null,
            "Payouts from wallets that are open for a day.");
        meter.CreateObservableGauge("growr.spending.unknown", () => _counts.Values.Sum(one => one.Unknown), null,
            "Payments out of wallets that nothing explains.");
    }

    public void Note(SpendingRail rail, List<WalletPayoutView> listed, int unknown) => _counts[rail] = (
        listed.Count(one => one.Doubt is not null || one.IsUnnoticed),
        listed.Count(one => one.IsOpen() && one.OrderedBy.At.AddDays(1) <= _node.Now), unknown);
}
