using Growr.Actors.Lending;
using Growr.Features.Loans;
using Growr.Host.Tests.Node.Clustering;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Loans;

public sealed class CommitteeFailoverTests(PostgresServer server)
{
    [Fact, Slow, Requires(Need.PostgreSql)]
    public async Task A_vote_and_its_offer_outlive_the_member_that_took_them()
    {
        await using var cluster = new TestCluster(await server.NewDatabaseAsync());
        var first = await cluster.StartAsync(cluster.Settings("one"));
        var desk = await CommitteeDesk.OpenAsync(await Lender.FoundAsync(first.Api.Gate));
        var key = await desk.ApplyAsync();
        await desk.VoteAsync(key, desk.Amina, "60000");

        var second = await cluster.StartAsync(cluster.Settings("two"));
        await AbruptEnd.OfAsync(first.Node, second.Node);
        await Wait.UntilAsync(() => second.Node.Serves(desk.Lender.Tenant));
        desk = desk with { Lender = new(second.Api.Gate, desk.Lender.Tenant) };

        Assert.Equal(LoanStatus.Approved, await desk.VoteAsync(key, desk.Beth));
        var on = (await desk.Lender.LoanAsync(key)).AppliedOn;
        var minute = Assert.Single((await desk.Lender.AskAsync(new ListMinutes(on, on.AddDays(1)))).Edges).Node;
        Assert.Equal((Lender.Kes("60000"), 2), (minute.Offer.Amount, minute.Votes.Length));
    }
}
