using Growr.Actors.Projects;
using Growr.Actors.Tenancy;

namespace Growr.Features.Projects;

/// <summary>Stops new loans from a project. Running loans continue.</summary>
/// <param name="Key">Key of the project.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
[Needs(Act.ManageProjects), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record DeactivateProject(ProjectKey Key, string Reason) : Command<ProjectShown>
{
    protected override Task<ProjectShown> RunAsync(Call call) =>
        call.ChangeAsync(Key,
            id => new ProjectCommands.DeactivateProject(id, call.Command, call.User, Input.Words(Reason)));
}
