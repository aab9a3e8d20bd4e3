using System.Collections.Concurrent;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Node.Jobs;
using Microsoft.Extensions.Logging;

namespace Growr.Node.Running;

/// <summary>
/// Closes the business days of each organization in order, at its own midnight. A suspended organization is still
/// repaid, so its days pass too. Organizations take turns, so that one with many open days keeps no other waiting.
/// One for which a request waits goes first.
/// </summary>
internal sealed class EndOfDayJob(GrowrNode node) : DayJob(node, "end-of-day")
{
    private readonly ConcurrentDictionary<TenantId, EndOfDay> _days = [];

    public override int KeysAtOnceMax => 4;

    // Requests wait for the date meanwhile.
    public override TimeSpan AfterFault => TimeSpan.FromSeconds(2);

    public override Task<IEnumerable<TenantId>> FindAsync() =>
        Found(Node.OrganizationsHere.Where(one => !one.IsSandbox).Select(one => one.Id));

    /// <summary>
    /// Days pass between two runs when a machine sleeps or its date is confirmed. Requests must then wait for them.
    /// </summary>
    /// <returns>Whether a business date is that far behind.</returns>
    public bool NoticeMissedDays(TenantId tenant, DateOnly? on)
    {
        var hasMissed = !Stopping.IsCancellationRequested && Node.Homes?.IsHome(tenant) != false
            && !Node.Guard.HasStopped(tenant)
            && Node.FindOrganization(tenant) is { IsSandbox: false, Move: null } organization
            && on < Node.Dates.DayAt(organization).AddDays(-1);
        if (hasMissed)
        {
            Node.Dates.FallBehind(tenant);
            Wake(tenant);
        }
        return hasMissed;
    }

    public void ForgetDays(TenantId tenant) => _days.TryRemove(tenant, out _);

    protected override async Task<Next> MoveOnAsync(Organization organization, CancellationToken stop)
    {
        var tenant = organization.Id;
        var days = _days.GetOrAdd(tenant, _ => new EndOfDay(Node, tenant));
        if (await Node.Dates.IsDueAsync(organization))
        {
            if (await Node.Dates.OfAsync(tenant) is not { } on)
                await OpenAsync(organization);
            else if (Node.Dates.DayAt(organization) is var today && on < today)
                return await CloseAsync(organization, days, on, today, stop);
        }
        Node.Dates.CaughtUp(tenant);
        await days.RetryAsync(stop);
        return Next.Done;
    }

    private async Task<Next> CloseAsync(
        Organization organization, EndOfDay days, DateOnly first, DateOnly today, CancellationToken stop)
    {
        var last = DateOnly.FromDayNumber(Math.Min(today.DayNumber, first.DayNumber + DaysInTurnMax) - 1);
        var (late, left) = (days.Late.Keys.ToList(), today.DayNumber - last.DayNumber - 1);
        // Only while a day is closed at its own midnight may new entries still get its date.
        if (last > first)
            Node.Dates.FallBehind(organization.Id);
        try { await days.CloseAsync(first, last, stop); }
        catch
        {
            Node.Dates.FallBehind(organization.Id);
            throw;
        }
        if (last == first)
            Log.LogInformation("{Organization}: {Day:O} is closed.", organization.Label, first);
        else
            Log.LogInformation("{Organization}: {First:O} to {Last:O} are closed; {Count} more days follow.",
                organization.Label, first, last, left);
        if (days.Unread.Count > 0)
            Log.LogError("{Organization}: these days are not closed for what is only in books that are out of service "
                + "({Books}); that follows once the books are repaired.", organization.Label, days.Unread);
        LogLate(organization, [.. days.Late.ExceptBy(late, one => one.Key)]);
        if (left == 0)
        {
            Node.Dates.CaughtUp(organization.Id);
            await days.AgeListsAsync(stop);
        }
        return Next.Now;
    }

    private const int DaysInTurnMax = 31;
}
