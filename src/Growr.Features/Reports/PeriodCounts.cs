using Growr.Actors.Accounting;
using Growr.Features.Accounting;
using Microsoft.Extensions.Hosting;

namespace Growr.Features.Reports;

/// <summary>Gives the figures of periods: of a closed month as they are stored, of others by counting.</summary>
internal sealed class PeriodCounts(GrowrNode node, Ledger ledger, Months months) : IHostedService, IDisposable
{
    private readonly LongWork<PeriodCount> _counts = new(node.Settings.Clock, TimeSpan.FromSeconds(15));

    /// <summary>A period that is not over ends today.</summary>
    public async Task<PeriodReport> ReportAsync(Call call, DateOnly from, DateOnly until) =>
        until == BookingCalendar.EndOfMonth(from) && await months.ReportAsync(call.OwnTenant, from) is { } stored
            ? Months.Read<PeriodReport>(stored)
            : (await CountAsync(call, from, until)).Report;

    /// <exception cref="RefusedError">TIMEOUT while the count goes on; RATE_LIMITED.</exception>
    public async Task<PeriodCount> CountAsync(Call call, DateOnly from, DateOnly until, bool isToClose = false)
    {
        var (organization, today) = (call.Organization, await call.TodayAsync());
        var last = until < today ? until : today;
        // A page and a proposal do not share a count: the proposal must have all that was entered before it.
        var name = Months.Write<object?[]>(
        [
            call.User, isToClose, from, last, today, await months.TableAsync(organization.Id),
            (await months.AllAsync(organization.Id)).LastOrDefault()?.Id,
        ]);
        return await _counts.AwaitAsync(organization.Id, name, async stop =>
        {
            var reading = await ledger.OpenAsync(organization);
            return await Task.Factory.StartNew(() => PeriodCount.Of(reading, organization, from, last, stop),
                stop, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        });
    }

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => _counts.StopAsync();

    public void Dispose() => _counts.Dispose();
}
