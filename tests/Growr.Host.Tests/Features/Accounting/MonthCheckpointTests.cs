using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounting;
using Growr.Features.Core;
using Growr.Features.Exports;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Reports;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Backup.Moving;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Accounting;

/// <summary>A lender with one running loan, and two that ended last month.</summary>
[Slow]
public sealed class MonthCheckpointTests(PostgresServer server)
{
    private Lender _lender = null!;
    private DateOnly _today;

    private DateOnly ThisMonth => _today.AddDays(1 - _today.Day);

    private MonthCheckpoints Checkpoints => _lender.Gate.Get<MonthCheckpoints>();

    [Fact]
    public Task A_restart_a_new_month_a_closing_and_exports_read_no_ended_loan() => ReadsNoEndedLoanAsync(null);

    [Fact, Requires(Need.PostgreSql)]
    public async Task No_ended_loan_is_read_on_PostgreSQL() =>
        await ReadsNoEndedLoanAsync(await server.NewDatabaseAsync());

    [Fact]
    public async Task A_checkpoint_of_another_journal_is_not_used_after_a_move()
    {
        await using TestHost first = new(), next = new();
        await Lender.FoundAsync(await next.StartAsync(), number: 1);
        await next.StopAsync();
        await FoundAsync(first);
        var before = await ReportAsync();
        await first.StopAsync();
        next.Clock.Advance(first.Clock.GetUtcNow() - next.Clock.GetUtcNow());
        TestMove.Run(first.Place, _lender.Tenant, next.Place, first.Clock);
        Array.ForEach(Directory.GetFiles(next.Place.Folder, "checkpoints.db*"), File.Delete);
        foreach (var file in Directory.GetFiles(first.Place.Folder, "checkpoints.db*"))
            File.Copy(file, next.Place.In(Path.GetFileName(file)));

        await RestartAsync(next);

        Assert.Null(Checkpoints.Find(_lender.Tenant, ThisMonth));
        Assert.Equal(before, await ReportAsync());
    }

    [Fact]
    public async Task A_closing_ignores_a_wrong_checkpoint_and_discards_it()
    {
        await using var host = new TestHost();
        await FoundAsync(host);
        await PassMonthAsync(host);
        var month = ThisMonth.AddMonths(-1);
        var last = ThisMonth.AddDays(-1);
        var right = await ReportAsync(month);
        var stored = Checkpoints.Find(_lender.Tenant, month)!;
        var reading = await _lender.Gate.Get<Ledger>().OpenAsync(host.Node.FindOrganization(_lender.Tenant)!);
        var twice = reading.Loans.All(TestContext.Current.CancellationToken)
            .First(loan => loan.HasEndedBefore(month));
        stored.Ended.Add(twice, reading.Loans, reading.Capital.Accruals(), sign: 1);
        Checkpoints.Keep(reading.Loans, last, stored.Ended, stored.ReadSums(typeof(RunningCount.Sums))!);
        _lender.Gate.Get<KeptCounts>().Forget(_lender.Tenant);
        Assert.NotEqual(right, await ReportAsync(month));

        await _lender.DoAsync(new ProposeMonthClosing(month));

        Assert.Equal(right, await ReportAsync(month));
        Assert.Null(Checkpoints.Find(_lender.Tenant, ThisMonth));
    }

    private async Task ReadsNoEndedLoanAsync(string? database)
    {
        await using var host = new TestHost(database);
        await FoundAsync(host);
        var before = await ReportAsync();
        await host.StopAsync();
        await RestartAsync(host);
        Assert.Equal(before, await ReportAsync());
        await _lender.DoAsync(new SaveBranch("Bondo"));
        var ofHeadOffice = await _lender.AskAsync(new GetPeriodReport(ThisMonth, _today, OfficeLists.HeadOffice));
        Assert.Equal(before, Months.Write(ofHeadOffice));
        Assert.Equal(0, _lender.Gate.Get<Ledger>().LoansRead);

        foreach (var name in ExportTables.Names.Remove("funding"))
            Assert.True(await LoansReadAsync(() => ExportAsync(name)) <= 1, $"{name} reads an ended loan.");
        await _lender.DoAsync(new ProposeMonthClosing(ThisMonth.AddDays(-1)));
        Assert.Equal(0, await LoansReadAsync(() => ReportAsync()));
        await PassMonthAsync(host);
        Assert.Equal(1, await LoansReadAsync(() => ReportAsync()));
        var month = await CountComparison.OpenAsync(_lender.Gate, _lender.Tenant);
        Assert.Null(month.DifferenceOfExports(LedgerView.All) ?? month.DifferenceOfReports());
    }

    private async Task FoundAsync(TestHost host)
    {
        _lender = await Lender.FoundAsync(await host.StartAsync());
        _today = await host.Node.TodayAsync(_lender.Tenant);
        await _lender.LendAsync(await _lender.BorrowerAsync());
        for (var ended = 0; ended < 2; ended++)
        {
            var loan = await _lender.LendAsync(await _lender.BorrowerAsync());
            var payoff = (await _lender.AskAsync(new GetPayoff(loan)))!.Amount;
            await _lender.DoAsync(new AddRepayment(loan, payoff, PaymentRail.Bank, Ids.NewRandom()));
        }
        await PassMonthAsync(host);
    }

    private async Task RestartAsync(TestHost host)
    {
        await host.StartAsync();
        _lender = host.Find(_lender);
    }

    private async Task PassMonthAsync(TestHost host)
    {
        var next = ThisMonth.AddMonths(1);
        host.Clock.Advance(TimeSpan.FromDays(next.DayNumber - _today.DayNumber));
        await new EndOfDay(host.Node, _lender.Tenant).CloseAsync(next.AddDays(-1));
        _today = next;
    }

    private async Task<string> ReportAsync(DateOnly? month = null) => Months.Write(await _lender.AskAsync(
        new GetPeriodReport(month ?? ThisMonth, BookingCalendar.EndOfMonth(month ?? ThisMonth))));

    private async Task ExportAsync(string name)
    {
        var call = _lender.Gate.Admit(_lender.Admin, Access.To(Act.ReadLoans));
        await (await ExportTables.ReadAsync(call, name, ThisMonth, _today, default)).Rows.ToListAsync();
    }

    private async Task<long> LoansReadAsync(Func<Task> work)
    {
        var ledger = _lender.Gate.Get<Ledger>();
        var before = ledger.LoansRead;
        await work();
        return ledger.LoansRead - before;
    }
}
