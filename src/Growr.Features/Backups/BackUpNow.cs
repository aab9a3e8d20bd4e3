using Growr.Actors.Tenancy;
using Growr.Features.Core.Work;

namespace Growr.Features.Backups;

/// <summary>Begins a backup within a minute. It has ended when `isDue` of `backups` is false.</summary>
/// <param name="OrganizationId">For the copies of this organization. Only operators can leave it out.</param>
[Needs(Act.ManageUsers), OpenAfterMove, OnRepeat(Repeat.KeptAnswer)]
internal sealed record BackUpNow(TenantId? OrganizationId = null) : Command<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        var job = call.Get<BackupJob>();
        var copies = call.Get<OrganizationCopies>();
        var owner = call.OwnerOfBackups(OrganizationId);
        if (owner is not null && call.Node.MoveOf(owner.Value) is { LastCopy: not null } move)
            throw new RefusedError(move.ToRefusal());
        var status = await (owner is null ? job.StatusAsync() : copies.StatusAsync(owner.Value));
        if (status is { Place: null } or { Recipient: null })
            throw new RefusedError(Codes.IllegalState, "Backups need a place and a recovery key. Set up both first.");
        if (call.Get<SendingHold>().WhyHeld() is { } held)
            throw new RefusedError(held with { Code = Codes.IllegalState });
        await (owner is null ? job.RequestAsync() : copies.RequestAsync(owner.Value));
        return true;
    }
}
