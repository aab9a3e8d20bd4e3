using Akka.Actor;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Features.Registers;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>Takes away what nobody needs any more, at the start and then once a day: sessions that are over, and people who were invited and never came.</summary>
/// <remarks>Members whom an organization had before stay: they may have a loan.</remarks>
internal sealed class Retention(
    ActorSystem actors, AccountsStore store, Members members, Func<bool> isInCharge, TimeProvider clock, TextWriter log,
    PeopleIndex? index = null)
    : Worker(actors, "Retention")
{
    /// <summary>So long whoever invited somebody sees that the code has ended, and may send another one.</summary>
    public static readonly TimeSpan InvitationKept = TimeSpan.FromDays(30);

    // By the timer and not by the calendar, which may be set.
    private long? _cleanedAt;

    protected override TimeSpan EndWithin => Timeout.InfiniteTimeSpan;

    public override Task<WorkerActor.Wake[]> FindAsync() => Task.FromResult<WorkerActor.Wake[]>([new(Name)]);

    internal async Task CleanAsync()
    {
        var now = clock.GetUtcNow();
        await store.ChangeAsync(db => Logins.ForgetAsync(db, db.Sessions.Where(session => session.ExpiresAt <= now)));
        var told = now - SentRow.Kept;
        await store.ChangeAsync(db => db.SentMessages.Where(message => message.At <= told).ExecuteDeleteAsync());
        await store.ChangeAsync(db => db.DeliveryReports.Where(report => report.At <= told).ExecuteDeleteAsync());
        var ended = now - InvitationKept;
        foreach (var id in await store.DoAsync(db => db.Users.Where(user => user.Status == UserStatus.Invited
            && user.Membership == null && user.InvitationExpiresAt <= ended).Select(user => user.Id).ToListAsync()))
            if (await members.RemoveAsync(new ActorId(id), isInvitationOnly: true, new($"never-came:{id}"), ended)
                is Answer<(User User, IReadOnlyList<EntityId>)>.Granted { Value.User: var gone } && index is not null)
                await index.ErasedAsync(gone.Tenant, gone.Id);
    }

    protected override async Task<TimeSpan?> RunAsync(string line, CancellationToken stop)
    {
        if (_cleanedAt is { } at && clock.GetElapsedTime(at) < TimeSpan.FromDays(1)) return null;
        // One member of a cluster does it; the others wait.
        if (!isInCharge()) return TimeSpan.FromSeconds(1);
        _cleanedAt = clock.GetTimestamp();
        try { await CleanAsync(); }
        // Mostly the database is away; tomorrow is another day.
        catch (Exception fault)
        {
            await log.WriteLineAsync("growr: expired sessions and invitations could not be removed; the node "
                + $"tries again tomorrow ({fault.GetType().Name})");
        }
        return null;
    }
}
