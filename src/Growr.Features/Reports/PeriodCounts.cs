using Growr.Actors.Accounting;
using Growr.Actors.Tenancy;
using Growr.Features.Accounting;
using Microsoft.Extensions.Hosting;

namespace Growr.Features.Reports;

/// <summary>
/// Gives the figures of periods: of a closed month as they are stored, of others from a running count that all users
/// share. An organization's counts run one after the other, so a caller builds on the one that is under way.
/// </summary>
internal sealed class PeriodCounts(GrowrNode node, Ledger ledger, Months months, KeptCounts kept)
    : IHostedService, IDisposable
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
        // A page and a proposal do not share a result: the proposal must have all that was entered before it.
        var name = Months.Write<object?[]>(
        [
            call.User, isToClose, from, last, today, await months.TableAsync(organization.Id),
            (await months.AllAsync(organization.Id)).LastOrDefault()?.Id,
        ]);
        return await _counts.AwaitAsync(
            organization.Id, name, stop => RunAsync(organization, from, last, isToClose, stop));
    }

    /// <summary>Waits for the count however long it takes.</summary>
    /// <exception cref="RefusedError">RATE_LIMITED.</exception>
    public async Task<PeriodCount> FinishAsync(Organization organization, DateOnly from, DateOnly until)
    {
        var today = await node.TodayAsync(organization.Id);
        return await _counts.FinishAsync(organization.Id,
            stop => RunAsync(organization, from, until < today ? until : today, isToClose: false, stop));
    }

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => _counts.StopAsync();

    public void Dispose() => _counts.Dispose();

    private async Task<PeriodCount> RunAsync(
        Organization organization, DateOnly from, DateOnly until, bool isToClose, CancellationToken stop)
    {
        var reading = await ledger.OpenAsync(organization);
        // Figures that are fixed for good rest on the journal alone.
        return await Task.Factory.StartNew(
            () => isToClose ? Next(new(from)) : kept.Use(organization.Id, from, until, Next),
            stop, TaskCreationOptions.LongRunning, TaskScheduler.Default);

        PeriodCount Next(RunningCount count) => count.Next(reading, organization, until, stop);
    }
}
