using Growr.Actors.Tenancy;

namespace Growr.Features.Operating;

/// <summary>The day that each organization is at. Sandboxes are left out: their days pass on request. So are
/// organizations that damage or a missing time zone has stopped.</summary>
[Named("businessDays"), Needs(Act.ManageNode), Costly]
internal sealed record ListBusinessDays : ListQuery<Page<BusinessDayState>>
{
    protected override Task<Page<BusinessDayState>> RunAsync(Call call) => this.PageOfAsync(
        call.Node.Organizations.Where(one => !one.IsSandbox && !call.Node.Guard.HasStopped(one.Id)),
        "day/", one => one.Id.Value, async one =>
        {
            var (dates, on) = (call.Node.Dates, await call.Node.Dates.OfAsync(one.Id));
            var behind = (dates.DayAt(one).DayNumber - on?.DayNumber) ?? 0;
            return new BusinessDayState(one.Id, one.Name, on, Math.Max(0, behind), Math.Max(0, -behind),
                dates.Faults.GetValueOrDefault(one.Id));
        });
}

/// <summary>How far an organization's days are closed.</summary>
/// <param name="OrganizationId">ID of the organization.</param>
/// <param name="Organization">Name of the organization.</param>
/// <param name="On">Its business date; null before its first day.</param>
/// <param name="DaysBehind">Days that are over where it is, and not closed yet. After midnight this is 1 for a
/// while.</param>
/// <param name="DaysAhead">Days that its business date is ahead of the clock, which is wrong or was wrong.</param>
/// <param name="Fault">Why the last try to close a day failed, in English; null if it did not. In a cluster only the
/// organization's home knows it.</param>
internal sealed record BusinessDayState(
    TenantId OrganizationId, string Organization, DateOnly? On, int DaysBehind, int DaysAhead, string? Fault);
