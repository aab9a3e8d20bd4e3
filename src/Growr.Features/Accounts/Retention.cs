using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Accounts;

/// <summary>Takes away what nobody needs any more, at the start and then once a day: sessions that are over, and people who were invited and never came.</summary>
/// <remarks>Members whom an organization had before stay: they may have a loan.</remarks>
internal sealed class Retention(AccountsStore store, Members members, TimeProvider clock, TextWriter log) : IAsyncDisposable
{
    /// <summary>So long whoever invited somebody sees that the code has ended, and may send another one.</summary>
    public static readonly TimeSpan InvitationKept = TimeSpan.FromDays(30);

    private readonly CancellationTokenSource _stopping = new();
    private Task _running = Task.CompletedTask;

    /// <param name="isInCharge">Whether this is the member of a cluster that does it; the others wait.</param>
    public void Start(Func<bool> isInCharge) => _running = Task.Run(() => RunAsync(isInCharge));

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _running;
        _stopping.Dispose();
    }

    internal async Task CleanAsync()
    {
        var now = clock.GetUtcNow();
        await store.ChangeAsync(db => Logins.ForgetAsync(db, db.Sessions.Where(session => session.ExpiresAt <= now)));
        var told = now - Delivery.SentRow.Kept;
        await store.ChangeAsync(db => db.SentMessages.Where(message => message.At <= told).ExecuteDeleteAsync());
        var ended = now - InvitationKept;
        foreach (var id in await store.DoAsync(db => db.Users.Where(user => user.Status == UserStatus.Invited
            && user.Membership == null && user.InvitationExpiresAt <= ended).Select(user => user.Id).ToListAsync()))
            await members.RemoveAsync(new ActorId(id), isInvitationOnly: true, new CommandId($"never-came:{id}"), ended);
    }

    private async Task RunAsync(Func<bool> isInCharge)
    {
        using var days = new PeriodicTimer(TimeSpan.FromDays(1), clock);
        try
        {
            do
            {
                while (!isInCharge()) await Task.Delay(TimeSpan.FromSeconds(1), clock, _stopping.Token);
                try { await CleanAsync(); }
                // Mostly the database is away; tomorrow is another day.
                catch (Exception fault)
                {
                    await log.WriteLineAsync("growr: expired sessions and invitations could not be removed; the node "
                        + $"tries again tomorrow ({fault.GetType().Name})");
                }
            }
            while (await days.WaitForNextTickAsync(_stopping.Token));
        }
        catch (OperationCanceledException) when (_stopping.IsCancellationRequested) { }
    }
}
