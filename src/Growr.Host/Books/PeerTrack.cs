using System.Net;
using Growr.Actors.Swarm;
using Growr.Hypercore.Crypto;
using Growr.Node.Running;

namespace Growr.Host.Books;

/// <summary>A book is asked of one peer: what goes wrong there ends it.</summary>
internal sealed class PeerTrack(CoreKey book, IPEndPoint peer) : BookTrack
{
    public override bool IsSettled => true;

    public override bool WantsPeers => false;

    public override string Progress => "";

    public override void Hear(object news, bool isPatient, Action<string> tell)
    {
        switch (news)
        {
            case SwarmEvents.CoreClosed { WasRejected: true }: throw new UserError(
                $"{peer} does not offer book {book}. Check the key; a node offers its public books only.");
            case SwarmEvents.PeerUnreachable unreachable when !isPatient: throw new UserError(
                $"{peer} cannot be reached: {unreachable.Message}. Check the address and that the node runs.");
            case SwarmEvents.PeerGone { Ending: PeerEnding.Violated violated }: throw new UserError(
                $"{peer} broke the protocol ({violated.Reason}); what it sent was not stored. Ask another peer.");
            case SwarmEvents.PeerGone when !isPatient: throw new UserError(
                $"{peer} closed the connection before the book was complete. Try again, or ask another peer.");
            case SwarmEvents.PeerGone: tell($"{peer} has disconnected; trying to reach it again"); break;
        }
    }

    public override UserError Silence(TimeSpan patience, ulong held, ulong expected) =>
        new($"{peer} sent nothing of book {book} for {patience.TotalSeconds:0} s. Check the key and the peer.");

    public override UserError NotGiven(ulong block, TimeSpan patience) =>
        new($"{peer} did not give block {block} of book {book} for {patience.TotalSeconds:0} s. Try again, or ask another peer.");
}
