using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Wording;

namespace Growr.Features.Loans;

/// <summary>Cancels a loan whose payout was entered wrongly. If the borrower has the money, that forgives it.</summary>
internal sealed class CancellationProposal() : ProposalKind<LoanCancellation>(ApprovalRule.CancellingPaidLoan)
{
    public static readonly CancellationProposal Kind = new();

    public override async Task<ProposalText> DescribeAsync(Call call, Words T, LoanCancellation change)
    {
        var loan = await call.LoanAsync(change.Loan);
        var texts = call.Get<BorrowerTexts>();
        return new(
            T["Cancel loan {0} of {1}", await texts.NumberAsync(loan), loan.ContractAmount],
            T["The payout was entered wrongly. Cancel this loan only if the borrower never got the money."],
            await texts.ShownAsync(loan, change.Reason));
    }

    protected override LoanCancellation? Adopted(LoanCancellation change) =>
        change.IsByAdmin ? null : change with { IsByAdmin = true };

    // The second admin must read the warning in the inbox.
    public override LoanCancellation? Combine(LoanCancellation proposed, LoanCancellation sent) => null;

    public override async Task CheckAsync(Call call, LoanCancellation change)
    {
        var loan = await call.LoanAsync(change.Loan);
        if (loan.MisenteredPayout?.PaymentKey != change.Payout)
            throw new RefusedError(Codes.IllegalState, "The payout has been entered again. Reject this proposal.");
        call.RequireAccepted(CommandOf(call, change));
    }

    public override Task CarryOutAsync(Call call, Agreed<LoanCancellation> agreed) =>
        call.ChangeAsync(CommandOf(call, agreed.Change));

    public override LoanKey? LoanOf(LoanCancellation change) => change.Loan;

    private static LoanCommands.Cancel CommandOf(Call call, LoanCancellation change) =>
        new(call.IdOf(change.Loan), call.Command, call.User, change.Reason);
}

internal sealed record LoanCancellation(
    LoanKey Loan, ProjectKey Project, PaymentKey Payout, string Reason, bool IsByAdmin);
