using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Store;
using Growr.Features.Core.Wording;

namespace Growr.Features.Rails.Balances;

/// <summary>Ends the alert about money that has moved without a listed transaction.</summary>
internal sealed class BalanceReviewProposal() : ProposalKind<BalanceReview>(ApprovalRule.ReviewingBalance)
{
    public static readonly BalanceReviewProposal Kind = new();

    public override Task<ProposalText> DescribeAsync(Call call, Words T, BalanceReview change) =>
        Task.FromResult(new ProposalText(
            T["A difference in the balance with {0} is to be marked as reviewed", change.Provider],
            T["Missing: {0}. Too much: {1}. Both would return to zero, and nothing would be posted.",
                change.Shortfall?.ToString() ?? "–", change.Surplus?.ToString() ?? "–"],
            change.Reason));

    public override BalanceReview? Combine(BalanceReview proposed, BalanceReview sent) =>
        proposed.Revision == sent.Revision ? proposed : null;

    public override bool LacksReason(BalanceReview change) => change.Reason is null;

    public override AuditNote NoteOf(BalanceReview change) => new(change.Provider);

    public override Task<bool> NeedsApprovalAsync(Call call, BalanceReview change) =>
        Task.FromResult(change is not { Shortfall: null, Surplus: null });

    public override Task CheckAsync(Call call, BalanceReview change) =>
        call.Get<AccountsStore>().DoAsync(db => SeenAsync(db, call, change));

    public override async Task StoreAsync(AccountsDb db, Call call, Agreed<BalanceReview> agreed)
    {
        var row = await SeenAsync(db, call, agreed.Change);
        row.Shortfall = "0";
        row.Surplus = "0";
        row.Version++;
    }

    private static async Task<BalanceRow> SeenAsync(AccountsDb db, Call call, BalanceReview change) =>
        await db.Balances.FindAsync(call.Tenant.Value, change.Provider, change.Token) is { } row
        && row.Revision == change.Revision
            ? row
            : throw new RefusedError(Codes.Conflict, "The difference has changed. Review the new figures.");
}

internal sealed record BalanceReview(
    string Provider, string Token, int Revision, TokenAmount? Shortfall, TokenAmount? Surplus, string? Reason);
