using System.Collections.Concurrent;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;

namespace Growr.Node.Running;

/// <summary>
/// Closes the days of sandboxes, which their admins move and no calendar. How far a date is to go is stored before its
/// first day is
/// closed, so a move that was cut short is finished after the next start.
/// </summary>
internal sealed class SandboxDays(GrowrNode node)
{
    private readonly ConcurrentDictionary<TenantId, Turn> _turns = [];

    public void Forget(TenantId tenant) => _turns.TryRemove(tenant, out _);

    /// <summary>Moves a business date, and returns once the days before it are closed. A move goes on when nobody
    /// waits for it.</summary>
    public async Task<CommandReply> MoveAsync(TenantId tenant, CommandId command, ActorId by, DateOnly to)
    {
        var move = new BusinessDayCommands.MoveDays(BusinessDay.IdOf(tenant), command, by, to);
        var reply = await node.Entities.Send(move);
        if (reply is not Replies.Refused)
            await FinishAsync(tenant, node.Stopping);
        return reply;
    }

    /// <summary>Closes what is still open of a move, and asks again who could not end a day.</summary>
    /// <returns>Who still cannot, and why.</returns>
    public async Task<IReadOnlyDictionary<EntityId, Refusal>> FinishAsync(TenantId tenant, CancellationToken stop)
    {
        var (free, days) = _turns.GetOrAdd(tenant, _ => new Turn(new SemaphoreSlim(1), new EndOfDay(node, tenant)));
        await free.WaitAsync(stop);
        node.Dates.FallBehind(tenant);
        try
        {
            if (await node.Dates.FindAsync(tenant) is { MovesTo: { } to, On: var on } && on < to)
                await days.CloseAsync(on, to.AddDays(-1), stop);
            if (days.Late.Count > 0)
                await days.RetryAsync(stop);
            return days.Late;
        }
        finally
        {
            node.Dates.CaughtUp(tenant);
            free.Release();
        }
    }

    private sealed record Turn(SemaphoreSlim Free, EndOfDay Days);
}
