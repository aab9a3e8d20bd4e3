using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Loans;

/// <summary>
/// Confirms the change that another admin has proposed. The loan shows it as `proposal`. A new plan that can cost more
/// then waits for the borrower's signature, as `planOffer`.
/// </summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="Proposal">Number of the proposal that you have read.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record ConfirmLoanChange(LoanKey Key, int Proposal) : ApprovingCommand<LoanView>
{
    protected override async Task<LoanView> RunAsync(Call call)
    {
        var before = await call.LoanAsync(Key);
        var open = before.Proposal;
        // A proposal that is made after this reading must not be confirmed without its check.
        if (Proposing.NotOpen(open, Proposal) is { } closed
            && !await call.Node.Entities.HasDone(call.IdOf(Key), call.Command))
            throw new RefusedError(closed);
        if (open is { Terms: { } terms })
            await RateCap.RequirePlanAsync(call, before, terms, open.Duration, open.DueDates);
        var rule = open?.Correction?.Kind == CorrectionKind.Pause
            ? ApprovalRule.PausingLoan
            : ApprovalRule.ChangingLoan;
        Approved? approved = open?.Number == Proposal
            ? await call.Get<Approvals>().RequireAsync(
                call, rule, FirstAct.Last<ILoanEvent>(open.By, call.IdOf(Key), IsProposal), Key)
            : null;
        var loan = await call.DecideAsync(Key, (id, today) =>
            new LoanCommands.ConfirmProposal(id, call.Command, call.User, today)
            {
                Proposal = Proposal,
                IsAlone = approved == Approved.Alone,
            });
        // The corrected list of an import that was taken back must find its number free.
        if (loan.Status == LoanStatus.Cancelled)
            await call.Books.CaughtUpAsync();
        return loan;
    }

    private static bool IsProposal(ILoanEvent happened) =>
        happened is LoanEvents.WriteOffProposed or LoanEvents.RescheduleProposed or LoanEvents.CorrectionProposed;
}
