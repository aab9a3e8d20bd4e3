using Akka.Actor;
using Akka.Cluster;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Host.Node;

namespace Growr.Host.Clustering;

/// <summary>
/// For those who work across organizations. A member's copies of books that others write are some seconds behind, but
/// a list must show what was answered before.
/// </summary>
internal sealed class BooksElsewhere
{
    private readonly GrowrNode _node;

    public BooksElsewhere(GrowrNode node)
    {
        _node = node;
        node.Actors.ActorOf(Props.Create(() => new ShowingActor(node)), Name);
    }

    /// <summary>Brings this member's copies up to date: one statement, and more for books that have grown.</summary>
    /// <exception cref="AskTimeoutException">That is not possible at the moment.</exception>
    public async Task CatchUpAsync()
    {
        var follower = _node.Actors.ActorSelection("/user/book-follower");
        if (!await follower.Ask<bool>(new BookFollowerActor.CatchUpNow(), Deadline))
            throw new AskTimeoutException("The books of other members cannot be read at the moment.");
    }

    /// <summary><see cref="TenantBooks.ShowAsync"/>, on whichever member writes the entity's books.</summary>
    public async Task ShowAsync(EntityId entity, long version)
    {
        if (_node.Homes!.HasSlotOf(entity.Tenant))
        {
            await ShowHereAsync(_node, entity, version);
            return;
        }
        // Only the home answers. The change is stored, so it is no error when it is late or moving.
        await Task.WhenAny(
            from member in Cluster.Get(_node.Actors).State.Members
            select _node.Actors.ActorSelection($"{member.Address}/user/{Name}")
                .Ask<WaitEnded>(new ShowEntry(entity, version), Deadline)
        );
    }

    private static async Task ShowHereAsync(GrowrNode node, EntityId entity, long version)
    {
        // Opens an organization that has just come here.
        await node.Homes!.FindAsync(entity.Tenant);
        await node.BooksOf(entity.Tenant).ShowAsync(entity, version);
    }

    private sealed class ShowingActor : ReceiveActor
    {
        public ShowingActor(GrowrNode node) =>
            Receive<ShowEntry>(show =>
            {
                var asker = Sender;
                if (node.Homes!.HasSlotOf(show.Entity.Tenant))
                    _ = ShowHereAsync(node, show.Entity, show.Version)
                        .PipeTo(asker, success: () => new WaitEnded(), failure: _ => new WaitEnded());
            });
    }

    private const string Name = "showing";
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(10);
}
