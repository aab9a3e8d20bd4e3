using Akka.Actor.Setup;

namespace Growr.Actors.Common;

/// <summary>Decides whether a replay goes on behind a missing event. Without it, every replay does.</summary>
/// <param name="isAccepted">Is asked on a thread of the pool, and may block.</param>
public sealed class HoleCheck(Func<EntityId, bool> isAccepted) : Setup
{
    internal bool IsAccepted(EntityId entity) => isAccepted(entity);

    /// <exception cref="InvalidDataException">The entity must not be loaded.</exception>
    internal void RequireAccepted(EntityId entity)
    {
        if (!isAccepted(entity)) throw new InvalidDataException($"The journal lacks events of {entity}.");
    }
}
