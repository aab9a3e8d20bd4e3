using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Projects;

/// <summary>Opens or closes a source of capital.</summary>
/// <param name="Key">Key of the project.</param>
/// <param name="SourceId">ID of the project's source of capital.</param>
/// <param name="Status">Whether a source takes capital.</param>
[Needs(Act.ManageProjects), OnRepeat(Repeat.RunAgain)]
internal sealed record SetFundingStatus(ProjectKey Key, string SourceId, FundingStatus Status) : Command<ProjectShown>
{
    protected override async Task<ProjectShown> RunAsync(Call call)
    {
        if (Status == FundingStatus.Active)
            await call.RequireNoResetAsync();
        return await call.ChangeAsync(Key,
            id => new ProjectCommands.SetFundingStatus(id, call.Command, call.User, SourceId, Status));
    }
}
