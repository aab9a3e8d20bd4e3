using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Store;

namespace Growr.Features.Rails.Spending;

/// <summary>Dismisses an unknown spend. Its proof is all that the admins agree on.</summary>
internal sealed class SpendDismissalProposal(SpendRow spend) : ProposalKind<string>(ApprovalRule.DismissingSpend)
{
    public override TimeSpan? Lifetime => null;

    public static string SubjectOf(SpendRow spend) => $"{spend.Provider}/{spend.Proof}";

    public override async Task StoreAsync(AccountsDb db, Call call, Agreed<string> agreed)
    {
        var row = (await db.Spends.FindAsync(spend.TenantId, spend.Provider, spend.Proof))!;
        row.State = SpendState.Dismissed;
        row.Reopen();
    }
}
