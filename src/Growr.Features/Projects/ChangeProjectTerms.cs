using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Projects;

/// <summary>
/// Changes what an open project offers to new applications, and tells its investors. Loans and applications that exist
/// keep their terms. If the approval policy wants a second admin, the change waits in `proposals`.
/// </summary>
/// <param name="Key">Key of the project.</param>
/// <param name="Terms">What is to change.</param>
[Needs(Act.ManageProjects), OnRepeat(Repeat.OwnAnswer, UsesId = true)]
internal sealed record ChangeProjectTerms(ProjectKey Key, NewTerms Terms) : ApprovingCommand<ProjectShown>
{
    protected override async Task<ProjectShown> RunAsync(Call call)
    {
        var present = (await call.ProjectAsync(Key)).Offer.LoanTerms;
        var terms = Terms with { LoanTerms = Terms.LoanTerms?.Replacing(present, GivenFields?["terms"]!["loanTerms"]) };
        await call.Get<Proposals>().SubmitAsync(call, TermsProposal.Kind, Key.Value, new TermsChange(Key, terms));
        return await RepeatAsync(call);
    }

    protected override async Task<ProjectShown> RepeatAsync(Call call) =>
        ProjectShown.Of(call.Node, call.Tenant, await call.ProjectAsync(Key));
}
