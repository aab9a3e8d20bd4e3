using Akka.Actor;
using Akka.Cluster.Tools.PublishSubscribe;
using Growr.Actors.Common;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Clustering;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Clustering;

/// <summary>A cooperative on a cluster of two, whose ways of learning from each other can be turned off.</summary>
public sealed class TwoMembers(PostgresServer server) : IAsyncLifetime
{
    private TestCluster _cluster = null!;
    private GrowrNode _first = null!;
    private ApiClient _ofFirst = null!;

    internal LendingHouse House { get; private set; } = null!;

    internal GrowrNode[] Nodes => [_first, House.Node];

    public async ValueTask InitializeAsync()
    {
        _cluster = new TestCluster(await server.NewDatabaseAsync());
        House = new LendingHouse { Changed = usual => _cluster.Settings("kisumu") with { Clock = usual.Clock } };
        (_first, var api) = await _cluster.StartAsync(_cluster.Settings("busia") with { Clock = House.Clock });
        _ofFirst = new ApiClient(api.Endpoint);
    }

    public async ValueTask DisposeAsync()
    {
        await House.DisposeAsync();
        await _cluster.DisposeAsync();
    }

    internal ApiClient PublicAt(GrowrNode node) => node == _first ? _ofFirst : House.Public;

    internal async Task<(GrowrNode Home, GrowrNode Away)> PlacesOfAsync(TenantId tenant) =>
        await House.Node.Homes!.FindAsync(tenant) is null ? (House.Node, _first) : (_first, House.Node);

    /// <summary>A new organization that does not live on the same member as another tenant.</summary>
    internal async Task<(TenantId Id, ApiClient Admin)> ApartFromAsync(TenantId other)
    {
        for (var tries = 0; ; tries++)
        {
            Assert.True(tries < 30, "All organizations live on one member.");
            var (id, admin) = await House.OrganizationAsync(House.NewCommand());
            if (await PlacesOfAsync(new TenantId(id)) != await PlacesOfAsync(other))
                return (new TenantId(id), admin);
        }
    }

    internal async Task LearnByAsync(bool news, bool looks)
    {
        foreach (var node in Nodes)
        {
            var (gossip, mediator) = (node.Gossip!, DistributedPubSub.Get(node.Actors).Mediator);
            await gossip.News.GracefulStop(Patience);
            gossip.StartNews(looks ? TimeSpan.FromMilliseconds(200) : TimeSpan.FromHours(1));
            await gossip.News.Ask<ActorIdentity>(new Identify(0), Patience);
            await mediator.Ask(
                news ? new Subscribe(MemberNews.Topic, gossip.News) : new Unsubscribe(MemberNews.Topic, gossip.News),
                Patience
            );
        }
        if (news)
            await Task.WhenAll(HearsAsync(_first, House.Node), HearsAsync(House.Node, _first));
    }

    // Members learn of each other's subscriptions by gossip.
    private static async Task HearsAsync(GrowrNode listener, GrowrNode speaker)
    {
        var probe = new MemberNews([EntityId.Parse($"none/projects/{Ids.NewRandom()}")], OfOrganizations: false);
        using var inbox = Inbox.Create(listener.Actors);
        listener.Actors.EventStream.Subscribe(inbox.Receiver, typeof(MemberNews));
        await Wait.UntilAsync(async () =>
        {
            DistributedPubSub.Get(speaker.Actors).Mediator.Tell(new Publish(MemberNews.Topic, probe));
            inbox.Receiver.Tell("end");
            while (await inbox.ReceiveAsync(Patience) is MemberNews heard)
                if (heard.Entities.Contains(probe.Entities[0]))
                    return true;
            return false;
        });
    }

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);
}
