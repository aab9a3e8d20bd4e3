using Growr.Host.Tests.Support;
using Growr.Node.Running;
using static Growr.Host.Tests.Node.Databases.Failover.ServerPair;

namespace Growr.Host.Tests.Node.Databases.Failover;

/// <summary>What an operator is told about the hosts in a connection string.</summary>
[Requires(Need.PostgreSql)]
public sealed class WrongHostsTests
{
    [Fact]
    public async Task A_start_without_a_primary_or_with_two_names_the_hosts_and_the_next_step()
    {
        await using var pair = await StartAsync(isSynchronous: false);
        await using var third = await pair.First.NewStandbyAsync();
        var (second, other) = (NameOf(pair.Second.Port), NameOf(third.Port));
        await pair.First.StopAsync();
        Assert.Equal(
            $"The database cannot be used. {NameOf(pair.First.Port)} does not answer. {second} is a standby. Start the "
            + "primary, or promote a standby.", await RefusalAsync(pair, pair.Both));

        await pair.PromoteAsync();
        await third.RunAsync("SELECT pg_promote()");
        Assert.Equal(
            $"The database cannot be used. {second} is a primary. {other} is a primary. Neither is a successor of the "
            + "other. Stop the wrong one, or take it out of the connection string.",
            await RefusalAsync(pair, At(pair.Second.Port, third.Port)));
    }

    [Fact]
    public async Task A_host_that_refuses_the_password_is_named_while_the_node_works()
    {
        await using var pair = await StartAsync();
        var rules = (string)(await pair.Second.RunAsync("SHOW hba_file"))!;
        await File.WriteAllTextAsync(rules, "host all all 127.0.0.1/32 scram-sha-256\n");
        await pair.Second.RunAsync("SELECT pg_reload_conf()");
        await using var node = await pair.StartNodeAsync($"{pair.Both};Password=wrong");
        await pair.WriteAsync(node);
        await pair.ToldAsync($"At {NameOf(pair.Second.Port)}, the password is wrong.");
    }

    [Fact]
    public async Task Another_installation_is_used_only_once_it_has_a_dump_of_the_data()
    {
        await using var pair = await StartAsync(isSynchronous: false);
        await using var other = new PostgresServer();
        await other.NewDatabaseAsync();
        await using (var node = await pair.StartNodeAsync()) await pair.WriteAsync(node);
        var mixed = At(other.Port, pair.First.Port);
        await using (var node = await pair.StartNodeAsync(mixed))
        {
            await pair.WriteAsync(node);
            await pair.ToldAsync($"{NameOf(other.Port)} belongs to another installation, and is not used.");
        }
        await pair.CatchUpAsync();
        await pair.First.StopAsync();
        Assert.Contains("belongs to another installation", await RefusalAsync(pair, $"{mixed};Application Name=a"));
        Assert.EndsWith("promote a standby.", await RefusalAsync(pair, At(other.Port, pair.Second.Port)));

        await Bash.RunAsync(
            """ "$bin/pg_dump" "$from" | "$bin/psql" -X -q -1 -v ON_ERROR_STOP=1 -f - "$to" """, other.SocketFolder,
            ("bin", PostgresServer.Programs), ("from", UriOf(pair.Second)), ("to", UriOf(other)));
        await using (var node = await pair.StartNodeAsync($"{mixed};Application Name=b")) await pair.WriteAsync(node);
        Assert.Equal(3L, Ask(other, "SELECT count(*) FROM journal"));

        static string UriOf(PostgresServer server) => $"postgresql://growr@{NameOf(server.Port)}/growr1";
    }

    private static async Task<string> RefusalAsync(ServerPair pair, string database) =>
        (await Assert.ThrowsAsync<UserError>(() => pair.StartNodeAsync(database))).Message;
}
