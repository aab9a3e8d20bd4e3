using System.Net;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Status;
using Growr.Actors.Swarm;
using Growr.Features.Network;
using Growr.Features.Network.Witnessing;
using Growr.Host.Demo;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Network.Witnessing;

[Slow]
public sealed class FurtherListWitnessTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_witness_keeps_the_first_list_and_the_newest_ones(bool isFetched)
    {
        var clock = new DemoClock(new(2027, 1, 12, 9, 0, 0, TimeSpan.Zero));
        await using var deaf = await LonePeer.StartAsync(new(IPAddress.Loopback, 0));
        await using TestNode mirror = new(clock), issuer = new(clock);
        await mirror.StartAsync(TestNetwork.Usual with { IsMirror = true, Trusted = [issuer.Did] });
        await issuer.StartAsync(TestNetwork.Trusting(mirror.Node) with
        {
            Witnesses = [mirror.Did],
            Address = isFetched ? null : new("127.0.0.1", deaf.Endpoint!.Port),
        });
        if (isFetched) await issuer.Gate.Get<Keeping>().StopAsync();
        var lender = await Lender.FoundAsync(issuer.Gate, hasProject: false);
        const int count = WitnessedLists.FurtherMax + 2;
        issuer.Node.StatusLists.Use(
            lender.Tenant, Enumerable.Range(1, count - 1).Aggregate(new StatusMarks(), (all, _) => all.WithNextList()));
        await lender.ProjectAsync("Dairy goats", isPublic: true);
        await issuer.Gate.Get<OwnOrganizations>().TryListAsync(lender.Tenant);
        await issuer.Gate.Get<OwnManifest>().RenewAsync();

        var did = issuer.Node.Verifiers.SignerOf(lender.Tenant).Did();
        var first = issuer.Node.StatusLists.UriOf(lender.Tenant);
        await Wait.UntilAsync(async () => await IsKeptAsync(0) && await IsKeptAsync(count - 1));
        Assert.Equal((false, true), (await IsKeptAsync(1), await IsKeptAsync(2)));

        async Task<bool> IsKeptAsync(int list) =>
            await mirror.Gate.Get<WitnessedLists>().FindAsync(did, StatusAddress.Of(first, list)) is not null;
    }
}
