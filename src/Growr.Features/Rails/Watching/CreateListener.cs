using Growr.Actors.Tenancy;
using Growr.Features.Funding;

namespace Growr.Features.Rails.Watching;

/// <summary>
/// Watches the typed address of a source from now on, or says why the node cannot. Activating a project does the same
/// for all its sources. Always true.
/// </summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="SourceId">ID of its source.</param>
[Needs(Act.HandleFunding), OnRepeat(Repeat.KeptAnswer)]
internal sealed record CreateListener(ProjectKey ProjectKey, string SourceId) : Command<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        var source = (await call.AccountAsync(ProjectKey)).Sources.FirstOrDefault(one => one.Source.Id == SourceId)
            ?? throw RefusedError.NotFound($"There is no funding source {Input.Id(SourceId)} in this project.");
        await call.Get<WatchedSources>().ListenAsync(call.Tenant, ProjectKey, source.Source);
        call.Get<WalletWatcher>().Wake(call.Tenant);
        return true;
    }
}
