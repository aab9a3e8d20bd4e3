using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Wording;
using Growr.Features.Loans;
using Growr.Features.Payments;

namespace Growr.Features.Rails;

/// <summary>Posts unmatched mobile money. One admin could otherwise repay a friend's loan with a stranger's.</summary>
internal sealed class AssignmentProposal() : ProposalKind<Assignment>(ApprovalRule.AssigningMobileMoney)
{
    public static readonly AssignmentProposal Kind = new();

    public override async Task<ProposalText> DescribeAsync(Call call, Words T, Assignment change)
    {
        var (money, loan) = (await call.ArrivalAsync(change.Key), await call.LoanAsync(change.Loan));
        var number = await call.Get<BorrowerTexts>().NumberAsync(loan);
        var borrower = await call.Get<LoanLookup>().BorrowerOfAsync(call.Tenant, loan);
        return new(
            T["Post payment {0} of {1} to loan {2} of {3}", money.Proof, money.Amount, number,
                borrower?.Name ?? T["Name erased"]],
            T["It came from {0} with the account {1}, and would count from {2}. Ask the payer before you confirm it.",
                money.Payer ?? "–", money.Reference is { Length: > 0 } typed ? typed : "–", change.ValueDate]);
    }

    public override async Task<bool> NeedsApprovalAsync(Call call, Assignment change) =>
        (await call.ArrivalAsync(change.Key)).LoanKey != change.Loan;

    public override async Task CheckAsync(Call call, Assignment change)
    {
        var money = await call.ArrivalAsync(change.Key);
        await call.RequireNotEnteredAsync(money);
        if (money.Status is not (ArrivalStatus.Unmatched or ArrivalStatus.Dismissed))
            throw new RefusedError(Codes.IllegalState, "This money does not wait for a decision. Read the list again.");
        var repayment = new PaymentCommands.AddRepayment(
            call.IdOf(call.NewPayment()), call.Command, ActorId.System, change.Loan, change.Project,
            PaymentRail.MobileMoney, money.Amount, await call.TodayAsync(), money.Proof)
        {
            ValueDate = change.ValueDate,
            Guarantee = change.Guarantee,
        };
        if (await call.Node.Payments.TryAsync(repayment) is { } refusal)
            throw new RefusedError(refusal);
    }

    public override async Task CarryOutAsync(Call call, Agreed<Assignment> agreed)
    {
        var change = agreed.Change;
        var use = new ArrivalUse(change.Loan, change.Project, await call.TodayAsync(), change.ValueDate)
        {
            Guarantee = change.Guarantee,
        };
        var isAlike = !change.IsSeparate
            && await call.IsEnteredAlikeAsync(await call.ArrivalAsync(change.Key), change.Loan);
        await call.ChangeAsync(new ArrivalCommands.Assign(call.ArrivalId(change.Key), call.Command, call.User, use)
        {
            IsEnteredAlike = isAlike,
        });
    }

    public override LoanKey? LoanOf(Assignment change) => change.Loan;
}

internal sealed record Assignment(
    string Key, LoanKey Loan, ProjectKey Project, DateOnly ValueDate, int? Guarantee, bool IsSeparate);
