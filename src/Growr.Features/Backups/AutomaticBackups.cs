using Growr.Features.Operating;
using Growr.Node.Hosting;

namespace Growr.Features.Backups;

/// <summary>Tells other features what the backups have. A node without their settings, such as the demo, warns of
/// nothing.</summary>
internal sealed class AutomaticBackups(BackupJob job) : IAutomaticBackups
{
    public async Task<BackupCover> CoverAsync(DateTimeOffset storedAt) => await job.StatusAsync() switch
    {
        { Place: null } or { Recipient: null } => new(IsAwaited: false, IsOff: job.Settings is not null),
        var status => new(IsAwaited: !(status.LastGoodAt > storedAt), IsOff: false),
    };

    public async Task HurryAsync()
    {
        if (!(await job.StatusAsync()).IsDue)
            await job.RequestAsync();
    }
}

internal sealed class AutomaticBackupsFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node.Service<IAutomaticBackups, AutomaticBackups>();
}
