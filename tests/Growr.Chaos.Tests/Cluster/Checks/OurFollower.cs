using System.Net;
using System.Text.Json;
using Akka.Actor;
using Growr.Actors.Feeds;
using Growr.Actors.Swarm;
using Growr.Hypercore;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>Follows books with our own replication, and prints their heads as tests/peers/witness.mjs does.</summary>
internal static class OurFollower
{
    public const string Command = "follow-books";

    /// <summary>Runs until its process is killed.</summary>
    public static async Task<int> RunAsync(string[] books, string[] peers)
    {
        using var keys = KeyStore.Ephemeral();
        using var storage = new MemoryCoreStorage();
        using var system = ActorSystem.Create("follower", FeedDispatcher.Hocon);
        var shared = new SharedCores();
        var feeds = system.ActorOf(
            FeedCatalogActor.Props(storage, keys, shared, new FeedQuarantine(Path.GetTempPath())));
        var settings = new SwarmSettings { Identity = keys.Writer("own").KeyPair, Published = shared, ListenOn = null };
        var swarm = system.ActorOf(SwarmActor.Props(settings, feeds));
        var follower = system.ActorOf(Props.Create(() => new HeadPrinter(swarm)));
        swarm.Tell(new SwarmCommands.Subscribe(), follower);
        foreach (var book in books)
        {
            Assert.True(CoreKey.TryParse(book, out var key));
            follower.Tell(await swarm.Ask<SwarmReplies.Following>(new SwarmCommands.Follow(key, IsShared: false)));
        }
        foreach (var peer in peers)
            swarm.Tell(new SwarmCommands.Dial(IPEndPoint.Parse(peer)));
        await system.WhenTerminated;
        return 1;
    }

    private sealed class HeadPrinter : ReceiveActor
    {
        public HeadPrinter(IActorRef swarm)
        {
            var books = new Dictionary<CoreKey, ICoreReader>();
            Receive<SwarmReplies.Following>(following => books.Add(following.CoreKey, following.Core));
            Receive<SwarmEvents.CoreDownloaded>(news =>
            {
                if (books.GetValueOrDefault(news.CoreKey)?.Head is { LengthBlocks: > 0 } head)
                    Print(new Head(
                        "ours", news.CoreKey.ToHex(), (int)head.LengthBlocks, head.TreeHash.ToHex(), (int)head.Fork));
            });
            // Pauses between tries would grow, and the first heads after a fault are the ones that matter.
            Receive<SwarmEvents.RedialPlanned>(planned => planned.Delay > TimeSpan.FromSeconds(2), planned =>
            {
                swarm.Tell(new SwarmCommands.HangUp(planned.Peer));
                swarm.Tell(new SwarmCommands.Dial(planned.Peer));
            });
            ReceiveAny(news =>
            {
                if (news is SwarmEvents.CoreInConflict or SwarmEvents.CoreForked or SwarmEvents.CoreReorganized
                    || (news is SwarmEvents.PeerGone { Ending: PeerEnding.Violated ended } && !IsSlow(ended.Reason)))
                    Print(new { conflict = $"{news}" });
            });
        }

        // A member that is frozen or cut off has not lied.
        private static bool IsSlow(Violation reason) =>
            reason is Violation.PeerSilent or Violation.HandshakeTimeout or Violation.FrameTimeout;

        private static void Print(object news) => Console.WriteLine(JsonSerializer.Serialize(news));
    }
}
