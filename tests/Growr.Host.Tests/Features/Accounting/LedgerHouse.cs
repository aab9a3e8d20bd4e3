using System.Net;
using Growr.Actors.Accounting;
using Growr.Actors.Tenancy;
using Growr.Features.Accounting;
using Growr.Features.Core;
using Growr.Features.Exports;
using Growr.Features.Reports;
using Growr.Host.Demo;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Web.Http;

namespace Growr.Host.Tests.Features.Accounting;

/// <summary>One node on which each test, in turn, takes a new lender over the end of a month.</summary>
[CollectionDefinition(nameof(LedgerHouse))]
public sealed class LedgerHouseUsers : ICollectionFixture<LedgerHouse>;

/// <inheritdoc cref="LedgerHouseUsers"/>
public sealed class LedgerHouse : IAsyncLifetime
{
    public const int PreparedFromLoans = 5;

    private readonly TestFolder _folder = new();
    private readonly DemoClock _clock = new(new DateTimeOffset(2026, 1, 2, 9, 0, 0, TimeSpan.Zero));
    private GrowrNode _node = null!;
    private ApiServer _api = null!;
    private int _founded;

    internal Lender Lender { get; private set; } = null!;

    internal ApiServer Api => _api;

    /// <summary>The last day of the lender's first month, or of the month whose end it has passed last.</summary>
    public DateOnly MonthEnd { get; private set; }

    public DateOnly Today => _clock.Today;

    public async ValueTask InitializeAsync()
    {
        var address = new IPEndPoint(IPAddress.Loopback, 0);
        var settings = new NodeSettings { DataFolder = _folder.Path, Http = address, Clock = _clock };
        _node = await OwnNode.StartAsync(settings.With(new ReportSettings(PreparedFromLoans)));
        _api = await ApiServer.StartAsync(_node, address);
    }

    /// <summary>A lender that begins three days before the end of a month.</summary>
    internal async Task<Lender> FoundAsync()
    {
        _clock.GoTo((MonthEnd = BookingCalendar.EndOfMonth(Today)).AddDays(-3));
        return Lender = await Lender.FoundAsync(_api.Gate, number: ++_founded);
    }

    /// <summary>Goes to the second day of the next month.</summary>
    public async Task PassMonthEndAsync()
    {
        _clock.GoTo((MonthEnd = BookingCalendar.EndOfMonth(Today)).AddDays(2));
        await new EndOfDay(_node, Lender.Tenant).CloseAsync(MonthEnd.AddDays(1));
    }

    public async Task PassDayAsync()
    {
        _clock.GoTo(Today.AddDays(1));
        await new EndOfDay(_node, Lender.Tenant).CloseAsync(Today.AddDays(-1));
    }

    public async Task CloseMonthAsync() => await Lender.DoAsync(
        new ConfirmMonthClosing((await Lender.DoAsync(new ProposeMonthClosing(MonthEnd))).Id), Lender.SecondAdmin);

    /// <summary>What an account holds at the end of a day, without the capital that the lender began with.</summary>
    public async Task<decimal> BalanceAsync(LedgerAccount account, DateOnly day) => (await Lender.JournalAsync())
        .Where(posting => posting.On <= day && posting.Reference != "Dairy goats").SelectMany(posting => posting.Lines)
        .Where(line => line.Account == account).Sum(line => line.Amount.MinorUnits / 100m);

    /// <summary>The first column of an export.</summary>
    internal async Task<List<object?>> ExportAsync(string name, DateOnly from, DateOnly until, LedgerView view)
    {
        var call = _api.Gate.Admit(Lender.Admin, Access.To(Act.ReadLoans));
        return await (await ExportTables.ReadAsync(call, name, from, until, default, view)).Rows
            .Select(row => row[0]).ToListAsync();
    }

    public static async Task RefusesAsync(string code, Task asked) =>
        Assert.Equal(code, (await Assert.ThrowsAsync<RefusedError>(() => asked)).Refusal.Code);

    public async ValueTask DisposeAsync()
    {
        await _api.DisposeAsync();
        await _node.DisposeAsync();
        _folder.Dispose();
    }
}
