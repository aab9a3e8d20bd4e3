using Akka.Actor;
using Akka.Cluster;
using Akka.Event;
using Microsoft.Extensions.Hosting;

namespace Growr.Features.Network.Guests;

/// <summary>
/// Brings an investor's call to the home of its organization, the one member whose books are up to date. It keeps
/// nothing: a call that is lost on the way is sent again by the investor's node.
/// </summary>
internal sealed class GuestRelay(GrowrNode node, OwnNetwork network, GuestDesk desk) : IHostedService
{
    private IActorRef? _receiver;

    /// <exception cref="AskTimeoutException">The home is away or moving. It may have done what was asked.</exception>
    public async Task<GuestAnswer> AskAsync(GuestCall call)
    {
        if (node.Homes is not { } homes || await homes.FindAsync(call.Tenant) is null)
            return await desk.AnswerAsync(call);
        try
        {
            return await await Task.WhenAny(
                from member in Cluster.Get(node.Actors).State.Members
                select node.Actors.ActorSelection($"{member.Address}/user/{Name}")
                    .Ask<GuestAnswer>(call, GrowrNode.Deadline));
        }
        catch (AskTimeoutException)
        {
            homes.Forget(call.Tenant);
            throw;
        }
    }

    public Task StartAsync(CancellationToken cancellationToken)
    {
        if (network.IsOn && node.Homes is not null)
            _receiver = node.Actors.ActorOf(Props.Create(() => new Receiver(node, desk)), Name);
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken)
    {
        _receiver?.Tell(PoisonPill.Instance, ActorRefs.NoSender);
        return Task.CompletedTask;
    }

    /// <summary>Only the home answers.</summary>
    private sealed class Receiver : ReceiveActor
    {
        public Receiver(GrowrNode node, GuestDesk desk)
        {
            var log = Context.GetLogger();
            Receive<GuestCall>(call =>
            {
                var asker = Sender;
                if (node.Homes!.HasSlotOf(call.Tenant))
                    _ = Task.Run(() => AnswerAsync(call)).PipeTo(asker, failure: Failed);
            });

            // Looking for the home opens an organization that has just come here.
            async Task<GuestAnswer> AnswerAsync(GuestCall call) => await node.Homes!.FindAsync(call.Tenant) is null
                ? await desk.AnswerAsync(call)
                : new(null, PeerCalls.NotNow);

            GuestAnswer Failed(Exception fault)
            {
                log.Warning("The call of an investor failed and is sent again ({0})", fault.GetType().Name);
                return new(null, PeerCalls.NotNow);
            }
        }
    }

    private const string Name = "guests";
}
