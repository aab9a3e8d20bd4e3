using Growr.Actors.Projects;
using Growr.Actors.Tenancy;

namespace Growr.Features.Projects;

/// <summary>
/// Changes the conditions of a project. Once it is activated, you can only raise the amount, move the end to a later
/// day, and set new criteria for future applications. `changeProjectTerms` then changes the terms of new loans.
/// </summary>
/// <param name="Key">Key of the project.</param>
/// <param name="Changes">Changes to a project's conditions. Fields that you leave out stay the same. Once the project
/// was activated, only `amount`, `endDate` and `eligibilityCriteria` can change.</param>
/// <param name="ExpectedVersion">`version` of the record when you read it. CONFLICT if it has changed since.</param>
[Needs(Act.ManageProjects), OnRepeat(Repeat.RunAgain)]
internal sealed record ModifyProjectParams(ProjectKey Key, ProjectParams Changes, int? ExpectedVersion = null)
    : Command<ProjectShown>
{
    protected override async Task<ProjectShown> RunAsync(Call call)
    {
        var project = await call.ProjectAsync(Key);
        var terms = Changes.LoanTerms?.Replacing(project.Offer.LoanTerms, GivenFields?["changes"]!["loanTerms"]);
        var changes = Changes with { LoanTerms = terms };
        if (project.Status == ProjectStatus.Draft)
            await ProjectAccess.RequireCostFitsAsync(call, Key, changes.AppliedTo(project.Offer));
        return await call.ChangeAsync(Key, id =>
            new ProjectCommands.ModifyProjectParams(id, call.Command, call.User, changes)
            {
                ExpectedVersion = ExpectedVersion,
            });
    }
}
