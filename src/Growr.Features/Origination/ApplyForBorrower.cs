using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Credentials;
using Growr.Features.Loans;

namespace Growr.Features.Origination;

/// <summary>
/// Applies for a borrower who has agreed with their code, with the credentials that the node keeps for them. The checks
/// are the same as for the borrower's own application. A new application needs a new code.
/// </summary>
/// <param name="BorrowerId">ID of the borrower's account.</param>
/// <param name="Key">The key that `requestApplicationOtp` gave.</param>
/// <param name="Otp">The one-time code that was sent.</param>
/// <param name="PayoutTo">How the loan is paid out: in cash (default), or by mobile money to the borrower's own number.
/// Other ways are open only to borrowers who apply themselves.</param>
/// <param name="IsTopUp">True if its payout is to settle a running loan, whose place it then takes.</param>
/// <param name="Settles">For a top-up: the loan that it settles; by default the smallest one that it can.</param>
/// <param name="Purpose">Number of one of the organization's `purposes`. It decides nothing.</param>
[Needs(Act.ApplyForLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record ApplyForBorrower(
    ActorId BorrowerId, [property: Id] string Key, string Otp, PayoutTo? PayoutTo = null, bool IsTopUp = false,
    LoanKey? Settles = null, int? Purpose = null) : Command<LoanView>
{
    protected override async Task<LoanView> RunAsync(Call call)
    {
        var (user, record) = await OnBehalf.BorrowerAsync(call, BorrowerId);
        var payoutTo = call.Get<PayoutTargets>().CheckedOnBehalf(user, PayoutTo);
        var (id, today) = (BehalfGateway.IdOf(call.Tenant, Input.Id(Key)), await call.TodayAsync());
        if (await call.Node.Behalf.Find(id) is not { } asked || asked.Borrower != user.Id || asked.By != call.User)
            throw RefusedError.NotFound(
                "There is no such application for this borrower. Ask the borrower first, with "
                    + "`requestApplicationOtp`.");
        var loan = OnBehalf.LoanOf(call, Key);
        var project = await call.OpenProjectAsync(asked.ProjectKey, loan);
        await Applications.RequirePurposeAsync(call, Purpose, loan, "purpose");
        (await call.Node.Behalf.Agree(id, call.Command, call.User, Input.Code(Otp))).OrThrow();
        call.Get<PendingCodes>().Forget(Key);
        using var applicant = await Applicant.OfAsync(call, record, project.Key);
        var planned = PlannedLoan.Dated(
            PlannedLoan.Nearest(project.Offer, asked.Amount, asked.Duration), call.Organization,
            asked.DueDates?.FirstOn, asked.DueDates?.DayOfMonth, today, isRepeat: true);
        var shown = await new BehalfShowing(call, applicant, Key, TopUpWish.Of(asked.Amount, IsTopUp, Settles))
            .VerifyAsync(project, asked, planned, today);
        var application = new LoanApplication(
            call.NewId("loan-ref"), project.Key, asked.Amount, asked.Duration, applicant.Subject, shown.Evidence,
            PayoutTargets.Sealed(call, applicant, loan, payoutTo), today)
        {
            DueDates = planned.DueDates,
            Purpose = Purpose,
            IsTopUp = IsTopUp || Settles is not null,
        };
        application = await new TopUpApplication(call, applicant, loan, project.Offer.LoanTerms)
            .NamedAsync(application, Settles);
        var reply = await call.Get<Applications>()
            .SendAsync(call, applicant, loan, project, application, new ShownCredentials(shown.Criteria, []));
        return reply is Replies.Refused declined
            ? throw Declines.ErrorOf(declined.Refusal, shown.Criteria)
            : await call.ShownAsync(loan);
    }
}
