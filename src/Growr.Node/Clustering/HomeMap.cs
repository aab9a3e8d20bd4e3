using System.Collections.Concurrent;
using Akka.Actor;
using Growr.Actors.Common;

namespace Growr.Node.Clustering;

/// <summary>What this member knows of the homes. <see cref="HomeFinderActor"/> writes it; any thread reads.</summary>
internal sealed class HomeMap
{
    public IReadOnlyList<Slot> Slots { get; } =
        [.. Enumerable.Range(0, EntityExtractor.ShardsMax).Select(_ => new Slot())];

    /// <summary>The members that take requests.</summary>
    public ConcurrentDictionary<Address, IActorRef> Ready { get; } = [];

    internal sealed class Slot
    {
        /// <summary>Where its home takes requests; null while that is not known.</summary>
        public Uri? Door { get; set; }

        /// <summary>Its home has answered.</summary>
        public Signal Found { get; } = new();

        /// <summary>It has a new home: what was on its way to the former one is lost.</summary>
        public Signal Moved { get; } = new();
    }
}
