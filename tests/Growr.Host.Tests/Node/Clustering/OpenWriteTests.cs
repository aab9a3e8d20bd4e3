using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Npgsql;

namespace Growr.Host.Tests.Node.Clustering;

/// <summary>The home of an organization moves while its entities write.</summary>
public sealed class OpenWriteTests(PostgresServer server)
{
    private const int Earlier = 16, All = 48;

    [Fact, Slow, Requires(Need.PostgreSql)]
    public async Task Each_acknowledged_repayment_is_once_in_its_loan_its_payment_and_the_funding_account()
    {
        await using var cluster = new TestCluster(await server.NewDatabaseAsync());
        await using var house = new LendingHouse
        {
            Changed = usual => cluster.Settings("kisumu") with { Clock = usual.Clock },
        };
        var (tenant, home) = (new TenantId(house.Organization), house.Node);
        var (borrower, person) = await house.BorrowerAsync("+254739270003");
        var key = await house.AppliedAsync(borrower, person);
        await house.PaidOutAsync(borrower, key);
        var loan = (await home.Lending.Find(tenant, new(key)))!;
        var repayments = Enumerable.Range(0, All).Select(number => CrowdTests.Repayment(tenant, loan, number)).ToList();
        var (next, _) = await cluster.StartAsync(cluster.Settings("busia") with { Clock = house.Clock });
        Assert.Null(await home.Homes!.FindAsync(tenant));
        var sent = repayments[..Earlier].ConvertAll(home.Payments.Send);
        Assert.Empty((await Task.WhenAll(sent)).OfType<Replies.Refused>());

        await using (var disk = await StallAsync(cluster.Database, FundingGateway.IdOf(tenant, loan.ProjectKey)))
        {
            sent.AddRange(repayments[Earlier..].Select(home.Payments.Send));
            await Wait.UntilAsync(() => disk.Rows(Stalled, _ => true) is not []);
            await AbruptEnd.OfAsync(home, next);
        }

        var acknowledged = repayments.Where((_, number) =>
            sent[number] is { IsCompletedSuccessfully: true, Result: not Replies.Refused });
        Assert.Equal(repayments[..Earlier], acknowledged);
        Assert.All(repayments[..Earlier], AssertStoredOnce(next, tenant));

        await Task.WhenAll(repayments.Select(repayment =>
            Wait.ForAsync(() => next.Payments.Send(repayment), reply => reply is not Replies.Refused)));
        Assert.All(repayments, AssertStoredOnce(next, tenant));
    }

    private static Action<PaymentCommands.AddRepayment> AssertStoredOnce(GrowrNode node, TenantId tenant)
    {
        var events = node.Journal.Read(tenant, 0, int.MaxValue).Select(stored => stored.Event).ToList();
        return repayment =>
        {
            var key = new PaymentKey(repayment.EntityId.Key);
            Assert.Single(events.OfType<LoanEvents.RepaymentRegistered>(), one => one.PaymentKey == key);
            Assert.Single(events.OfType<PaymentEvents.PaymentConfirmed>(), one => one.PaymentKey == key);
            Assert.Single(events.OfType<FundingEvents.CollectionRegistered>(), one => one.PaymentKey == key);
        };
    }

    /// <summary>The writes of an entity on its present member hang until the connection ends, and then fail.</summary>
    private static async Task<NpgsqlConnection> StallAsync(string database, EntityId entity)
    {
        var connection = new NpgsqlConnection($"{database};Pooling=false");
        await connection.OpenAsync();
        var writer = connection.Rows(
            "SELECT writer_uuid FROM journal WHERE persistence_id = @p1", row => row.GetString(0), $"{entity}")[0];
        connection.Run($"""
            SELECT pg_advisory_lock({Gate});
            CREATE FUNCTION stall() RETURNS trigger LANGUAGE plpgsql
            AS 'BEGIN PERFORM pg_advisory_xact_lock({Gate}); RAISE disk_full; END';
            CREATE TRIGGER stall BEFORE INSERT ON journal FOR EACH ROW
            WHEN (NEW.persistence_id = '{entity}' AND NEW.writer_uuid = '{writer}') EXECUTE FUNCTION stall()
            """);
        return connection;
    }

    private const string Gate = "4848";

    private const string Stalled = $"SELECT 1 FROM pg_locks WHERE locktype = 'advisory' AND objid = {Gate} "
        + "AND NOT granted";
}
