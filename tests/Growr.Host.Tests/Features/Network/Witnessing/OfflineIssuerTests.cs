using System.Net;
using Growr.Features.Network;
using Growr.Features.Network.Witnessing;
using Growr.Host.Demo;
using Growr.Host.Tests.Features.Network.Watching;

namespace Growr.Host.Tests.Features.Network.Witnessing;

[Slow]
public sealed class OfflineIssuerTests
{
    [Fact]
    public async Task A_witness_fetches_the_list_of_a_did_web_each_day_and_gives_it_while_the_issuer_is_away()
    {
        var (clock, port) = (new DemoClock(new(2027, 1, 12, 9, 0, 0, TimeSpan.Zero)), FreePort.Find());
        await using TestNode mirror = new(clock), reader = new(clock), issuer = new(clock)
        {
            Changed = on => on with { Http = new(IPAddress.Loopback, port), PublicUrl = $"http://localhost:{port}" },
        };
        await issuer.StartAsync(new("test") { Witnesses = [mirror.Did] });
        await (await issuer.OperatorAsync()).DataAsync("""
            mutation { createOrganization(commandId: "make", organization: { name: "Kisumu", legalName: "Kisumu",
              kind: COOPERATIVE, country: "KE", timeZone: "Africa/Nairobi", currency: "KES" }) { id } }
            """);
        var tenant = issuer.Node.Organizations.Single().Id;
        // The issuer hands nothing over, so the witness has to fetch.
        await issuer.Gate.Get<Keeping>().StopAsync();
        await issuer.Gate.Get<OwnOrganizations>().TryListAsync(tenant);
        await issuer.Gate.Get<OwnManifest>().RenewAsync();
        var (did, uri) = (issuer.Node.Identities.WebNameOf(tenant)!, issuer.Node.StatusLists.UriOf(tenant));
        Assert.Null(await issuer.Gate.Get<OwnStatusLists>().SignAsync(tenant, did, $"{uri}/other"));
        await mirror.StartAsync(TestNetwork.Trusting(issuer.Node) with { IsMirror = true });
        await reader.StartAsync(TestNetwork.Trusting(issuer.Node, mirror.Node));
        await mirror.Gate.VisitAsync(issuer.Did);
        await reader.Gate.VisitAsync(issuer.Did);
        await reader.Gate.VisitAsync(mirror.Did);
        var lists = mirror.Gate.Get<WitnessedLists>();
        var first = (await lists.FindAsync(did, uri))!;

        clock.Advance(TimeSpan.FromDays(1));
        await mirror.Gate.VisitAsync(issuer.Did);
        var second = await lists.FindAsync(did, uri);
        var known = await mirror.Gate.Get<KnownOrganizations>().AllAsync();
        await lists.TakeAsync(known.Single(), [first, second![..^8] + first[^8..]]);
        Assert.Equal(second, await lists.FindAsync(did, uri));
        Assert.NotNull(await ReadAsync());
        await issuer.StopAsync();
        // The reader's own copy has lasted 12 hours, and the witness's first token is now too old.
        clock.Advance(TimeSpan.FromHours(13));
        Assert.NotNull(await ReadAsync());
        clock.Advance(TimeSpan.FromHours(23));
        Assert.Null(await ReadAsync());

        async Task<string?> ReadAsync()
        {
            await reader.Node.Verifiers.Foreign.LearnListAsync(uri, did);
            return reader.Node.Verifiers.Foreign.FindList(uri, did);
        }
    }
}
