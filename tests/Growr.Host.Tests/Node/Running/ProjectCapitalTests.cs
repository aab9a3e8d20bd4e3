using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Features.Funding;
using Growr.Host.Tests.Support;
using Growr.Node.Lists;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Running;

[Slow]
public sealed class ProjectCapitalTests(ToldFolder told)
{
    [Fact]
    public async Task Tables_that_are_current_behind_or_empty_give_what_the_loans_and_their_book_say()
    {
        using TestFolder folder = told.Copy(), older = new(), none = new();
        await using var node = await OwnNode.StartAsync(new NodeSettings { DataFolder = folder.Path });
        var tenant = node.Organizations[0].Id;
        var lists = await node.ListsAsync(tenant);
        var (late, on) = (lists.Loans(new() { Status = LoanStatus.Defaulted }).First(), lists.Today()!.Value);
        node.Checkpoints.Use(connection =>
            connection.Rows("VACUUM INTO @p1", _ => true, Path.Combine(older.Path, CheckpointTables.FileName)));
        var (project, currency) = (late.ProjectKey, late.Outstanding.Currency);
        (await node.Lending.Send(new LoanCommands.RegisterRepayment(LendingGateway.IdOf(tenant, late.Key), new("pay"),
            ActorId.System, new("half"), new(late.Outstanding.MinorUnits / 2, currency), on))).OrThrow();

        var views = await Task.WhenAll((await node.ListsAsync(tenant)).Loans(new() { Project = project })
            .Select(loan => node.Lending.Find(tenant, loan.Key)));
        var rows = node.BooksOf(tenant).Read("loans").Rows(BookKeys.Loan(project, ""))
            .Select(row => FundedLoan.Of(row.Value)).OrderBy(loan => loan.LoanRef, StringComparer.Ordinal).ToList();
        using CheckpointTables behind = In(older), empty = In(none);
        Tables.Make(empty);
        Assert.All([node.Checkpoints, behind, empty], tables =>
        {
            var capital = ProjectCapital.Of(new(tables, tenant), node.Journal, project);
            var positions = Array.ConvertAll(views, view => LoanPosition.Of(view!));
            var (all, overdue) = (PortfolioRisk.Of(currency, capital.Exposures, on).Principal,
                PortfolioRisk.Of(currency, capital.MarkedLate, on).Principal);
            Assert.Equal(LoanPosition.Sum(positions, currency, on), capital.SumsIn(currency, on));
            Assert.Equal(positions, positions.Select(one => capital.PositionOf(one.Key)));
            var running = rows.FindAll(row => row.Status is "DISBURSED" or "DEFAULTED");
            var lateRows = running.Where(row => row.Bucket is not ("CURRENT" or "1-30"));
            Assert.Equal(running.Sum(row => row.OutstandingPrincipal.MinorUnits), all.MinorUnits);
            Assert.Equal(lateRows.Sum(row => row.OutstandingPrincipal.MinorUnits), overdue.MinorUnits);
            Assert.Equal(
                rows[1..4].Select(row => row.LoanRef), capital.After(rows[0].LoanRef, 3).Select(one => one.Ref));
            var newest = views.Select(view => LoanEntry.PlaceAmongNewest(view!.StartDate, view.LoanRef))
                .Order(StringComparer.Ordinal).ToList();
            Assert.Equal(newest[1..4],
                capital.After(newest[0], 3, isNewestFirst: true).Select(one => one.PublicPlace(isNewestFirst: true)));
        });
    }

    private static CheckpointTables In(TestFolder folder) =>
        new(new SqliteDatabase(Path.Combine(folder.Path, "journal.db")));
}
