using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Wording;
using Growr.Features.Rails.Providers;

namespace Growr.Features.Rails;

/// <summary>Returns money that looks like an entry by hand. Only a statement shows whether it came twice.</summary>
internal sealed class ReturnProposal() : ProposalKind<ArrivalReturn>(ApprovalRule.ReturningAlikeMoney)
{
    public static readonly ReturnProposal Kind = new();

    public override async Task<ProposalText> DescribeAsync(Call call, Words T, ArrivalReturn change)
    {
        var money = await call.ArrivalAsync(change.Key);
        return new(
            T["Return payment {0} of {1} to its payer", money.Proof, money.Amount],
            T["About this amount is already posted. Confirm this only if the statement has both payments."]);
    }

    // The second admin must read the warning in the inbox.
    public override ArrivalReturn? Combine(ArrivalReturn proposed, ArrivalReturn sent) => null;

    public override async Task CheckAsync(Call call, ArrivalReturn change)
    {
        var money = await call.ArrivalAsync(change.Key);
        await call.PayingRailAsync(money.Provider, OrderKind.Return);
        // Its payer would have the money and the repayment.
        await call.RequireNotEnteredAsync(money);
    }

    public override Task CarryOutAsync(Call call, Agreed<ArrivalReturn> agreed) =>
        call.ChangeAsync(new ArrivalCommands.OrderReturn(call.ArrivalId(agreed.Change.Key), call.Command, call.User));

    public override async Task<bool> NeedsApprovalAsync(Call call, ArrivalReturn change) =>
        await call.ArrivalAsync(change.Key)
            is { Status: ArrivalStatus.Unmatched or ArrivalStatus.Dismissed, LoanKey: { } loan } money
        && await call.IsEnteredAlikeAsync(money, loan);
}

internal sealed record ArrivalReturn(string Key);
