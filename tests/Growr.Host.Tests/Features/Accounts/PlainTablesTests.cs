using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Store;
using Growr.Host.Tests.Features.Accounts.Delivery;
using Growr.Host.Tests.Support;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Tests.Features.Accounts;

/// <summary>Prepared statements keep the promises of units of work.</summary>
public sealed class PlainTablesTests(PostgresServer server)
{
    [Theory, Requires(Need.PostgreSql)]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_refused_write_stores_nothing_and_takes_no_other_with_it(bool isServer)
    {
        using var folder = new TestFolder();
        using var store = await TestStore.OpenAsync(folder.Path, isServer ? await server.NewDatabaseAsync() : null);
        await store.WriteAsync(Add("taken"));
        var writes = Enumerable.Range(0, 20).Select(number => (
            Good: store.WriteAsync(Add($"good {number}")),
            Bad: store.WriteAsync(Add($"bad {number}"), Add("taken")))).ToList();
        foreach (var (good, bad) in writes)
        {
            await good;
            await Assert.ThrowsAsync<DbUpdateException>(() => bad);
        }
        Assert.Equal(21, await CountAsync(store));
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task Nothing_is_written_once_another_process_holds_the_database()
    {
        using var store = await TestStore.OpenAsync("", await server.NewDatabaseAsync(), holder: "first");
        await store.DoAsync(db => db.Database.ExecuteSqlRawAsync("CREATE TABLE growr_node AS SELECT 'first' holder"));
        await store.WriteAsync(Add("in time"));
        await store.DoAsync(db => db.Database.ExecuteSqlRawAsync("UPDATE growr_node SET holder = 'second'"));
        await Assert.ThrowsAsync<StorageException>(() => store.WriteAsync(Add("too late")));
        Assert.Equal(1, await CountAsync(store));
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task Statements_go_on_after_their_connections_were_cut()
    {
        var database = await server.NewDatabaseAsync();
        using var store = await TestStore.OpenAsync("", database);
        await store.WriteAsync(Add("before"));
        await store.DoAsync(db => db.Database.ExecuteSqlRawAsync("""
            SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity
            WHERE datname = current_database() AND pid <> pg_backend_pid()
            """));
        await store.WriteAsync(Add("after"));
        Assert.Equal(2, await CountAsync(store));
    }

    [Theory, Requires(Need.PostgreSql)]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_user_is_shown_as_from_the_whole_row(bool isServer)
    {
        await using var world = await PostedWorld.OpenAsync(isServer ? await server.NewDatabaseAsync() : null);
        var user = (await world.InviteAsync("invite", "admin@coop.example")).User;
        await world.Store.DoAsync(async db => Filled(world, (await db.Users.FindAsync(user.Id.Value))!));
        var (whole, found) = (world.Users.Shown(await world.RowAsync(user)), await world.Users.FindAsync(user.Id));
        Assert.All(typeof(User).GetProperties(), field => Assert.Equal(
            JsonSerializer.Serialize(field.GetValue(whole)), JsonSerializer.Serialize(field.GetValue(found))));
        Assert.Equal(UserType.OriginatorAdmin, found!.Type);
    }

    [Theory, Requires(Need.PostgreSql)]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_message_to_a_borrower_is_noted_once_and_stays_taken(bool isServer)
    {
        await using var world = await PostedWorld.OpenAsync(isServer ? await server.NewDatabaseAsync() : null);
        var (borrower, admin) = (await world.InviteAsync("one"), await world.InviteAsync("two", "a@coop.example"));
        foreach (var (to, isTaken) in new[] { (borrower, false), (borrower, true), (borrower, false), (admin, true) })
            await world.Outbox.NoteAsync(
                to.User.Id.Value, "news", MessageKind.News, isTaken ? null : MessageProblem.NoCredit, parts: 2);
        var row = await world.Store.DoAsync(db => db.SentMessages.SingleAsync(one => one.Kind == MessageKind.News));
        Assert.Equal((borrower.User.Id.Value, "coop", true, 2), (row.UserId, row.TenantId, row.IsTaken, row.Parts));
    }

    [Fact]
    public async Task The_agent_of_a_name_is_known_until_its_record_is_erased()
    {
        await using var world = await PostedWorld.OpenAsync();
        var (user, subjects) = ((await world.InviteAsync("invite")).User, new Subjects(world.Store, world.Keys));
        await world.Store.DoAsync(async db => (await db.Users.FindAsync(user.Id.Value))!.AgentId = "agent");
        Assert.Null(await IsVisitedByAsync("agent"));
        await subjects.NoteAsync(PostedWorld.Coop, "did:key:z", user.Id);
        Assert.Equal((true, false), (await IsVisitedByAsync("agent"), await IsVisitedByAsync("other")));
        await subjects.ForgetAsync(user.Id);
        Assert.False(await IsVisitedByAsync("agent"));

        Task<bool?> IsVisitedByAsync(string agent) =>
            subjects.IsVisitedByAsync(PostedWorld.Coop, "did:key:z", new ActorId(agent));
    }

    /// <summary>Gives each empty column a value of its own, also columns that are added later.</summary>
    private static UserRow Filled(PostedWorld world, UserRow row)
    {
        foreach (var (place, column) in typeof(UserRow).GetProperties().Index())
            if (column.PropertyType == typeof(DateTimeOffset?))
                column.SetValue(row, DateTimeOffset.UnixEpoch.AddDays(place));
            else if (column.PropertyType == typeof(string) && column.GetValue(row) is null)
                column.SetValue(row, column.Name);
        (row.IsRestricted, row.ProfileVersion, row.StatusReason) = (true, 7, world.Keys.Seal(row, "reason", "Why"));
        row.Membership = world.Keys.Seal(row, "membership", "{}");
        row.InvestorProfile = world.Keys.Seal(row, "investor", """{"LegalName":"A","Country":"KE"}""");
        return row;
    }

    private static Sql Add(string hash) => new("""INSERT INTO identities ("Hash", "UserId") VALUES (@p1, 'u')""", hash);

    private static async Task<long> CountAsync(AccountsStore store) =>
        (await store.ReadAsync(new("SELECT count(*) FROM identities"), row => row.GetInt64(0)))[0];
}
