using System.Collections.Concurrent;
using Akka.Actor;
using Growr.Actors.Accounting;
using Growr.Features.Accounting;

namespace Growr.Features.Reports;

/// <summary>Which organizations have their open months counted in advance.</summary>
/// <param name="PreparedFromLoans">With fewer loans, a full count takes less than a second.</param>
internal sealed record ReportSettings(int PreparedFromLoans = 1_000);

/// <summary>
/// Counts a large organization's present month, and the month that is to be closed next, before a person asks: after a
/// start, when the date moves, and every ten minutes. A small organization costs it one query a day.
/// </summary>
/// <remarks>LIMIT: with more large organizations than half of <see cref="KeptCounts.CountsMax"/> on one member, their
/// counts push each other out.</remarks>
internal sealed class OpenMonthJob(
    GrowrNode node, PeriodCounts counts, KeptCounts kept, Months months, ReportSettings settings)
    : Job<TenantId>("open-months")
{
    private readonly ConcurrentDictionary<TenantId, bool> _begun = [];

    public override IReadOnlyCollection<string> Kinds { get; } = [EntityKinds.Days];

    public override int KeysAtOnceMax => 1;

    public override TimeSpan AfterFault => FindEvery;

    /// <summary>The organizations that have had no run here yet, and those that have left.</summary>
    public override Task<IEnumerable<TenantId>> FindAsync()
    {
        var served = node.Books.Keys.Where(node.Serves).ToList();
        return Found([.. served.Except(_begun.Keys), .. _begun.Keys.Concat(kept.Tenants).Except(served)]);
    }

    public override async Task<Next> RunAsync(TenantId key, CancellationToken stop)
    {
        _begun[key] = true;
        try
        {
            if (node.FindOrganization(key) is not { } organization || !await IsLargeAsync(key))
                return Next.Done;
            foreach (var month in await OpenMonthsAsync(key))
                await counts.FinishAsync(organization, month, BookingCalendar.EndOfMonth(month)).WaitAsync(stop);
            return Next.After(Every);
        }
        // Days or books are still catching up, which their own jobs report.
        catch (AskTimeoutException)
        {
            return Next.After(AfterFault);
        }
    }

    protected override IEnumerable<TenantId> WokenBy(TenantId tenant, IEnumerable<TenantId> waiting) => [tenant];

    protected override void Forget(TenantId key)
    {
        _begun.TryRemove(key, out _);
        kept.Forget(key);
    }

    private async Task<bool> IsLargeAsync(TenantId tenant) =>
        new LoanFilter().SumsIn(await node.ListsAsync(tenant)).Sum(sum => sum.Count) >= settings.PreparedFromLoans;

    private async Task<DateOnly[]> OpenMonthsAsync(TenantId tenant)
    {
        var today = await node.TodayAsync(tenant);
        var present = today.AddDays(1 - today.Day);
        var next = (await months.AllAsync(tenant)).LastOrDefault()?.Month.AddMonths(1) ?? present.AddMonths(-1);
        return next < present ? [present, next] : [present];
    }

    private static readonly TimeSpan Every = TimeSpan.FromMinutes(10);
}
