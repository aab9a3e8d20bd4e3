using Growr.Actors.Tenancy;
using Growr.Features.Backups.Archives;
using Growr.Features.Tenancy;

namespace Growr.Features.Backups;

/// <summary>
/// Withdraws a request to take an organization back to a backup, until its data is being replaced. One that has
/// stopped for it works again. Always true.
/// </summary>
/// <param name="OrganizationId">ID of the organization.</param>
/// <param name="Id">The ID that `goingBack` shows.</param>
[Needs(Act.ManageNode), OnRepeat(Repeat.KeptAnswer, UsesId = true)]
internal sealed record CancelGoingBack(TenantId OrganizationId, string Id) : Command<bool>
{
    protected override Task<bool> RunAsync(Call call)
    {
        call.Change(OrganizationId, new GoingBackStep.Cancel(Input.Id(Id, "id")) { Command = call.Command });
        call.Get<GoingBackJob>().Wake(OrganizationId);
        return Task.FromResult(true);
    }
}
