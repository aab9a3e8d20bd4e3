using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Node.Running;

public sealed class CheckpointTablesTests(PostgresServer server)
{
    [Fact, Slow, Requires(Need.PostgreSql)]
    public async Task Members_that_miss_a_table_at_the_same_time_make_it_once()
    {
        using var database = new CheckpointTables(new PostgresDatabase(await server.NewDatabaseAsync()));
        await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => Task.Factory.StartNew(
            () => database.Make("checkpoint_a", "CREATE TABLE checkpoint_a (tenant text)", "SELECT pg_sleep(0.5)"),
            TaskCreationOptions.LongRunning)));
        Assert.Equal(["checkpoint_a"], database.Use(CheckpointTables.TablesIn));
    }
}
