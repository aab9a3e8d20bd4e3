using Growr.Actors.Common;
using Growr.Host.Tests.Support;
using Npgsql;

namespace Growr.Host.Tests.Node.Clustering;

/// <summary>Every stored event reaches its book, however late it or the book is.</summary>
[Requires(Need.PostgreSql)]
public sealed class LateEventTests(PostgresServer server)
{
    [Fact]
    public async Task An_event_that_commits_after_one_with_a_higher_number_is_in_its_book()
    {
        await using var cluster = new MemberGroup(await server.NewDatabaseAsync());
        await cluster.StartAsync("kisumu");
        await cluster.StartAsync("busia");
        var (slow, fast) = (await OpenAsync(cluster, "coop"), await OpenAsync(cluster, "coop-0"));
        for (var number = 1; await cluster.HomeAsync(slow) == await cluster.HomeAsync(fast) && number < 20; number++)
            fast = await OpenAsync(cluster, $"coop-{number}");
        cluster.Sql("""
            CREATE FUNCTION hold() RETURNS trigger LANGUAGE plpgsql SET lock_timeout = 0
                AS 'BEGIN PERFORM pg_advisory_xact_lock(1); RETURN NEW; END';
            CREATE TRIGGER hold AFTER INSERT ON journal FOR EACH ROW WHEN (NEW.persistence_id LIKE '%/late')
                EXECUTE FUNCTION hold()
            """);
        Task late;
        await using (var holder = new NpgsqlConnection($"{cluster.Database};Pooling=false"))
        {
            await holder.OpenAsync();
            holder.Run("SELECT pg_advisory_lock(1)");
            late = cluster.CreateProjectAsync(slow, "late");
            await Wait.UntilAsync(() => cluster.Sql(
                $"SELECT 1 FROM pg_stat_activity WHERE {holder.ProcessID} = ANY (pg_blocking_pids(pid))") is not null);
            await cluster.CreateProjectAsync(fast, "early");
            await cluster.ShowsAsync(fast, 2);
            Assert.False(late.IsCompleted);
        }
        await late;
        await cluster.ShowsAsync(slow, 2);
    }

    [Fact]
    public async Task An_event_whose_home_ended_before_writing_the_book_is_written_by_the_next_home()
    {
        await using var cluster = new MemberGroup(await server.NewDatabaseAsync());
        await cluster.StartAsync("kisumu");
        var tenant = await OpenAsync(cluster, "coop");
        cluster.Sql("ALTER TABLE book_commit ADD CONSTRAINT closed CHECK (false) NOT VALID");
        await cluster.CreateProjectAsync(tenant, "goats");
        await cluster.ShowsAsync(tenant, 1);
        await cluster.StopAsync("kisumu");
        cluster.Sql("ALTER TABLE book_commit DROP CONSTRAINT closed");
        await cluster.StartAsync("busia");
        await cluster.ShowsAsync(tenant, 2);
    }

    private static async Task<TenantId> OpenAsync(MemberGroup cluster, string name)
    {
        var tenant = await cluster.AddOrganizationAsync(name);
        await cluster.CreateProjectAsync(tenant, "seeds");
        await cluster.ShowsAsync(tenant, 1);
        return tenant;
    }
}
