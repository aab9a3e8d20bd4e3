using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Rails;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using Growr.Node.Jobs;
using Microsoft.Data.Sqlite;
using static Growr.Host.Tests.Features.Rails.Watching.MemoryRail;

namespace Growr.Host.Tests.Features.Rails.Watching;

/// <summary>Each test has a node of its own, which ends and comes back.</summary>
[Slow]
public sealed class RestoredWalletTests : WatchedTests
{
    private readonly TestFolder _place = new();
    private string _data = "data";

    public RestoredWalletTests() : base(null!) =>
        House = new() { Changed = usual => usual with { DataFolder = In(_data) } };

    public override async ValueTask DisposeAsync()
    {
        await House.DisposeAsync();
        _place.Dispose();
        await base.DisposeAsync();
    }

    [Fact]
    public async Task After_a_restore_no_address_is_given_twice_and_all_money_is_found_once()
    {
        var ((loan, paid), forgotten) = (await RepaymentAsync(), Ids.NewRandom());
        await SeeAsync(Payment(paid.Place, 7));
        await RunAsync("backup", "--data", In("data"), "--to", In("coop"));
        await SeeAsync(paid);
        await ConnectAsync(forgotten);
        var (far, lost) = (Payment(AddressAt(Xpub, Branch.Loans, 1_000), 900), await RepaymentAsync());
        await Task.WhenAll(SeeAsync(far), SeeAsync(lost.Paid));

        await RunAsync("restore", In("coop"), "--data", In(_data = "restored"));
        await RestartAsync();

        Assert.Null(await FindAsync(paid));
        Assert.True((await Office.RailAsync(Chain)).IsPaused);
        await RefusedAsync(Codes.RailUnavailable, Office.PayToAsync(Chain, loan, 500));
        await RefusedAsync(Codes.Duplicate, ConnectAsync(Xpub, usedBefore: false));
        await RefusedAsync(Codes.Validation, ConnectAsync(forgotten), "usedBefore");
        await ConnectAsync("next", usedBefore: false);
        Assert.Equal(ArrivalDoubt.UnknownPlace, (await FindAsync(far)).Doubt);
        await ConnectAsync(forgotten, usedBefore: true);
        Assert.Equal(ArrivalDoubt.UnknownPlace, (await FindAsync(lost.Paid)).Doubt);
        Assert.Equal(Office.Of(100_007), await Office.RepaidAsync(loan));
        Assert.Equal(AddressAt("next", Branch.Loans, 0), (await Office.PayToAsync(Chain, loan, 500)).Address);
    }

    /// <summary>The journal refuses the next commit, and the node is started again with room for one more event.
    /// </summary>
    [Fact, Requires(Need.Deep)]
    public async Task Ended_between_all_commits_capital_is_booked_taken_back_and_booked_again_once()
    {
        var ((intent, paid), restarts) = (await CapitalAsync(), 0);
        foreach (var confirmations in (int[])[3, 0, 3])
        {
            var (room, last) = (Events("%"), confirmations == 0 ? "intents.capital%" : "funding.receipt%");
            var before = Events(last);
            Limit(room);
            House.Rails.Chain.Tell(paid with { Confirmations = confirmations });
            for (; Events(last) == before; restarts++)
            {
                Assert.InRange(restarts, 0, 90);
                await House.DisposeAsync();
                Limit(++room);
                await RestartAsync();
                Pass(restarts + 1);
                await Office.PollAsync();
                await Office.Gate.Node.IdleAsync();
            }
        }
        Limit(int.MaxValue);

        TestContext.Current.TestOutputHelper!.WriteLine($"capital on a chain: {restarts} restarts");
        var entries = (await Office.AccountAsync()).Rows.Where(one => one.Row.Proof == paid.Proof).ToList();
        Assert.Equal([FundingRowStatus.Reverted, FundingRowStatus.Confirmed], entries.Select(one => one.Status));
        Assert.Equal(Office.Of(1_000_000), await FundedAsync(intent));
    }

    private async Task RestartAsync()
    {
        await House.DisposeAsync();
        Office = Office with { Lender = new((await House.StartAsync()).Api.Gate, Office.Tenant) };
    }

    private long Events(string like) => (long)Run($"SELECT count(*) FROM journal WHERE manifest LIKE '{like}'")!;

    private void Limit(long events) => Run($"""
        DROP TRIGGER IF EXISTS no_room;
        CREATE TRIGGER no_room BEFORE INSERT ON journal WHEN (SELECT count(*) FROM journal) >= {events}
        BEGIN SELECT RAISE(ABORT, 'no room'); END
        """);

    private object? Run(string sql)
    {
        using var file = new SqliteConnection($"Data Source={In($"{_data}/journal.db")};Pooling=false");
        file.Open();
        using var command = new SqliteCommand(sql, file);
        return command.ExecuteScalar();
    }

    private async Task RunAsync(params string[] arguments) => Assert.Equal(0, (await InProcess.RunAsync(
        [.. arguments, "--passphrase-file", _place.Write("passphrase", "four random words here")])).ExitCode);

    private string In(string name) => Path.Combine(_place.Path, name);
}
