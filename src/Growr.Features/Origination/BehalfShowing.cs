using Growr.Actors.Identity;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Identity.Record;
using Growr.Actors.Identity.Schemas;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Features.Credentials;
using Growr.Features.Loans;

namespace Growr.Features.Origination;

/// <summary>
/// Shows and checks, for somebody who has the borrower's code, what she herself would have shown. Her code is a consent for one use, which her
/// record notes; who applies for her sees the result and nothing that led to it.
/// </summary>
internal sealed class BehalfShowing(Call call, Applicant borrower, string key, TopUpWish? topUp)
{
    public async Task<(VerificationOutcome Evidence, EligibilityCriteria Criteria)> VerifyAsync(ProjectView project, BehalfView asked, LoanContract planned, DateOnly today)
    {
        var (node, keys) = (call.Node, call.Get<AccountKeys>());
        var requestId = keys.MadeBy("behalf request", call.Caller.User, new CommandId(key));
        var request = PresentationGateway.IdOf(call.Caller.Tenant, requestId);
        if (await node.Presentations.Find(request) is null)
            (await node.Presentations.Open(request, new CommandId($"{call.Command}:open"), call.Caller.User, Presenting.NonceOf(call.Get<AccountKeys>(), requestId), project.Key, project.Offer.EligibilityCriteria, borrower.Id)).OrThrow();
        var opened = (await node.Presentations.Find(request))!;
        var criteria = Presenting.CriteriaOf(opened.Criteria);
        // A repeat after a cut: what was found then stands.
        if (opened.UsedBy == call.Command && opened.Result is { } earlier) return (LoanEvidence.Of(earlier, criteria), criteria);
        var verified = (PresentationReplies.Verified)(await node.Presentations.Submit(new SubmitPresentation
        {
            EntityId = request, Request = opened, CommandId = call.Command, By = call.Caller.User, For = borrower.Id, ResultId = requestId,
            Presentations = await ShownAsync(opened, criteria, asked), SubjectDid = borrower.Subject, Bind = borrower.BindAsync,
            Loan = PlannedLoan.FactsOf(planned, asked.Amount, asked.Duration, today), MonthlyBurden = priced => MonthlyBurden.Of(planned, today, priced), Today = today,
            KeepsExpiry = project.Offer.DecisionDays is not null,
            AskPartners = submitted => call.Get<IPartnerDebts>().AskAsync(submitted, walletConsent: null),
            OtherBurdens = await call.Get<LoanLookup>().BurdensAsync(call.Tenant, borrower, criteria, topUp),
        })).OrThrow();
        return (LoanEvidence.Of(verified.Result, criteria), criteria);
    }

    private async Task<System.Collections.Immutable.ImmutableArray<Presentation>> ShownAsync(PresentationView opened, EligibilityCriteria criteria, BehalfView asked)
    {
        var consent = call.Get<AccountKeys>().MadeBy("behalf consent", call.Caller.User, new CommandId(key));
        var types = criteria.Credentials.SelectMany(one => one.Types).Select(type => CredentialCategory.OfType(type)?.Name).OfType<string>().Distinct();
        (await call.Node.Wallets.Send(new CreditRecordCommands.GrantConsent(borrower.Record, new CommandId($"{call.Command}:agreed"), borrower.Id, consent, opened.Audience, Presenting.ApplyPurpose, [.. types],
            asked.ExpiresAt + Grace, IsOnce: true))).OrThrow();
        return await call.PresentAsync(new PresentOrder
        {
            EntityId = borrower.Record, CommandId = call.Command, By = call.Caller.User, Criteria = criteria, Project = opened.ProjectKey, Nonce = opened.Nonce, Audience = opened.Audience, Purpose = Presenting.ApplyPurpose, ConsentId = consent,
        });
    }

    // For a command that was cut short and is sent again.
    private static readonly TimeSpan Grace = TimeSpan.FromHours(1);
}
