using System.Threading.Channels;
using Akka.Actor;
using Growr.Actors.Swarm;

namespace Growr.Node.Running;

/// <summary>Hears what becomes of a node's announcements.</summary>
internal sealed class AnnouncementActor : ReceiveActor
{
    /// <param name="news">Where to tell it.</param>
    /// <param name="firstFault">Is given the first reason why the node could not take part in the DHT, if there is one.</param>
    public AnnouncementActor(ChannelWriter<object> news, TaskCompletionSource<string> firstFault)
    {
        Receive<SwarmEvents.Announced>(announced => news.TryWrite(announced));
        Receive<SwarmEvents.DiscoveryReady>(ready => news.TryWrite(ready));
        Receive<SwarmReplies.AnnounceRefused>(refused => news.TryWrite(refused));
        Receive<SwarmEvents.DiscoveryFailed>(failed =>
        {
            firstFault.TrySetResult(failed.Message);
            news.TryWrite(failed);
        });
        ReceiveAny(_ => { });
    }
}
