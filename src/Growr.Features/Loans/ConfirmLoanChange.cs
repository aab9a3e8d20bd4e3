using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Loans;

/// <summary>
/// Confirms the change that another admin has proposed. The loan shows it as `proposal`. A new plan that can cost more
/// then waits for the borrower's signature, as `planOffer`.
/// </summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="Proposal">Number of the proposal that you have read.</param>
[Needs(Act.MoveLoans)]
internal sealed record ConfirmLoanChange(LoanKey Key, int Proposal) : Command<LoanView>
{
    protected override async Task<LoanView> RunAsync(Call call)
    {
        if ((await call.LoanAsync(Key)).Proposal is { } open && open.Number == Proposal
            && await call.Get<UserAccounts>().IsGoneAsync(open.By))
            throw new RefusedError(Codes.IllegalState,
                "The admin who proposed this change has left or is blocked. Reject it, and propose it again.");
        var loan = await call.DecideAsync(Key, (id, today) =>
            new LoanCommands.ConfirmProposal(id, call.Command, call.User, today) { Proposal = Proposal });
        // The corrected list of an import that was taken back must find its number free.
        if (loan.Status == LoanStatus.Cancelled)
            await call.Books.CaughtUpAsync();
        return loan;
    }
}
