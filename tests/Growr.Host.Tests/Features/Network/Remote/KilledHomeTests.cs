using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Host.Commands;
using Growr.Host.Tests.Support;
using Npgsql;

namespace Growr.Host.Tests.Features.Network.Remote;

/// <summary>A fund that is a cluster of two processes on PostgreSQL.</summary>
[Requires(Need.PostgreSql, Need.Deep)]
public sealed class KilledHomeTests(PostgresServer server)
{
    [Fact]
    public async Task Killing_the_home_of_the_investors_loses_no_step()
    {
        await using var pair = new KilledPair();
        var database = await server.NewDatabaseAsync();
        var office = await pair.OpenLenderAsync(NetworkCommand.DidOf(pair.In("key")));
        await StartAsync(pair.Fund);
        var gateway = pair.Fund;
        var investor = await Office.InvestorAsync(await gateway.OperatorAsync(), () => gateway.Public, pair.Clock);
        await StartAsync(pair.Second);
        var deal = await (await office.OfferAsync(investor)).GoAsync(Move.Request, Move.Approve);

        await KillHomeAsync(Move.Accept, isDelivered: false);
        await Other(gateway).StartAsync();
        await KillHomeAsync(Move.Sign, isDelivered: true);

        await deal.GoAsync(Move.Countersign, Move.RepayRest);
        await deal.IsSettledOnceAsync();

        async Task KillHomeAsync(Move move, bool isDelivered)
        {
            var home = HomeIn(database) == NameOf(pair.Fund) ? pair.Fund : pair.Second;
            gateway = Other(home);
            await pair.KillAtAsync(deal, move, home, isDelivered);
            // Nobody asks the fund meanwhile: the new home finds the step by itself.
            await Wait.UntilAsync(() => HomeIn(database) == NameOf(gateway));
            await Wait.UntilAsync(() => deal.IsStoredAsync(move));
            await deal.ArrivesAsync(move);
        }

        NodeProcess Other(NodeProcess member) => member == pair.Fund ? pair.Second : pair.Fund;

        Task StartAsync(NodeProcess member) => member.StartAsync(
        [
            .. pair.Joining, "--database", database, "--key-file", pair.In("key/primary.key"),
            "--member", NameOf(member), "--cluster", $"127.0.0.1:{FreePort.Find()}",
        ]);
    }

    private static string NameOf(NodeProcess member) => Path.GetFileName(member.Data);

    private static string HomeIn(string database)
    {
        using var connection = new NpgsqlConnection(database);
        connection.Open();
        return connection.Rows("SELECT member FROM growr_home WHERE slot = @p1", row => row.GetString(0),
            EntityExtractor.ShardOf(MembershipRules.Node)).Single();
    }
}
