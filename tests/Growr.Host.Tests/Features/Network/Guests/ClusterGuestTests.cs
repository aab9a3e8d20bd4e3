using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace.Partners;
using Growr.Actors.Swarm;
using Growr.Features.Network;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Node.Clustering;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using static Growr.Host.Tests.Features.Network.Guests.TestGuest;

namespace Growr.Host.Tests.Features.Network.Guests;

[Slow, Requires(Need.PostgreSql)]
public sealed class ClusterGuestTests(PostgresServer server)
{
    [Fact]
    public async Task A_member_passes_calls_to_the_home_and_serves_the_book_that_each_home_writes_on()
    {
        await using var cluster = new TestCluster(await server.NewDatabaseAsync());
        var door = cluster.Settings("door", MemberRoles.Gateway, MemberRoles.Swarm).In(TestNetwork.Usual);
        await using var house = new LendingHouse { Changed = usual => door with { Clock = usual.Clock } };
        var home = await cluster.StartAsync(Home("first"));
        await using var peer = await LonePeer.StartAsync();
        var guest = await OfAsync(house, peer.Peers);
        Assert.False(house.Node.Serves(new(house.Organization)));
        await AskAsPartnerAsync(house, guest);
        await guest.AskAsync(house.Project, "ask");
        Assert.Equal(Codes.Duplicate, await CodeAsync(() => guest.AskAsync(house.Project)));
        await guest.FundedAsync(house.Project);
        var book = await guest.FollowAsync(house.Project);
        var loan = await RunningLoan.InAsync(house, house.Project);
        using var live = (await guest.Line.OpenAsync(book, Stop))!;
        await loan.RepayAsync("500");
        await FollowLoansTests.ShowsAsync(live, loan, "500.00");
        var held = live.Core.Head.LengthBlocks;

        var next = await cluster.StartAsync(Home("second"));
        await cluster.EndAsync(home);
        guest = await OfAsync(house, peer.Peers) with { Key = guest.Key };
        await Wait.UntilAsync(async () => await Record.ExceptionAsync(guest.StatementAsync) is null);
        Assert.Single((await guest.AskAsync(house.Project, "ask")).Intents);
        Assert.Equal(book, await guest.FollowAsync(house.Project));
        using var copy = (await guest.Line.OpenAsync(book, Stop))!;
        // The loan becomes late.
        await new EndOfDay(next.Node, new(house.Organization)).CloseAsync(new(2026, 2, 20));
        await copy.GrownAsync(held, Stop).WaitAsync(TimeSpan.FromSeconds(60), Stop);

        NodeSettings Home(string name) =>
            cluster.Settings(name, MemberRoles.Tenants).In(TestNetwork.Usual) with { Clock = house.Clock };
    }

    private static async Task AskAsPartnerAsync(LendingHouse house, TestGuest guest)
    {
        var other = house.Node.Identities.KeyOf(house.Node.Organizations.Single(one => one.Name == "Nakuru").Id);
        await house.Admin.DataAsync(Mutation("setPartner", $"organizationDid: \"{other.Did()}\""));
        var consent = DebtConsent.Sign(other.Did(), "n", house.Node.Now, guest.Key);
        var call = new PartnerCall(other.Did(), guest.Organization, "debts", new(Consent: consent.Text), guest.Peer);
        var answer = await guest.Line.CallAsync<SignedDebts>("debts", new { Call = call.Sign(other) }, null, Stop);
        Assert.NotNull(DebtStatement.Read(answer.Debts, guest.Organization, other.Did(), consent));
    }
}
