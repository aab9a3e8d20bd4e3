using System.Diagnostics;
using Akka.Actor;
using Growr.Actors.Common;

namespace Growr.Node.Clustering;

/// <summary>
/// How a member of a cluster asks entities: only while what it has in memory counts, and again when the entity has
/// moved before it answered.
/// </summary>
internal sealed class MemberRouter(IEntityRouter router, MemberHomes homes) : IEntityRouter
{
    public void Tell(IEntityMessage message) => router.Tell(message);

    public async Task<object> Ask(IEntityMessage message, TimeSpan deadline)
    {
        var tenant = message.EntityId.Tenant;
        var began = Stopwatch.GetTimestamp();
        while (true)
        {
            await homes.Lease.RequireAsync(Left());
            var moved = homes.NextMove(tenant);
            var answer = router.Ask(message, Left());
            if (await Task.WhenAny(answer, moved) == answer)
                return await answer;
        }

        TimeSpan Left() =>
            deadline - Stopwatch.GetElapsedTime(began) is var left && left > TimeSpan.Zero
                ? left
                : throw new AskTimeoutException($"{message.EntityId} has not answered.");
    }
}
