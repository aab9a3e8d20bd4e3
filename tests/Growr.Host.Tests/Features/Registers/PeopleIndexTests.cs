using System.Data;
using Growr.Actors.Common;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Registers;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Lists;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Tests.Features.Registers;

public sealed class PeopleIndexTests(LendingHouse shared, PostgresServer server)
{
    [Fact, Slow]
    public Task Searches_follow_older_releases_new_keys_lost_tables_and_erasures() => FollowAsync(null);

    [Fact, Requires(Need.PostgreSql)]
    public async Task They_do_so_in_PostgreSQL() => await FollowAsync(await server.NewDatabaseAsync());

    [Theory]
    [InlineData(PeopleChanges.State)]
    [InlineData(PeopleChanges.Count)]
    public async Task Looking_for_changes_reads_no_other_people(string statement)
    {
        await using var db = shared.Gate.Get<AccountsStore>().Db();
        await db.Database.OpenConnectionAsync();
        var text = $"EXPLAIN QUERY PLAN {statement.Replace("{0}", "@p1", StringComparison.Ordinal)}";
        var plan = string.Join(';', db.Database.GetDbConnection().Rows(text, row => row.GetString(3), "t"));
        await db.Database.CloseConnectionAsync();
        Assert.Contains("IX_users_Uncounted", plan, StringComparison.Ordinal);
        Assert.Contains("COVERING INDEX IX_users_TenantId_ChangeRound", plan, StringComparison.Ordinal);
    }

    private static async Task FollowAsync(string? database)
    {
        await using var house = new LendingHouse { Database = database };
        var (borrower, person) = await house.BorrowerAsync("+254744000051", name: "Zawadi Quarry");
        var (tenant, loan) = (new TenantId(house.Organization), await house.AppliedAsync(borrower, person));
        var id = LendingHouse.TextOf(await borrower.DataAsync("{ me { id } }"), "me", "id");
        Assert.Equal((1, 1), await FoundAsync(house.Agent));
        var ofPerson = house.Node.Checkpoints.Use(connection => connection.Rows(
            "SELECT id, agent, name_rank, handle FROM checkpoint_people WHERE id = @p1", TextsOf, id)).Single();
        var ofLoan = house.Node.Checkpoints.Use(connection =>
            connection.Rows("SELECT * FROM checkpoint_loans", TextsOf)).Single();
        Assert.Empty(ofLoan.Intersect(ofPerson));
        await house.Gate.Get<PeopleChanges>().TouchAsync(new(id));
        Assert.Empty((await house.Gate.Get<PeopleIndex>().OfAsync(tenant)).Lists.Read(RowOwners.Unlinked));

        // As an older release does it, which knows nothing of the index.
        await house.Gate.Get<AccountsStore>().ChangeAsync(db => db.Database.ExecuteSqlAsync(
            $"""UPDATE users SET "AgentId" = NULL, "Version" = "Version" + 1 WHERE "Id" = {id}"""));
        Assert.Equal((0, 0), await FoundAsync(house.Agent));
        await house.Gate.Get<DataKeys>().RotateAsync(tenant);
        Assert.Equal((1, 1), await FoundAsync(house.Admin));
        house.Node.Checkpoints.Change(tenant, connection => connection.Run("DROP TABLE checkpoint_people_rounds"));
        Assert.Equal((1, 1), await FoundAsync(house.Admin));

        await house.Admin.DataAsync(
            $$"""mutation { cancelLoan(commandId: "x", key: "{{loan}}", reason: "No.") { key } }""");
        var index = await house.Gate.Get<PeopleIndex>().OfAsync(tenant);
        await house.Admin.DataAsync($$"""mutation { eraseUser(commandId: "y", userId: "{{id}}") { __typename } }""");
        Assert.Empty(index.Find([new ActorId(id)]).Single().Value.Name);
        Assert.Equal(RowOwner.Nobody, Assert.Single(index.Lists.Loans(new())).Owner);
        Assert.Equal((0, 1), await FoundAsync(house.Admin));
    }

    private static List<string> TextsOf(IDataRecord row) =>
        [.. Enumerable.Range(0, row.FieldCount).Select(at => $"{row.GetValue(at)}")];

    private static async Task<(int Found, int Listed)> FoundAsync(ApiClient client)
    {
        var data = await client.DataAsync("""
            { found: loans(search: "quar 0051") { totalCount } listed: loans(orderBy: BORROWER) { totalCount }
              lendingFigures { overpaid } members { totalCount } }
            """);
        return (Count("found"), Count("listed"));

        int Count(string list) => data.GetProperty(list).GetProperty("totalCount").GetInt32();
    }
}
