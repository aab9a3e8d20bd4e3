using System.Diagnostics;
using Growr.Actors.Common;
using Growr.Host.Tests.Support;
using Npgsql;

namespace Growr.Host.Tests.Node.Clustering;

/// <summary>Two members and one database: what the former home of a slot stores, and what the next one sees.</summary>
[Requires(Need.PostgreSql)]
public sealed class HomeFenceTests(PostgresServer server)
{
    private const int Slot = 17;
    private static readonly TimeSpan Late = TimeSpan.FromSeconds(1);

    private bool _isConnected = true;

    [Fact]
    public async Task What_the_former_home_is_storing_is_there_before_the_next_one_reads()
    {
        await using var former = await ConnectAsync(await NewDatabaseAsync());
        await using var next = await ConnectAsync(former.ConnectionString);
        var (kisumu, busia) = (Member("kisumu"), Member("busia"));
        kisumu.Take(former, [Slot]);
        var writing = await former.BeginTransactionAsync();
        kisumu.Enter(former, [Slot]);
        await StoreAsync(former);
        var taking = Task.Run(() => busia.Take(next, [Slot]));
        await Task.Delay(Late);
        Assert.False(taking.IsCompleted);
        await writing.CommitAsync();
        await taking;
        Assert.Equal(1, await StoredAsync(next));
    }

    [Fact]
    public async Task A_former_home_stores_nothing_more_and_knows_it()
    {
        await using var former = await ConnectAsync(await NewDatabaseAsync());
        await using var next = await ConnectAsync(former.ConnectionString);
        var (kisumu, busia) = (Member("kisumu"), Member("busia"));
        kisumu.Take(former, [Slot, Slot + 1]);
        busia.Take(next, [Slot]);
        await using (await former.BeginTransactionAsync())
        {
            kisumu.Enter(former, [Slot + 1]);
            var fenced = Assert.Throws<FencedException>(() => kisumu.Enter(former, [Slot + 1, Slot]));
            Assert.Equal("Another member of the cluster is the home of slot 17 now.", fenced.Message);
        }
        Assert.False(kisumu.Holds(Slot));
        Assert.True(kisumu.Holds(Slot + 1));
        Assert.True(busia.Holds(Slot));
    }

    [Fact]
    public async Task A_slot_that_was_elsewhere_meanwhile_is_taken_again_before_anything_is_read()
    {
        await using var one = await ConnectAsync(await NewDatabaseAsync());
        await using var other = await ConnectAsync(one.ConnectionString);
        var (kisumu, busia) = (Member("kisumu"), Member("busia"));
        kisumu.Take(one, [Slot]);
        busia.Take(other, [Slot]);
        Assert.True(kisumu.Holds(Slot));        // it has not heard of it
        kisumu.Take(one, [Slot]);
        await using var writing = await one.BeginTransactionAsync();
        kisumu.Enter(one, [Slot]);
        await using var late = await other.BeginTransactionAsync();
        Assert.Throws<FencedException>(() => busia.Enter(other, [Slot]));
    }

    [Fact]
    public async Task A_member_that_is_cut_off_leaves_its_slots_to_the_others()
    {
        await using var connection = await ConnectAsync(await NewDatabaseAsync());
        var kisumu = Member("kisumu");
        _isConnected = false;
        var fenced = Assert.Throws<FencedException>(() => kisumu.Take(connection, [Slot]));
        Assert.StartsWith("kisumu does not reach the majority of the cluster", fenced.Message, StringComparison.Ordinal);
        Assert.False(kisumu.Holds(Slot));
    }

    [Fact]
    public async Task A_member_that_froze_in_the_middle_of_a_write_is_waited_for_two_seconds_and_stores_nothing()
    {
        var database = new PostgresDatabase(await NewDatabaseAsync());
        await using var former = (NpgsqlConnection)database.OpenForWriting();
        await using var next = await ConnectAsync(database.ConnectionString);
        var (kisumu, busia) = (Member("kisumu"), Member("busia"));
        former.Run(HomeFence.Guard);
        kisumu.Take(former, [Slot]);
        await using var writing = await former.BeginTransactionAsync();
        kisumu.Enter(former, [Slot]);
        var began = Stopwatch.GetTimestamp();
        await StoreAsync(former);
        busia.Take(next, [Slot]);
        Assert.InRange(Stopwatch.GetElapsedTime(began), TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(10));
        await Assert.ThrowsAnyAsync<NpgsqlException>(() => writing.CommitAsync());
        Assert.Equal(0, await StoredAsync(next));
    }

    [Fact]
    public async Task Threads_of_one_member_that_take_a_slot_together_do_not_fence_each_other()
    {
        var (database, kisumu) = (await NewDatabaseAsync() + ";Pooling=false", Member("kisumu"));
        var connections = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => ConnectAsync(database)));
        await Task.WhenAll(connections.Select(one => Task.Run(() => kisumu.Take(one, Enumerable.Range(0, 64)))));
        Assert.Equal([1L], connections[0].Rows("SELECT DISTINCT epoch FROM growr_home", row => row.GetInt64(0)));
        foreach (var connection in connections)
            await connection.DisposeAsync();
    }

    private HomeFence Member(string name) => new(name, () => _isConnected);

    private async Task<string> NewDatabaseAsync()
    {
        var database = await server.NewDatabaseAsync();
        await using var connection = await ConnectAsync(database);
        HomeFence.MakeTable(connection);
        await using var command = new NpgsqlCommand("CREATE TABLE stored (row integer)", connection);
        await command.ExecuteNonQueryAsync();
        return database;
    }

    private static async Task<NpgsqlConnection> ConnectAsync(string database)
    {
        var connection = new NpgsqlConnection(database);
        await connection.OpenAsync();
        return connection;
    }

    private static async Task StoreAsync(NpgsqlConnection connection)
    {
        await using var command = new NpgsqlCommand("INSERT INTO stored VALUES (1)", connection);
        await command.ExecuteNonQueryAsync();
    }

    private static async Task<long> StoredAsync(NpgsqlConnection connection)
    {
        await using var command = new NpgsqlCommand("SELECT COUNT(*) FROM stored", connection);
        return (long)(await command.ExecuteScalarAsync())!;
    }
}
