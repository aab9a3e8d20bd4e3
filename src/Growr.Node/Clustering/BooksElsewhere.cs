using Akka.Actor;
using Akka.Cluster;
using Akka.Event;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Node.Running;

namespace Growr.Node.Clustering;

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

    /// <summary>
    /// Waits until the books show an entity's events, on whichever member writes them. Readers of copies cannot wait
    /// for what was only promised there.
    /// </summary>
    /// <exception cref="AskTimeoutException">They do not yet. The same command can be sent again.</exception>
    public async Task ShowAsync(EntityId entity, long version)
    {
        if (_node.Homes!.HasSlotOf(entity.Tenant))
        {
            await ShowHereAsync(_node, entity, version);
            return;
        }
        await await Task.WhenAny(
            from member in Cluster.Get(_node.Actors).State.Members
            select _node.Actors.ActorSelection($"{member.Address}/user/{Name}")
                .Ask<WaitEnded>(new ShowEntry(entity, version), Deadline)
        );
    }

    private static async Task ShowHereAsync(GrowrNode node, EntityId entity, long version)
    {
        // Opens an organization that has just come here.
        await node.Homes!.FindAsync(entity.Tenant);
        await node.BooksOf(entity.Tenant).RequireShownAsync(entity, version);
    }

    /// <summary>Only the home answers, and only when its books show the entry.</summary>
    private sealed class ShowingActor : ReceiveActor
    {
        public ShowingActor(GrowrNode node)
        {
            var log = Context.GetLogger();
            Receive<ShowEntry>(show =>
            {
                if (node.Homes!.HasSlotOf(show.Entity.Tenant))
                    _ = AnswerAsync(show, Sender);
            });

            async Task AnswerAsync(ShowEntry show, IActorRef asker)
            {
                try
                {
                    await ShowHereAsync(node, show.Entity, show.Version);
                    asker.Tell(new WaitEnded(), ActorRefs.NoSender);
                }
                catch (Exception late) when (late is AskTimeoutException or KeyNotFoundException)
                {
                    log.Warning(late, "The books do not show {0} yet", show.Entity);
                }
            }
        }
    }

    private const string Name = "showing";
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(10);
}
