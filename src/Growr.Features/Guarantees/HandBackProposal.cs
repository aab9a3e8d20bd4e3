using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Wording;
using Growr.Features.Loans;
using Growr.Features.Payments;

namespace Growr.Features.Guarantees;

/// <summary>Hands an item back although a repayment can still bounce, which would leave the loan unsecured.</summary>
internal sealed class HandBackProposal() : ProposalKind<LoanItem>(ApprovalRule.HandingBackEarly)
{
    public static readonly HandBackProposal Kind = new();

    public override async Task<ProposalText> DescribeAsync(Call call, Words T, LoanItem change)
    {
        var loan = await call.LoanAsync(change.Loan);
        var number = await call.Get<BorrowerTexts>().NumberAsync(loan);
        return new(
            T["Hand back collateral worth {0} of loan {1}", change.In(loan)?.Value, number],
            T["A repayment can still bounce. Approve this only if the statement shows it as final."]);
    }

    // The second admin must read the warning in the inbox.
    public override LoanItem? Combine(LoanItem proposed, LoanItem sent) => null;

    public override async Task<bool> NeedsApprovalAsync(Call call, LoanItem change)
    {
        var loan = await call.LoanAsync(change.Loan);
        // While principal is owed, only an approved release has freed the item.
        return change.In(loan)?.Status == CollateralStatus.ToHandBack && !loan.OutstandingPrincipal.IsPositive
            && await call.Get<RecentRepayments>().CanBounceAsync(loan);
    }

    public override async Task CheckAsync(Call call, LoanItem change)
    {
        var loan = await call.LoanAsync(change.Loan);
        if (change.In(loan)?.Status == CollateralStatus.ToHandBack)
            await call.Get<Guarantors>().RequireNoClaimsAsync(loan);
    }

    public override async Task CarryOutAsync(Call call, Agreed<LoanItem> agreed)
    {
        // A repeat after a crash comes here unchecked, and a guarantor may have paid since.
        await CheckAsync(call, agreed.Change);
        await call.ChangeAsync(new CollateralCommands.HandBackCollateral(
            call.IdOf(agreed.Change.Loan), call.Command, call.User, agreed.Change.Number));
    }

    public override LoanKey? LoanOf(LoanItem change) => change.Loan;
}

/// <summary>An item of collateral, by its loan and its number there.</summary>
internal sealed record LoanItem(LoanKey Loan, int Number)
{
    public CollateralItem? In(LoanView loan) => loan.Collateral?.FirstOrDefault(item => item.Number == Number);
}
