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
/// <param name="ExpectedVersion">`version` of the record when you read it. CONFLICT if it has changed since, or if
/// another admin has proposed other terms. Without it, your proposal replaces theirs.</param>
[Needs(Act.ManageProjects), OnRepeat(Repeat.OwnAnswer, UsesId = true)]
internal sealed record ChangeProjectTerms(ProjectKey Key, NewTerms Terms, int? ExpectedVersion = null)
    : ApprovingCommand<ProjectShown>
{
    protected override async Task<ProjectShown> RunAsync(Call call)
    {
        var project = await call.ProjectAsync(Key);
        var proposals = call.Get<Proposals>();
        if (ExpectedVersion is { } read && read != project.Version
            && !await proposals.IsRepeatAsync(call, TermsProposal.Kind))
            throw new RefusedError(Codes.Conflict, $"This was changed since you read it: it has version "
                + $"{project.Version} now, not {read}. Read it again, then repeat your change.");
        var present = project.Offer.LoanTerms;
        var terms = Terms with { LoanTerms = Terms.LoanTerms?.Replacing(present, GivenFields?["terms"]!["loanTerms"]) };
        var change = new TermsChange(Key, terms);
        if (ExpectedVersion is not null && await proposals.FindAsync(call, TermsProposal.Kind, Key.Value) is { } open
            && open.By != call.User && TermsProposal.Kind.Combine(open.Change, change) is null
            && !await proposals.IsRepeatAsync(call, TermsProposal.Kind))
            throw new RefusedError(
                Codes.Conflict, "Another admin has proposed other terms. Approve or reject them in the inbox first.");
        await proposals.SubmitAsync(call, TermsProposal.Kind, Key.Value, change);
        return await RepeatAsync(call);
    }

    protected override async Task<ProjectShown> RepeatAsync(Call call) =>
        ProjectShown.Of(call.Node, call.Tenant, await call.ProjectAsync(Key));
}
