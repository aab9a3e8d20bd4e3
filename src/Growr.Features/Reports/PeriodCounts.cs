using Growr.Actors.Accounting;
using Growr.Actors.Tenancy;
using Growr.Features.Accounting;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Reports;

/// <summary>
/// Gives the figures of periods: of a closed month as they are stored, of others from a running count that all users
/// share. An organization's counts run one after the other, so a caller builds on the one that is under way. The
/// present month has a queue of its own, so that nobody who reads it waits for the replay of another period.
/// </summary>
internal sealed class PeriodCounts(
    GrowrNode node, Ledger ledger, Months months, KeptCounts kept, MonthCheckpoints checkpoints,
    ILogger<PeriodCounts> log) : IHostedService, IDisposable
{
    private readonly LongWork<PeriodCount> _present = new(node.Settings.Clock, Patience);

    /// <summary>The counts of all other periods, and of closings.</summary>
    public LongWork<PeriodCount> Others { get; } = new(node.Settings.Clock, Patience);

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
        return await (isToClose ? Others : QueueOf(from, last, today)).AwaitAsync(
            organization.Id, name, stop => RunAsync(organization, from, last, isToClose, stop));
    }

    /// <summary>Waits for the count however long it takes.</summary>
    /// <exception cref="RefusedError">RATE_LIMITED.</exception>
    public async Task<PeriodCount> FinishAsync(Organization organization, DateOnly from, DateOnly until)
    {
        var today = await node.TodayAsync(organization.Id);
        var last = until < today ? until : today;
        return await QueueOf(from, last, today).FinishAsync(
            organization.Id, stop => RunAsync(organization, from, last, isToClose: false, stop));
    }

    /// <summary>The trial balance. A month that was closed before release 2.0.0 has stored another chart.</summary>
    /// <exception cref="RefusedError">RATE_LIMITED.</exception>
    public async Task<List<AccountBalance>> BalancesAsync(Organization organization, DateOnly from, DateOnly until)
    {
        var isStored = until == BookingCalendar.EndOfMonth(from)
            && (await months.PeriodsAsync(organization.Id)).Any(one => one.Until == until && !one.HasEarlierJournal);
        if (!isStored || await months.ReportAsync(organization.Id, from) is not { } stored)
            return (await FinishAsync(organization, from, until)).Accounts;
        return
        [
            .. Months.Read<PeriodReport>(stored).Currencies.SelectMany(figures => figures.Accounts)
                .OrderBy(one => one.Account).ThenBy(one => one.Opening.Currency.Code, StringComparer.Ordinal),
        ];
    }

    /// <summary>Brings the period's running count up to a reading, on the caller's thread.</summary>
    public PeriodCount CountChanges(
        LedgerReading reading, Organization organization, DateOnly from, DateOnly until, CancellationToken stop)
    {
        return kept.Use(
            organization.Id, from, until, Next, () => RunningCount.Resume(checkpoints, organization.Id, from));

        PeriodCount Next(RunningCount count)
        {
            var result = count.Next(reading, organization, until, stop);
            count.KeepIn(checkpoints, reading.Loans);
            return result;
        }
    }

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) =>
        Task.WhenAll(_present.StopAsync(), Others.StopAsync());

    public void Dispose()
    {
        _present.Dispose();
        Others.Dispose();
    }

    private LongWork<PeriodCount> QueueOf(DateOnly from, DateOnly last, DateOnly today) =>
        last == today && from == today.AddDays(1 - today.Day) ? _present : Others;

    private async Task<PeriodCount> RunAsync(
        Organization organization, DateOnly from, DateOnly until, bool isToClose, CancellationToken stop)
    {
        var reading = await ledger.OpenAsync(organization);
        return await Task.Factory.StartNew(
            () => isToClose
                ? CountAll(reading, organization, from, until, stop)
                : CountChanges(reading, organization, from, until, stop),
            stop, TaskCreationOptions.LongRunning, TaskScheduler.Default);
    }

    /// <summary>Figures that are fixed for good rest on the journal alone. They also check the checkpoint.</summary>
    private PeriodCount CountAll(
        LedgerReading reading, Organization organization, DateOnly from, DateOnly until, CancellationToken stop)
    {
        var stored = RunningCount.Resume(checkpoints, organization.Id, from);
        var full = new RunningCount(from) { IsFull = true }.Next(reading, organization, until, stop);
        if (stored?.Next(reading, organization, until, stop) is { } resumed
            && Months.Write(resumed.Report) != Months.Write(full.Report))
        {
            log.LogError("The month's checkpoint of {Tenant} differs from its loans and is discarded", organization.Id);
            checkpoints.Discard(organization.Id);
            kept.Forget(organization.Id);
        }
        return full;
    }

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(15);
}
