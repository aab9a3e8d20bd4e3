using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Wording;
using Growr.Features.Payments;

namespace Growr.Features.Rails;

/// <summary>
/// Ends the doubt about a payout that was over when its provider said otherwise. Money that has left is never only
/// dismissed: unless its loan has it, it becomes a shortage.
/// </summary>
internal sealed class PayoutDismissalProposal() : ProposalKind<PayoutDismissal>(ApprovalRule.DismissingPayout)
{
    public static readonly PayoutDismissalProposal Kind = new();

    public override async Task<ProposalText> DescribeAsync(Call call, Words T, PayoutDismissal change)
    {
        var payout = await MobilePayout.ReadAsync(call, change.Key);
        var result = payout.View.Status == PayoutStatus.Paid
            ? T["It would go on counting as paid. Confirm this only if the statement has it."]
            : T["Unless its loan has this payout by then, {0} would be posted as missing money.",
                payout.Shortage.Amount];
        return await SettlementProposal.DescribeAsync(call, T, payout, result) with { Reason = change.Reason };
    }

    public override PayoutDismissal Combine(PayoutDismissal proposed, PayoutDismissal sent) => proposed;

    public override bool LacksReason(PayoutDismissal change) => change.Reason is null;

    public override AuditNote NoteOf(PayoutDismissal change) => new(change.Key.Value);

    public override async Task<bool> NeedsApprovalAsync(Call call, PayoutDismissal change)
    {
        var payout = await MobilePayout.ReadAsync(call, change.Key);
        return payout.Payment.Status == PaymentStatus.Confirmed || await IsUnpostedAsync(call, payout);
    }

    public override async Task CheckAsync(Call call, PayoutDismissal change)
    {
        var dismiss = CommandOf(call, change);
        EntityTrial.RequireAccepted(call.Node, Payout.Empty(dismiss.EntityId), dismiss);
        var payout = await MobilePayout.ReadAsync(call, change.Key);
        if (await IsUnpostedAsync(call, payout) && await payout.MayBeRecordedAsync(call))
            throw new RefusedError(Codes.IllegalState,
                "Another payout of this loan is waiting. First confirm it with the provider's reference, or stop it.");
    }

    public override async Task CarryOutAsync(Call call, Agreed<PayoutDismissal> agreed)
    {
        var payout = await MobilePayout.ReadAsync(call, agreed.Change.Key);
        if (await IsUnpostedAsync(call, payout))
            await Shortages.PostAsync(call, payout.Shortage, agreed.ProposedBy);
        (await call.Node.Entities.Send(CommandOf(call, agreed.Change))).OrThrow();
        await MobilePayoutMethod.UnlistAsync(call, payout.View);
    }

    private static async Task<bool> IsUnpostedAsync(Call call, MobilePayout payout) =>
        payout.View.Doubt == PayoutDoubt.PaidAfterAll
        && !await payout.IsRecordedAsync(call) && !await Shortages.IsPostedAsync(call, payout.Shortage);

    private static PayoutCommands.DismissDoubt CommandOf(Call call, PayoutDismissal change) =>
        new(Payout.IdOf(call.Tenant, change.Key), call.Command, call.User);
}

internal sealed record PayoutDismissal(PaymentKey Key, string? Reason);
