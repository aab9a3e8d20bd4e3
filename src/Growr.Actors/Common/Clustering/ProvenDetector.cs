using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Akka.Actor;
using Akka.Configuration;
using Akka.Event;
using Akka.Remote;

namespace Growr.Actors.Common;

/// <summary>Tells from heartbeats whether a member can be reached, and believes a proof that it is dead.</summary>
public sealed class ProvenDetector(Config config, EventStream events) : PhiAccrualFailureDetector(config, events)
{
    private static readonly ConditionalWeakTable<EventStream, ConcurrentDictionary<string, bool>> Proofs = [];

    private readonly ConcurrentDictionary<string, bool> _dead = Proofs.GetOrCreateValue(events);

    public override bool IsAvailable => !_dead.ContainsKey(Address) && base.IsAvailable;

    /// <summary>A process that lives at this address again is believed, too.</summary>
    public override void HeartBeat()
    {
        _dead.TryRemove(Address, out _);
        base.HeartBeat();
    }

    /// <summary>Tells the detectors of an actor system that nobody is at an address any more.</summary>
    internal static void Believe(ActorSystem system, Address dead) =>
        Proofs.GetOrCreateValue(system.EventStream)[dead.ToString()] = true;
}
