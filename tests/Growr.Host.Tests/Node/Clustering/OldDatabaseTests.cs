using System.Net;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Identity.Status;
using Growr.Host.Demo;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Tenancy;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Hypercore.Crypto;
using Growr.Node.Running;
using Growr.Web.Http;
using Npgsql;

namespace Growr.Host.Tests.Node.Clustering;

/// <summary>A member starts on last week's database.</summary>
[Requires(Need.PostgreSql)]
public sealed class OldDatabaseTests(PostgresServer server)
{
    [Fact]
    public async Task An_organization_that_lost_something_answers_nothing_while_the_others_go_on()
    {
        await using var cluster = new TestCluster(await server.NewDatabaseAsync());
        var (settings, admins) = (cluster.Settings("kisumu"), new List<(TenantId Id, ApiClient Admin)>());
        var member = await cluster.StartAsync(settings);
        var @operator = await TestCluster.OperatorAsync(member.Api);
        foreach (var name in (string[])["ahero", "bomet"])
            admins.Add(await TestCluster.OrganizationAsync(@operator, name));
        await cluster.EndAsync(member);
        var old = await CopyAsync(cluster.Database);
        member = await cluster.StartAsync(settings);
        await CreateProjectAsync(await SignInAsync(member.Api, admins[0].Admin));
        await cluster.EndAsync(member);

        var (node, api) = await cluster.StartAsync(settings with { Database = old });
        var (stopped, sound) = (await SignInAsync(api, admins[0].Admin), await SignInAsync(api, admins[1].Admin));
        var answer = await stopped.AskAsync("{ projects { edges { cursor } } }");
        Assert.Equal("ORG_STOPPED", $"{answer.GetProperty("errors")[0].GetProperty("extensions").GetProperty("code")}");
        Assert.DoesNotContain("books/", $"{answer}", StringComparison.Ordinal);
        Assert.Equal((HttpStatusCode.NotFound, null), await StatusOfAsync(admins[0].Id));
        await CreateProjectAsync(sound);
        Assert.Equal((HttpStatusCode.OK, CredentialStatus.Valid), await StatusOfAsync(admins[1].Id));

        async Task<(HttpStatusCode, int?)> StatusOfAsync(TenantId tenant)
        {
            var place = new Uri(api.Endpoint, $"/status-lists/{tenant}/1");
            using var list = await new ApiClient(place).SendAsync(null, method: HttpMethod.Get);
            return (list.StatusCode, node.StatusLists.ListOf(tenant)?[0]);
        }
    }

    [Fact]
    public async Task A_member_that_has_only_heard_of_more_reports_the_loss_and_it_can_be_accepted_there()
    {
        await using var cluster = new TestCluster(await server.NewDatabaseAsync());
        var member = await cluster.StartAsync(cluster.Settings("kisumu"));
        var (tenant, _) = await TestCluster.OrganizationAsync(await TestCluster.OperatorAsync(member.Api), "ahero");
        var loans = member.Node.BooksOf(tenant).Handles.First(book => book.Kind.Name == "loans").Key;
        await cluster.EndAsync(member);
        var front = cluster.Settings("front", MemberRoles.Gateway);
        var folder = front.DataFolder;
        await cluster.EndAsync(await cluster.StartAsync(front));
        var heard = new HeardLengths(Path.Combine(folder, NodeFolder.HeardName));
        heard.Raise(loans, 9);
        heard.Save();

        member = await cluster.StartAsync(front);
        Assert.EndsWith($"run growr book accept-loss {tenant}.", Assert.Single(member.Node.Homes!.Losses));
        await cluster.EndAsync(member);
        await TestMember.NoneRunsAsync(cluster.Database);
        var accepted = await InProcess.RunAsync("book", "accept-loss", $"{tenant}", "--data", folder,
            "--database", cluster.Database, "--key-file", front.Member!.KeyFile);

        Assert.Equal(0, accepted.ExitCode);
        Assert.Empty((await cluster.StartAsync(front)).Node.Homes!.Losses);
    }

    [Fact]
    public async Task Once_its_loss_is_accepted_it_goes_on_under_new_keys_and_can_be_deleted_whole()
    {
        await using var cluster = new TestCluster(await server.NewDatabaseAsync());
        var former = cluster.Settings("kisumu");
        var member = await cluster.StartAsync(former);
        var (@operator, _, _) =
            await (await TestCluster.OperatorAsync(member.Api)).WithSecondFactorAsync(TimeProvider.System);
        var (tenant, admin) = await TestCluster.OrganizationAsync(@operator, "ahero");
        await cluster.EndAsync(member);
        var old = await CopyAsync(cluster.Database);
        member = await cluster.StartAsync(former);
        await CreateProjectAsync(await SignInAsync(member.Api, admin));
        var given = KeysOf(member.Node);
        await cluster.EndAsync(member);
        former = former with { Database = old };
        member = await cluster.StartAsync(former);
        Assert.EndsWith($"run growr book accept-loss {tenant}.", Assert.Single(member.Node.Homes!.Losses));
        await cluster.EndAsync(member);

        var restored = cluster.Settings("busia") with { Database = old };
        string[] accept = ["book", "accept-loss", $"{tenant}", "--data", former.DataFolder, "--database", old,
            "--key-file", former.Member!.KeyFile];
        member = await cluster.StartAsync(restored);
        (await InProcess.RunAsync(accept)).Fails("busia is still running");
        await cluster.EndAsync(member);
        await TestMember.NoneRunsAsync(old);
        Assert.Equal(0, (await InProcess.RunAsync(accept)).ExitCode);

        member = await cluster.StartAsync(former);
        var other = await cluster.StartAsync(restored);
        Assert.Empty(member.Node.Homes!.Losses.Concat(other.Node.Homes!.Losses));
        await CreateProjectAsync(await SignInAsync(member.Api, admin));
        Assert.Empty(KeysOf(member.Node).Intersect(given));
        Assert.Equal(KeysOf(member.Node), KeysOf(other.Node));

        await cluster.EndAsync(other);
        var chief = await SignInAsync(member.Api, @operator);
        await chief.SuspendAsync($"{tenant}");
        await chief.DataAsync(TenancyCalls.Delete($"{tenant}", "ahero"));
        await Wait.UntilAsync(() => member.Node.Tenancy.Deletions.IsPurgedHere(tenant));
        await cluster.EndAsync(member);
        using var left = RocksCoreStorage.Open(Path.Combine(former.DataFolder, NodeFolder.CoresName));
        Assert.Empty(left.Keys);
        Assert.Empty(new PostgresDatabase(old).Use(connection => connection.Rows("TABLE book_commit", _ => true)));

        List<CoreKey> KeysOf(GrowrNode node) => [.. node.BooksOf(tenant).Handles.Select(book => book.Key)];
    }

    [Fact]
    public async Task Organizations_that_the_database_never_had_are_missed_and_their_books_are_kept()
    {
        await using var cluster = new TestCluster(await server.NewDatabaseAsync());
        var settings = cluster.Settings("kisumu");
        var member = await cluster.StartAsync(settings);
        await cluster.EndAsync(member);
        var old = await CopyAsync(cluster.Database);
        member = await cluster.StartAsync(settings);
        var (_, admin) = await TestCluster.OrganizationAsync(await TestCluster.OperatorAsync(member.Api), "ahero");
        await CreateProjectAsync(admin);
        await cluster.EndAsync(member);

        Assert.Empty(await LossesAsync(settings));
        var loss = Assert.Single(await LossesAsync(settings with { Database = old }));
        Assert.Contains("it lacks the organizations of", loss);
        Assert.False(File.Exists(Path.Combine(settings.DataFolder, "cores.copies")));

        async Task<IReadOnlyList<string>> LossesAsync(NodeSettings with)
        {
            await using var node = await OwnNode.StartAsync(with);
            return node.Homes!.Losses;
        }
    }

    /// <summary>
    /// Copies a database by a dump. A template must have no sessions, but a read that a stopped member has begun
    /// connects again when it is cut.
    /// </summary>
    private async Task<string> CopyAsync(string database)
    {
        var copy = await server.NewDatabaseAsync();
        await Bash.RunAsync(
            """ "$bin/pg_dump" "$from" | "$bin/psql" -X -q -1 -v ON_ERROR_STOP=1 -f - "$to" """, server.SocketFolder,
            ("bin", PostgresServer.Programs), ("from", UriOf(new(database))), ("to", UriOf(new(copy))));
        return copy;

        static string UriOf(NpgsqlConnectionStringBuilder one) =>
            $"postgresql://{one.Username}@{one.Host}:{one.Port}/{one.Database}";
    }

    private static Task<ApiClient> SignInAsync(ApiServer api, ApiClient before) =>
        new ApiClient(api.Endpoint).SignedInAsync("refreshToken", $"refreshToken: \"{before.Refresh}\"");

    /// <summary>A new home answers a command before its books show it, but a list waits for them.</summary>
    private static async Task CreateProjectAsync(ApiClient admin)
    {
        await admin.DataAsync(
            "mutation($offer: ProjectOfferInput!) { createProject(commandId: \"1\", offer: $offer) { key } }",
            new { offer = LendingHouse.Offer("Goats", "MANUAL", "MONTH", Cast.Criteria, ["BORROWER"]) });
        await admin.DataAsync("{ projects { edges { cursor } } }");
    }
}
