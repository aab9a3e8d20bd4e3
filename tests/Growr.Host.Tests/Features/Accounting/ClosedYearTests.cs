using System.Net;
using System.Text;
using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounting;
using Growr.Features.Core;
using Growr.Features.Exports;
using Growr.Features.Reports;
using Growr.Host.Demo;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Web.Http;
using Npgsql;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Accounting;

/// <summary>A year of random loans, closed month by month.</summary>
public sealed class ClosedYearTests(PostgresServer server) : IAsyncDisposable
{
    private readonly TestFolder _folder = new();
    private readonly DemoClock _clock = new(new DateTimeOffset(2026, 1, 2, 9, 0, 0, TimeSpan.Zero));
    private readonly SortedDictionary<DateOnly, string> _closed = [];
    private GrowrNode _node = null!;
    private ApiServer _api = null!;
    private Lender _lender = null!;

    [Fact, Slow]
    public async Task Each_closed_month_stays_the_same_to_the_byte_and_the_balance_sheet_agrees_with_the_loans()
    {
        var done = await PlayAsync(null, months: 12);
        Assert.All(["back-dated payments", "overpayments", "recoveries", "reversals", "waivers", "write-offs"],
            kind => Assert.Contains(kind, done.Keys));
    }

    [Fact, Slow, Requires(Need.PostgreSql)]
    public async Task The_same_holds_on_PostgreSQL() =>
        await PlayAsync(await server.NewDatabaseAsync(), Depth.Pick(2, 2, 12));

    private async Task<IDictionary<string, int>> PlayAsync(string? database, int months)
    {
        await StartAsync(database);
        _lender = await FoundAsync(_api.Gate);
        var random = new Random((int)Depth.SeedOfThisTest);
        var office = new RandomOffice(_lender, random);
        foreach (var month in Enumerable.Range(1, months).Select(number => new DateOnly(2026, number, 1)))
        {
            await GoToAsync(month.AddDays(random.Next(8, 25)));
            for (var count = month.Month == 1 ? 5 : Depth.Pick(1, 1, 10); count > 0; count--)
                await office.LendAsync(_clock.Today);
            await office.WorkAsync(_clock.Today);
            await GoToAsync(BookingCalendar.EndOfMonth(month));
            await AgreesAsync(office, month);
            await GoToAsync(_clock.Today.AddDays(random.Next(1, 8)));
            await office.WorkAsync(_clock.Today);
            await CloseAsync(month);
            await office.DisturbAsync(BookingCalendar.EndOfMonth(month));
            Assert.Equal(_closed[month], await FilesAsync(month));
        }
        await RestartWithoutCheckpointsAsync(database);
        foreach (var (month, files) in _closed)
            Assert.Equal(files, await FilesAsync(month));
        Say($"{months} closed months, {_closed.Values.Sum(files => files.Length)} bytes unchanged after "
            + string.Join(", ", office.Done.Select(one => $"{one.Value} {one.Key}")));
        return office.Done;
    }

    /// <summary>The accounts of today against the loans themselves, and the sums of the lists.</summary>
    private async Task AgreesAsync(RandomOffice office, DateOnly month)
    {
        var (figures, today) = (await FiguresAsync(month), (await _lender.AskAsync(new GetLendingFigures()))[0]);
        var loans = await Task.WhenAll(office.Loans.Select(_lender.LoanAsync));
        Assert.Equal((today.OutstandingPrincipal, today.AtRisk30, today.AtRisk90),
            (Of(figures, LedgerAccount.Loans), figures.AtRisk30, figures.AtRisk90));
        Assert.Equal(loans.Count(loan => loan.Status is LoanStatus.Disbursed or LoanStatus.Defaulted),
            figures.Classes.Sum(some => some.Loans));
        Assert.Equal(Sum(loans, loan => loan.CreditBalance), -Of(figures, LedgerAccount.Credit));
        Assert.Equal(Sum(loans, loan => loan.WrittenOffPrincipal ?? Kes("0")), Of(figures, LedgerAccount.Losses));
        Assert.Equal(Sum(loans, loan => loan.RecoveredAfterWriteOff), -Of(figures, LedgerAccount.Recoveries));
        Assert.Equal(Kes($"{500 * _closed.Count}"), Of(figures, LedgerAccount.Cash));
        Assert.Equal(await _lender.AskAsync(new ListCollectionsByMonth(month.AddMonths(-11), month)),
            figures.Collections);
    }

    private async Task CloseAsync(DateOnly month)
    {
        _closed[month] = await FilesAsync(month);
        var proposal = await _lender.DoAsync(new ProposeMonthClosing(month));
        await _lender.DoAsync(new ConfirmMonthClosing(proposal.Id), _lender.SecondAdmin);
        var (figures, before) = (await FiguresAsync(month), await FiguresAsync(month.AddMonths(-1)));
        Assert.Equal(before.Accounts.Where(one => !one.Closing.IsZero).Select(one => (one.Account, one.Closing)),
            figures.Accounts.Where(one => !one.Opening.IsZero).Select(one => (one.Account, one.Opening)));
        Assert.Equal(Kes("0"), Sum(figures.Accounts, one => one.Closing));
        var (owed, interest, provision) = (Sum(figures.Classes, some => some.Principal),
            Sum(figures.Classes, some => some.Interest), Sum(figures.Classes, some => some.Provision));
        Assert.Equal((owed, interest, -provision), (Of(figures, LedgerAccount.Loans),
            Of(figures, LedgerAccount.Accrued), Of(figures, LedgerAccount.Allowance)));
        Say($"{month:yyyy-MM} {figures.Classes.Sum(some => some.Loans),3} loans owe {owed}, balance sheet "
            + $"{Of(figures, LedgerAccount.Loans)}, unpaid interest {interest}, provisions {provision}");
    }

    /// <summary>The stored figures, those of half the month, and all exports, which are counted again.</summary>
    private async Task<string> FilesAsync(DateOnly month)
    {
        var (call, last) =
            (_api.Gate.Admit(_lender.Admin, Access.To(Act.ReadLoans)), BookingCalendar.EndOfMonth(month));
        using var files = new MemoryStream();
        foreach (var name in ExportTables.Names)
            await CsvExport.WriteAsync(await ExportTables.ReadAsync(call, name, month, last, default), files, default);
        return Months.Write(await _lender.AskAsync(new GetPeriodReport(month, last)))
            + Months.Write(await _lender.AskAsync(new GetPeriodReport(month, month.AddDays(15))))
            + Encoding.UTF8.GetString(files.ToArray());
    }

    private async Task<PeriodFigures> FiguresAsync(DateOnly month) =>
        (await _lender.AskAsync(new GetPeriodReport(month, BookingCalendar.EndOfMonth(month)))).Currencies.Single();

    private async Task GoToAsync(DateOnly day)
    {
        _clock.GoTo(day);
        await new EndOfDay(_node, _lender.Tenant).CloseAsync(day.AddDays(-1));
    }

    private async Task StartAsync(string? database)
    {
        var address = new IPEndPoint(IPAddress.Loopback, 0);
        _node = await OwnNode.StartAsync(
            new() { DataFolder = _folder.Path, Http = address, Clock = _clock, Database = database });
        _api = await ApiServer.StartAsync(_node, address);
    }

    private async Task RestartWithoutCheckpointsAsync(string? database)
    {
        await _api.DisposeAsync();
        await _node.DisposeAsync();
        Array.ForEach(Directory.GetFiles(_folder.Path, "checkpoints.db*"), File.Delete);
        Directory.Delete(Path.Combine(_folder.Path, "cores"), recursive: true);
        if (database is not null)
        {
            await using var tables = new NpgsqlConnection(database);
            await tables.OpenAsync();
            tables.Rows("SELECT tablename FROM pg_tables WHERE tablename LIKE 'checkpoint%'", row => row.GetString(0))
                .ForEach(name => tables.Run($"DROP TABLE {name}"));
        }
        await StartAsync(database);
        _lender = new(_api.Gate, _lender.Tenant);
    }

    public async ValueTask DisposeAsync()
    {
        await _api.DisposeAsync();
        await _node.DisposeAsync();
        _folder.Dispose();
    }

    private static Money Of(PeriodFigures figures, LedgerAccount account) =>
        Sum(figures.Accounts.Where(one => one.Account == account.Number), one => one.Closing);

    private static Money Sum<T>(IEnumerable<T> rows, Func<T, Money> part) =>
        rows.Aggregate(Kes("0"), (sum, row) => sum + part(row));

    private static void Say(string line) => TestContext.Current.TestOutputHelper!.WriteLine($"month end: {line}");
}
