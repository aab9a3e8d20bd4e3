using Akka.Actor;
using Akka.Cluster;
using Akka.Event;
using Growr.Features.Network.Partners;
using Microsoft.Extensions.Hosting;

namespace Growr.Features.Network.Guests;

/// <summary>
/// Brings the call of an investor or a partner to the home of its organization, the one member whose books are up to
/// date. It keeps nothing, so the caller must send a lost call again.
/// </summary>
internal sealed class GuestRelay(GrowrNode node, GuestDesk guests, PartnerDesk partners) : IHostedService
{
    private IActorRef? _receiver;

    /// <exception cref="AskTimeoutException">The home is away or moving. It may have done what was asked.</exception>
    public async Task<GuestAnswer> AskAsync(IHomeCall call)
    {
        if (node.Homes is not { } homes || await homes.FindAsync(call.Tenant) is null)
            return await AnswerHereAsync(call);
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
        if (node.Homes is not null)
            _receiver = node.Actors.ActorOf(Props.Create(() => new Receiver(node, this)), Name);
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken)
    {
        _receiver?.Tell(PoisonPill.Instance, ActorRefs.NoSender);
        return Task.CompletedTask;
    }

    private Task<GuestAnswer> AnswerHereAsync(IHomeCall call) =>
        call is PartnerQuestion question ? partners.AnswerAsync(question) : guests.AnswerAsync((GuestCall)call);

    /// <summary>Only the home answers.</summary>
    private sealed class Receiver : ReceiveActor
    {
        public Receiver(GrowrNode node, GuestRelay relay)
        {
            var log = Context.GetLogger();
            Receive<IHomeCall>(call =>
            {
                var asker = Sender;
                if (node.Homes!.HasSlotOf(call.Tenant))
                    _ = Task.Run(() => AnswerAsync(call)).PipeTo(asker, failure: Failed);
            });

            // Looking for the home opens an organization that has just come here.
            async Task<GuestAnswer> AnswerAsync(IHomeCall call) => await node.Homes!.FindAsync(call.Tenant) is null
                ? await relay.AnswerHereAsync(call)
                : new(null, PeerCalls.NotNow);

            GuestAnswer Failed(Exception fault)
            {
                log.Warning("The call of an investor or a partner failed ({0})", fault.GetType().Name);
                return new(null, PeerCalls.NotNow);
            }
        }
    }

    private const string Name = "guests";
}
