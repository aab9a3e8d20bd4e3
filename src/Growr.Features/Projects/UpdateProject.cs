using Growr.Actors.Projects;
using Growr.Actors.Tenancy;

namespace Growr.Features.Projects;

/// <summary>Changes the texts and pictures of a project. What you leave out stays as it is.</summary>
/// <param name="Key">Key of the project.</param>
/// <param name="Changes">Changes to the texts and pictures of a project. What you leave out stays as it is.</param>
[Needs(Act.ManageProjects), OnRepeat(Repeat.RunAgain)]
internal sealed record UpdateProject(ProjectKey Key, ProjectTexts Changes) : Command<ProjectShown>
{
    protected override Task<ProjectShown> RunAsync(Call call)
    {
        Input.Plain(Changes.Name, "changes.name");
        return call.ChangeAsync(Key, id => new ProjectCommands.UpdateProject(id, call.Command, call.User)
        {
            Name = Changes.Name,
            Description = Changes.Description,
            ProfileUrl = Changes.ProfileUrl,
            BannerUrl = Changes.BannerUrl,
            IsPublic = Changes.IsPublic,
            IsOpenToNewcomers = Changes.IsOpenToNewcomers,
            ExpectedVersion = Changes.ExpectedVersion,
        });
    }
}
