using Akka.Actor;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Actors.Lending;
using Growr.Host.Tests.Support;
using Growr.Node.Lists;
using Growr.Node.Running;
using Microsoft.Data.Sqlite;

namespace Growr.Host.Tests.Node.Running;

/// <summary>Whatever happens to their tables, lists are right or refused, and the books go on.</summary>
[Slow]
public sealed class FailingListsTests(ToldFolder told) : IAsyncLifetime
{
    private readonly TestFolder _folder = told.Copy();
    private GrowrNode _node = null!;
    private LoanEntry _loan = null!;

    private TenantId Tenant => _node.Organizations[0].Id;

    public async ValueTask InitializeAsync()
    {
        _node = await OwnNode.StartAsync(new NodeSettings { DataFolder = _folder.Path });
        _loan = (await _node.ListsAsync(Tenant)).Loans(new() { Status = LoanStatus.Defaulted }).First();
    }

    public async ValueTask DisposeAsync()
    {
        await _node.DisposeAsync();
        _folder.Dispose();
    }

    [Fact]
    public async Task Commits_that_a_crash_of_the_database_has_lost_are_made_again()
    {
        using var earlier = new SqliteConnection("Data Source=:memory:");
        earlier.Open();
        Use(tables => tables.BackupDatabase(earlier));
        await RepayAsync();
        Assert.Equal(100, await ListedAsync());
        Use(earlier.BackupDatabase);
        Assert.Equal(100, await ListedAsync());
    }

    [Fact]
    public async Task Tables_that_cannot_be_written_refuse_lists_until_they_can()
    {
        Use(tables => tables.Run(
            "CREATE TRIGGER full_disk BEFORE UPDATE ON checkpoint_lists BEGIN SELECT RAISE(ABORT, 'full'); END"));
        await RepayAsync();
        await Assert.ThrowsAsync<AskTimeoutException>(ListedAsync);
        await RepayAsync();
        Use(tables => tables.Run("DROP TRIGGER full_disk"));
        Assert.Equal(200, await ListedAsync());
    }

    [Fact]
    public async Task Books_are_written_while_the_file_cannot_be_opened()
    {
        await _node.DisposeAsync();
        var file = Path.Combine(_folder.Path, CheckpointTables.FileName);
        File.Delete(file);
        Directory.CreateDirectory(file);
        _node = await OwnNode.StartAsync(new NodeSettings { DataFolder = _folder.Path });
        await RepayAsync();
        await Assert.ThrowsAsync<AskTimeoutException>(ListedAsync);
        Directory.Delete(file);
        Assert.Equal(100, await ListedAsync());
    }

    [Fact]
    public async Task A_reader_does_not_go_on_in_a_file_that_was_replaced()
    {
        var lists = await _node.ListsAsync(Tenant);
        Assert.Throws<SqliteException>(() => Use(_ => throw new SqliteException("", SQLitePCL.raw.SQLITE_CORRUPT)));
        Tables.Make(_node.Checkpoints);
        Assert.Throws<AskTimeoutException>(() => lists.Loans(new()).ToList());
        Assert.Equal(0, await ListedAsync());
    }

    [Fact]
    public async Task A_repayment_counts_once_in_the_capital_when_its_loan_is_aged_before_it_is_listed()
    {
        await RepayAsync();
        var lists = await _node.ListsAsync(Tenant);
        Use(tables => tables.Run("UPDATE checkpoint_loans SET ages_on = applied_on WHERE id = @p1", _loan.Id));
        await RepayAsync(_loan.Outstanding.MinorUnits / 2);
        var before = Principal();
        await lists.AgedAsync();
        Assert.Equal(before, Principal());

        Money Principal() => PortfolioRisk.Of(_loan.Outstanding.Currency,
            ProjectCapital.Of(lists, _node.Journal, _loan.ProjectKey).Exposures, lists.Today()!.Value).Principal;
    }

    /// <summary>Ends when the books show it.</summary>
    private async Task RepayAsync(long units = 100)
    {
        var (id, key) = (LendingGateway.IdOf(Tenant, _loan.Key), Ids.NewRandom());
        (await _node.Lending.Send(new LoanCommands.RegisterRepayment(id, new(key), ActorId.System, new(key),
            new(units, _loan.Outstanding.Currency), new(2026, 8, 21)))).OrThrow();
        await _node.BooksOf(Tenant).RequireShownAsync(id, (await _node.Lending.Find(Tenant, _loan.Key))!.Version);
    }

    /// <returns>What the list shows of this test's repayments.</returns>
    private async Task<long> ListedAsync() =>
        ((await _node.ListsAsync(Tenant)).LoansOf([_loan.Key])[_loan.Key].Repaid - _loan.Repaid).MinorUnits;

    private void Use(Action<SqliteConnection> use) => _node.Checkpoints.Use(connection =>
    {
        use((SqliteConnection)connection);
        return true;
    });
}
