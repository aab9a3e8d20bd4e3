using Growr.Actors.Lending;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Host.Tests.Node.Clustering;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Loans;

public sealed class CommitteeFailoverTests(PostgresServer server)
{
    [Fact, Slow, Requires(Need.PostgreSql)]
    public async Task A_vote_its_offer_and_owed_charges_outlive_the_member_that_took_them()
    {
        await using var cluster = new TestCluster(await server.NewDatabaseAsync());
        var first = await cluster.StartAsync(cluster.Settings("one"));
        var desk = await CommitteeDesk.OpenAsync(await Lender.FoundAsync(first.Api.Gate), CommitteeDesk.Charged);
        await desk.LendAsync("30000");
        var key = await desk.ApplyAsync();
        await desk.VoteAsync(key, desk.Amina, "60000");

        var second = await cluster.StartAsync(cluster.Settings("two"));
        await AbruptEnd.OfAsync(first.Node, second.Node);
        await Wait.UntilAsync(() => second.Node.Serves(desk.Lender.Tenant));
        desk = desk with { Lender = new(second.Api.Gate, desk.Lender.Tenant) };

        Assert.Equal(LoanStatus.Approved, await desk.VoteAsync(key, desk.Beth, "60000"));
        var on = (await desk.Lender.LoanAsync(key)).AppliedOn;
        var minutes = await desk.Lender.AskAsync(new ListMinutes(on, on.AddDays(1)));
        var minute = Assert.Single(minutes.Edges, edge => !edge.Node.Votes.IsEmpty).Node;
        var owed = await desk.Lender.AskAsync(new ListChargesOwed());
        Assert.Equal([Lender.Kes("120"), Lender.Kes("300")], owed.Select(one => one.Amount));
        Assert.Equal((Lender.Kes("60000"), 2), (minute.Offer.Amount, minute.Votes.Length));
    }
}
