using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;

namespace Growr.Host.UseCases.Projects;

/// <summary>
/// Closes a project that has no open loans. If senior capital has not been paid back, you must accept its loss.
/// </summary>
/// <param name="Key">Key of the project.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
/// <param name="AcceptLoss">True to close the project although senior capital has not been paid back.</param>
[Needs(Act.ManageProjects)]
internal sealed record CloseProject(ProjectKey Key, string Reason, bool AcceptLoss = false) : Command<ProjectShown>
{
    protected override async Task<ProjectShown> RunAsync(Call call)
    {
        var today = await call.Node.Dates.OfAsync(call.Tenant);
        return await call.ChangeAsync(Key, id =>
            new ProjectCommands.CloseProject(id, call.Command, call.User, Input.Words(Reason),
                AcceptLoss)
            { On = today });
    }
}
