using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Tools.PublishSubscribe;
using Growr.Actors.Common;
using Growr.Node.Running;

namespace Growr.Node.Clustering;

/// <summary>What a member learns from the others and tells them, wired: news and the directory.</summary>
internal sealed class MemberGossip
{
    private readonly GrowrNode _node;
    private readonly OrganizationRows _organizations;
    private readonly NewsReader _reader;

    /// <param name="node">Has joined its cluster.</param>
    /// <param name="folder">Of the node.</param>
    /// <param name="newest">The journal's newest offset before the node read anything.</param>
    public MemberGossip(GrowrNode node, NodeFolder folder, long newest)
    {
        (_node, _organizations) = (node, (OrganizationRows)folder.Organizations);
        Database = folder.Journal;
        _reader = new NewsReader(node, folder, new MissedNews(Database, newest, TimeProvider.System));
        var mediator = DistributedPubSub.Get(node.Actors).Mediator;
        _organizations.Stored = () =>
            mediator.Tell(new Publish(MemberNews.Topic, new MemberNews([], OfOrganizations: true)));
        StartNews(BetweenLooks);
        Books = new BooksElsewhere(node);
        var identity = node.Keys.Writer($"identity/{node.Settings.Member!.Name}").KeyPair;
        var (own, nodeKey) = (MemberEntry.Of(node, identity.PublicKey), node.Keys.Writer("identity").KeyPair);
        Directory = new MemberDirectory(nodeKey.PublicKey, node.Settings.Clock.Unchecked);
        node.Actors.ActorOf(Props.Create(() => new DirectoryActor(Directory, own, identity, nodeKey)), "directory");
    }

    public Database Database { get; }

    public MemberDirectory Directory { get; }

    public BooksElsewhere Books { get; }

    public IActorRef News { get; private set; } = ActorRefs.Nobody;

    /// <summary>Whether this member does what only one should. For a moment none or two may think so.</summary>
    public bool IsOldest
    {
        get
        {
            var cluster = Cluster.Get(_node.Actors);
            var oldest = cluster.State.Members.Where(one => one.Status == MemberStatus.Up).Min(Member.AgeOrdering);
            return cluster.SelfUniqueAddress.Equals(oldest?.UniqueAddress);
        }
    }

    /// <summary>Asks the database instead of waiting for news.</summary>
    /// <exception cref="StorageException">The database is away.</exception>
    public bool IsSuspendedNow(TenantId tenant)
    {
        _organizations.Refresh();
        return _node.IsSuspended(tenant);
    }

    /// <summary>Learns now what other members have written of all organizations and their books.</summary>
    /// <exception cref="StorageException">The database is away.</exception>
    /// <exception cref="AskTimeoutException">The books are not up to date yet.</exception>
    public async Task CatchUpAsync()
    {
        await _reader.LearnOrganizationsAsync();
        await Books.CatchUpAsync();
    }

    internal void StartNews(TimeSpan betweenLooks) =>
        News = _node.Actors.ActorOf(Props.Create(() => new MemberNewsActor(_reader, betweenLooks)));

    private static readonly TimeSpan BetweenLooks = TimeSpan.FromSeconds(5);
}
