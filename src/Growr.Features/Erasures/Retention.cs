using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Store;
using Growr.Features.Registers;
using Growr.Node.Hosting;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Erasures;

/// <summary>Takes away what nobody needs any more, at the start and then once a day: sessions that are over, and people who were invited and never came.</summary>
/// <remarks>Members whom an organization had before stay: they may have a loan. So do investors who came with
/// their lender from another node.</remarks>
internal sealed class Retention(
    AccountsStore store, Members members, Func<bool> isInCharge, TimeProvider clock, PeopleIndex? index = null,
    NodeFeatures? features = null)
    : Job<WholeNode>("retention")
{
    /// <summary>So long whoever invited somebody sees that the code has ended, and may send another one.</summary>
    public static readonly TimeSpan InvitationKept = TimeSpan.FromDays(30);

    public override TimeSpan AfterFault => TimeSpan.FromMinutes(10);

    protected override TimeSpan EndWithin => Timeout.InfiniteTimeSpan;

    internal async Task CleanAsync()
    {
        var now = clock.GetUtcNow();
        await store.ChangeAsync(db => Logins.ForgetAsync(db, db.Sessions.Where(session => session.ExpiresAt <= now)));
        var told = now - SentRow.Kept;
        await store.ChangeAsync(db => db.SentMessages.Where(message => message.At <= told).ExecuteDeleteAsync());
        await store.ChangeAsync(db => db.DeliveryReports.Where(report => report.At <= told).ExecuteDeleteAsync());
        foreach (var delete in features?.All<RetentionStep>() ?? []) await store.ChangeAsync(db => delete(db, now));
        var ended = now - InvitationKept;
        foreach (var id in await store.DoAsync(db => db.Users.Where(user => user.Status == UserStatus.Invited
            && user.Membership == null && user.LastLoginAt == null && user.InvitationExpiresAt <= ended)
            .Select(user => user.Id).ToListAsync()))
            if (await members.RemoveAsync(new ActorId(id), isInvitationOnly: true, new($"never-came:{id}"), ended)
                is Answer<(User User, IReadOnlyList<EntityId>)>.Granted { Value.User: var gone } && index is not null)
                await index.ErasedAsync(gone.Tenant, gone.Id);
    }

    public override async Task<Next> RunAsync(WholeNode key, CancellationToken stop)
    {
        // One member of a cluster does it; the others wait.
        if (!isInCharge()) return Next.After(TimeSpan.FromSeconds(1));
        await CleanAsync();
        return Next.Rest(TimeSpan.FromDays(1));
    }
}
