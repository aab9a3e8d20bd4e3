using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Wording;
using Growr.Features.Loans;

namespace Growr.Features.Rails;

/// <summary>Decides whether a doubtful payout by mobile money has left. Only a statement shows that.</summary>
internal sealed class SettlementProposal() : ProposalKind<PayoutVerdict>(ApprovalRule.SettlingPayout)
{
    public static readonly SettlementProposal Kind = new();

    public override async Task<ProposalText> DescribeAsync(Call call, Words T, PayoutVerdict change)
    {
        var payout = await MobilePayout.ReadAsync(call, change.Key);
        var verdict = change.Receipt is { } paid
            ? T["It would count as paid, with the reference {0}. Confirm this only if the statement has it.",
                paid.Proof]
            : T["It would count as not paid, and could be made again. Confirm this only if the statement lacks it."];
        return await DescribeAsync(call, T, payout, verdict) with { Reason = change.Reason };
    }

    /// <summary>A payout, what its provider has said, and what would become of it.</summary>
    public static async Task<ProposalText> DescribeAsync(Call call, Words T, MobilePayout payout, string result)
    {
        var view = payout.View;
        var loan = await call.LoanAsync(payout.Payment.Facts.LoanKey);
        var borrower = await call.Get<LoanLookup>().BorrowerOfAsync(call.Tenant, loan);
        var state = $"{T.Name(view.Doubt ?? (object)$"Payout{view.Status}").TrimEnd('.')}.";
        if (view.Proof is { } proof)
            state += " " + T["The provider has named {0} with the reference {1}.", payout.Shortage.Amount, proof];
        return new(
            T["The payout of {0} of {1} to {2} is to be settled",
                view.Order.Amount, view.Order.On, borrower?.Name ?? T["Name erased"]],
            $"{state} {result}");
    }

    public override PayoutVerdict? Combine(PayoutVerdict proposed, PayoutVerdict sent) =>
        proposed.Doubt == sent.Doubt && proposed.Receipt?.Proof == sent.Receipt?.Proof
        && proposed.Receipt?.ValueDate == sent.Receipt?.ValueDate
            ? proposed
            : null;

    public override bool LacksReason(PayoutVerdict change) => change.Reason is null;

    public override AuditNote NoteOf(PayoutVerdict change) => new(change.Key.Value);

    public override Task<bool> NeedsApprovalAsync(Call call, PayoutVerdict change) =>
        Task.FromResult(!IsWithdrawal(change));

    public override async Task CheckAsync(Call call, PayoutVerdict change)
    {
        var decide = CommandOf(call, change);
        EntityTrial.RequireAccepted(call.Node, Payout.Empty(decide.EntityId), decide);
        if ((await MobilePayout.ReadAsync(call, change.Key)).View.Doubt != change.Doubt)
            throw Proposals.NotOpen;
    }

    public override async Task CarryOutAsync(Call call, Agreed<PayoutVerdict> agreed)
    {
        var receipt = agreed.Change.Receipt is { } paid ? paid with { On = await call.TodayAsync() } : null;
        (await call.Node.Entities.Send(CommandOf(call, agreed.Change with { Receipt = receipt }))).OrThrow();
    }

    private static bool IsWithdrawal(PayoutVerdict change) => change is { Doubt: null, Receipt: null };

    private static PayoutCommands.DecidePayout CommandOf(Call call, PayoutVerdict change) =>
        new(Payout.IdOf(call.Tenant, change.Key), call.Command, call.User, change.Receipt)
        {
            IsWithdrawal = IsWithdrawal(change),
        };
}

/// <summary>A payout has left if the verdict has a receipt. The doubt is the one that the first admin saw.</summary>
internal sealed record PayoutVerdict(PaymentKey Key, PayoutDoubt? Doubt, PayoutReceipt? Receipt, string? Reason);
