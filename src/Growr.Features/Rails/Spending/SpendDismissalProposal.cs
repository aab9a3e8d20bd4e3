using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Store;
using Growr.Features.Payments;

namespace Growr.Features.Rails.Spending;

/// <summary>
/// Dismisses an unknown spend. Its proof is all that the admins agree on. One that has paid a stopped payout is the
/// money of a loan or a project, and so becomes a shortage.
/// </summary>
internal sealed class SpendDismissalProposal(SpendingRail rail, SpendRow spend)
    : ProposalKind<string>(ApprovalRule.DismissingSpend)
{
    public override TimeSpan? Lifetime => null;

    public static string SubjectOf(SpendRow spend) => $"{spend.Provider}/{spend.Proof}";

    public override AuditNote NoteOf(string change) => new(spend.Proof);

    // The shortage comes first, so that no crash can leave the money dismissed and not posted.
    public override async Task CarryOutAsync(Call call, Agreed<string> agreed)
    {
        var listed = await call.Get<SpendingStore>().PayoutsAsync(rail, row => row.IsListed);
        if (listed.Find(IsPaidAfterAll) is { View.Order: var order })
            await Shortages.PostAsync(call,
                new(CashEntryKind.Shortage, rail.Kind.Rail, To: null, order.Amount, spend.Proof, order.On),
                agreed.ProposedBy);
        await call.Get<AccountsStore>().DoAsync(async db =>
        {
            var row = (await db.Spends.FindAsync(spend.TenantId, spend.Provider, spend.Proof))!;
            row.State = SpendState.Dismissed;
            row.Reopen();
            return row;
        });
    }

    private bool IsPaidAfterAll(KnownPayout payout) => payout.View.Doubt == PayoutDoubt.PaidAfterAll
        && SpendMatching.Find(payout.View, payout.Sees(rail.Kind, [spend])).Paying is not null;
}
