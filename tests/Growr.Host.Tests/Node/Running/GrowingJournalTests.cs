using Growr.Actors.Lending;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Npgsql;

namespace Growr.Host.Tests.Node.Running;

public sealed class GrowingJournalTests(PostgresServer server)
{
    private const int Events = 20_000;

    [Fact, Requires(Need.PostgreSql)]
    public async Task An_entity_is_found_by_the_index_although_the_journal_was_empty_at_the_start()
    {
        using var folder = new TestFolder();
        await using var database = NpgsqlDataSource.Create(await server.NewDatabaseAsync());
        var settings = new NodeSettings { DataFolder = folder.Path, Database = database.ConnectionString };
        await using (var node = await OwnNode.StartAsync(settings))
        {
            await AskAsync("ANALYZE journal");
            // PostgreSQL settles on one plan for a prepared statement after five runs.
            await LookAsync(node, "early");
            await AskAsync($"""
                INSERT INTO journal (created, deleted, persistence_id, sequence_number, message)
                SELECT 0, FALSE, 'other/loans/' || n, 1, '' FROM generate_series(1, {Events}) n
                """);
            await LookAsync(node, "late");
        }
        // A server reports its counts when its connection has ended.
        await AskAsync("""
            SELECT count(pg_terminate_backend(pid, 60000)) FROM pg_stat_activity
            WHERE datname = current_database() AND pid <> pg_backend_pid()
            """);
        Assert.InRange(await CountAsync("seq_tup_read"), 0, 3 * Events);
        Assert.InRange(await CountAsync("idx_scan"), 20, long.MaxValue);

        async Task<long> CountAsync(string name) =>
            (long)(await AskAsync($"SELECT {name} FROM pg_stat_user_tables WHERE relname = 'journal'"))!;

        async Task<object?> AskAsync(string text)
        {
            await using var command = database.CreateCommand(text);
            return await command.ExecuteScalarAsync(TestContext.Current.CancellationToken);
        }
    }

    private static async Task LookAsync(GrowrNode node, string name)
    {
        for (var i = 0; i < 20; i++)
            Assert.Null(await node.Lending.FindApplication(LendingGateway.IdOf(new("coop"), new($"{name}{i}"))));
    }
}
