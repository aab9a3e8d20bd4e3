using Akka.Actor;
using Growr.Hypercore.Crypto;

namespace Growr.Actors.Feeds;

/// <summary>
/// Whether the stored bytes of one core are to be believed. Its readers, on any thread, say what looks wrong; its feed, which
/// alone changes the core, looks again and decides. Once condemned, a core stays so until a person mends it.
/// </summary>
internal sealed class CoreGuard(CoreKey key, FeedQuarantine quarantine, IActorRef catalog)
{
    private volatile bool _isCondemned;
    private volatile string? _standstill;

    public bool IsSound => !_isCondemned;

    /// <summary>What whoever asks for a condemned core is told.</summary>
    public string Explanation => quarantine.Explain(key);

    /// <summary>Has the feed look at a tree node and what stands above and below it.</summary>
    public void Suspect(ulong nodeIndex)
    {
        if (IsSound) catalog.Tell(new FeedCommands.Suspect(key, nodeIndex), ActorRefs.NoSender);
    }

    /// <summary>Puts the core into quarantine; to be called by its feed and its catalog only.</summary>
    /// <exception cref="IOException">The disk refuses the note; the core is in quarantine all the same, until the node ends.</exception>
    public void Condemn(string found)
    {
        _isCondemned = true;
        CoresOutOfService.Add(key);
        quarantine.Add(key, found);
    }

    /// <summary>The core is written by this node, and takes nothing more although its bytes are sound.</summary>
    public void StandStill(string why)
    {
        _standstill = why;
        CoresOutOfService.Add(key);
    }

    /// <summary>The core leaves the disk. A reader that still has it must not take it for an empty one.</summary>
    public void Close() => _standstill = $"Core {key} is no longer on this disk.";

    /// <exception cref="CoreOutOfServiceException">The core is condemned or stands still.</exception>
    public void EnsureInService()
    {
        if (_isCondemned) throw new CoreOutOfServiceException(Explanation);
        if (_standstill is { } why) throw new CoreOutOfServiceException(why);
    }
}
