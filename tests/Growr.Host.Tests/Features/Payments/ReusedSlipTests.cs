using Growr.Actors.Common;
using Growr.Features.Funding;
using Growr.Features.Payments;
using Growr.Host.Tests.Features.Accounting;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Payments;

[Collection(typeof(PostgreSqlNodes))]
public sealed class ReusedSlipTests(PostgreSqlApiNode api)
{
    [Fact]
    public async Task A_slip_waits_for_another_member_and_is_refused_if_that_has_entered_the_same_money()
    {
        var lender = await Lender.FoundAsync(api.Gate, number: Lender.NextNumber());
        var today = (await api.Node.Dates.OfAsync(lender.Tenant))!.Value;
        var database = (PostgresDatabase)api.Node.Folder.Journal;
        var turn = new DatabaseLock(Locks.References, EntityExtractor.ShardOf(lender.Tenant));
        var waiting = $"SELECT 1 FROM pg_locks WHERE classid = {Locks.References} AND NOT granted";
        var capital =
            new IncomingFunding { SourceId = "own", Amount = Lender.Kes("900"), Proof = "FT31", ValueDate = today };
        var slip = new WithdrawCash(Lender.Kes("900"), "FT31", today, ReusesReference: true);
        Task entered;

        await using (await database.HoldBrieflyAsync(turn))
        {
            entered = lender.DoAsync(slip);
            await Wait.UntilAsync(() => database.Use(connection => connection.Scalar(waiting)) is not null);
            await lender.DoAsync(new Fund(lender.Project, capital));
        }

        await LedgerHouse.RefusesAsync(Codes.Duplicate, entered);
    }
}
