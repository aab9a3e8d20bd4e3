using Growr.Actors.Tenancy;

namespace Growr.Features.Backups;

/// <summary>Protects the organizations' keys with a new master key of the node, and destroys the old one.</summary>
[Needs(Act.ManageNode), OnRepeat(Repeat.KeptAnswer)]
internal sealed record RotateMasterKey : Command<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        if (await Task.Run(call.Node.PersonKeys.Ring.FindOwnerOfDamagedKey) is { } owner)
        {
            var label = call.Node.FindOrganization(owner)?.Label ?? owner.Value;
            throw new RefusedError(Codes.IllegalState,
                $"The data key of {label} is damaged. Restore the newest good backup, then change the master key.");
        }
        await Task.Run(call.Node.PersonKeys.RotateMaster);
        await call.Get<BackupJob>().RequestAsync();
        return true;
    }
}
