using System.Collections.Immutable;

namespace Growr.Actors.Marketplace.Ledgers;

/// <summary>A time during which an investor was warned.</summary>
/// <param name="Warning">The warning.</param>
/// <param name="RaisedAt">When the investor's node noticed it.</param>
/// <param name="EndedAt">When the node noted its end, which is at least a day later; null until then.</param>
public sealed record WarningPeriod(LedgerWarning Warning, DateTimeOffset RaisedAt, DateTimeOffset? EndedAt)
{
    /// <summary>The limit is for each kind, so that many small warnings cannot push out a breach.</summary>
    public const int OfOneKindMax = 20;

    /// <summary>The newest periods of each code and of each state of a breach, oldest first.</summary>
    public static ImmutableArray<WarningPeriod> Of(IEnumerable<IWarningEvent> events)
    {
        var periods = new List<WarningPeriod>();
        var open = new Dictionary<LedgerWarning, int>();
        foreach (var @event in events)
        {
            if (@event is WarningRaised raised && open.TryAdd(raised.Warning, periods.Count))
                periods.Add(new(raised.Warning, raised.Meta.At, null));
            else if (@event is WarningEnded ended && open.Remove(ended.Warning, out var place))
                periods[place] = periods[place] with { EndedAt = ended.Meta.At };
        }
        return
        [
            .. periods.GroupBy(period => KindOf(period.Warning)).SelectMany(same => same.TakeLast(OfOneKindMax))
                .OrderBy(period => period.RaisedAt),
        ];
    }

    private static LedgerWarning KindOf(LedgerWarning warning) =>
        warning.Code == LedgerWarnings.Breach ? warning : new(warning.Code);
}
