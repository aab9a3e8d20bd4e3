using Growr.Actors.Identity;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Credentials;
using Growr.Features.Loans;
using Growr.Features.OpenId;

namespace Growr.Features.Origination;

/// <summary>
/// Applies for a loan with your credentials: shown here, or already by your own wallet after `askWallet`. If a check
/// fails there is no loan, `reasons` lists every failed check, and a new application needs a new request.
/// </summary>
[Needs(Act.ApplyForLoans), WithoutReceipt]
internal sealed record ApplyForLoan(LoanForm Application) : Command<LoanView>
{
    protected override async Task<LoanView> RunAsync(Call call)
    {
        call.Needs(Scope.Self);
        if (await call.Get<UserAccounts>().FindAsync(call.User) is not { IsRestricted: false } borrower)
            throw new RefusedError(Codes.IllegalState, "You asked to be erased, so no new loan can begin. Take the "
                + "request back with withdrawErasure if you want one.");
        var (form, borrowers) = (Application, call.Get<Borrowers>());
        var payoutTo = call.Get<PayoutTargets>().Checked(borrower, form.PayoutTo);
        // One answer of a wallet is good for one application: whoever applies with it again finds the key taken.
        var key = new LoanKey(form.Presentations.IsEmpty
            ? call.Keys.MadeBy("loan of answer", call.User, new CommandId(form.RequestId.Value))
            : call.NewKey("loan"));
        var (project, today) = (await call.OpenProjectAsync(form.ProjectKey, key), await call.TodayAsync());
        await Applications.RequirePurposeAsync(call, form.Purpose, key, "application.purpose");
        var planned = PlannedLoan.Dated(
            PlannedLoan.Nearest(project.Offer, form.Amount, form.Duration), call.Organization, form.FirstDueOn,
            form.DueDay, today, isRepeat: await call.FindApplicationAsync(key) is not null);
        using var applicant = await Applicant.OfAsync(call, await borrowers.OwnAsync(call), project.Key);
        var request = await RequestAsync(call);
        var criteria = Presenting.CriteriaOf(request.Criteria);
        var result = form.Presentations.IsEmpty
            ? AnswerOfWallet(request, applicant)
            : await VerifyAsync(call, request, criteria, planned, applicant, today, project.Offer.DecisionDays);
        // What was found for one loan says nothing about another, and a repeat is answered with what was found first.
        if (result.Loan.Amount != form.Amount || result.Loan.Duration != form.Duration)
            throw Unusable("What you showed was checked for a different loan. Ask for a new request.", "OtherLoan");
        var application = new LoanApplication(
            call.NewId("loan-ref"), project.Key, form.Amount, form.Duration, applicant.Subject,
            LoanEvidence.Of(result, criteria), PayoutTargets.Sealed(call, applicant, key, payoutTo), today)
        {
            DueDates = planned.DueDates,
            Purpose = form.Purpose,
            IsTopUp = form.IsTopUp || form.Settles is not null,
        };
        application = await new TopUpApplication(call, applicant, key, project.Offer.LoanTerms)
            .NamedAsync(application, form.Settles);
        var shown = new ShownCredentials(criteria, Applications.AreProven(result) ? form.Presentations : []);
        var reply = await call.Get<Applications>().SendAsync(call, applicant, key, project, application, shown);
        return reply is Replies.Refused { Refusal: var no }
            ? throw Declines.ErrorOf(no.Code == Codes.Duplicate ? PresentationRefusals.Used : no, criteria)
                .WithDebts(await call.Get<IPartnerDebts>().ReportedAsync(applicant.Record, result.ResultId))
            : await call.ShownAsync(key);
    }

    /// <summary>A request for another project, or somebody else's, is not one here.</summary>
    private async Task<PresentationView> RequestAsync(Call call) =>
        await call.FindRequestAsync(Application.RequestId.Value) is { } opened
        && opened.ProjectKey == Application.ProjectKey && opened.For == call.User
            ? opened
            : throw Unusable("There is no such request. Ask for a new one.", "RequestUnknown");

    /// <summary>Somebody else's answer is not one here, and neither is what was shown in another way.</summary>
    private VerificationResult AnswerOfWallet(PresentationView request, Applicant applicant) =>
        request.Result is { } result && result.SubjectDid == applicant.Subject
        && request.UsedBy == WalletDesk.CommandOf(Application.RequestId.Value)
            ? result
            : throw Unusable("Your wallet has not answered this request.", "RequestNotAnswered");

    /// <summary>A failure is not a refusal yet: the project adds its checks, and the borrower hears of all.</summary>
    private async Task<VerificationResult> VerifyAsync(
        Call call, PresentationView request, EligibilityCriteria criteria, LoanContract planned, Applicant applicant,
        DateOnly today, int? decisionDays)
    {
        await call.Get<CreditHistories>().UpdateForAsync(applicant.Record, criteria);
        var reply = await call.Node.Presentations.Submit(new SubmitPresentation
        {
            EntityId = PresentationGateway.IdOf(call.Tenant, Application.RequestId.Value),
            Request = request,
            KeepsExpiry = decisionDays is not null,
            CommandId = call.Command,
            By = call.User,
            ResultId = Application.RequestId.Value,
            Presentations = Application.Presentations,
            SubjectDid = applicant.Subject,
            Bind = applicant.BindAsync,
            Loan = PlannedLoan.FactsOf(planned, Application.Amount, Application.Duration, today),
            MonthlyBurden = priced => MonthlyBurden.Of(planned, today, priced),
            AskPartners = submitted => call.Get<IPartnerDebts>().AskAsync(submitted, walletConsent: null),
            OtherBurdens = await call.Get<LoanLookup>().BurdensAsync(call.Tenant, applicant, criteria,
                TopUpWish.Of(Application.Amount, Application.IsTopUp, Application.Settles)),
            Today = today,
        });
        return ((PresentationReplies.Verified)reply.OrThrow()).Result;
    }

    private static RefusedError Unusable(string message, string reason) =>
        new(new Refusal(Codes.VcInvalid, message) { Reasons = [reason] });
}
