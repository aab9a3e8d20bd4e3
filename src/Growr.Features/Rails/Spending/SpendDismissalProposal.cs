using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Store;

namespace Growr.Features.Rails.Spending;

/// <summary>Dismisses an unknown spend. Its proof is the subject, and all that the admins agree on.</summary>
internal sealed class SpendDismissalProposal(SpendRow spend) : ProposalKind<string>(ApprovalRule.DismissingSpend)
{
    public override Task StoreAsync(AccountsDb db, Call call, Agreed<string> agreed) =>
        ChangeAsync(db, row => row.State = SpendState.Dismissed);

    public override async Task<Proposal<string>?> ReadAsync(AccountsDb db, Call call, string subject) =>
        await RowAsync(db) is { DismissedBy: { } admin } row
            ? new(subject, spend.Proof, new(admin), row.DismissedAt ?? default)
            : null;

    public override Task WriteAsync(AccountsDb db, Call call, Proposal<string> proposal) =>
        ChangeAsync(db, row =>
        {
            row.DismissedBy = proposal.By.Value;
            row.DismissedAt = proposal.At;
        });

    public override Task RemoveAsync(AccountsDb db, Call call, string subject) =>
        ChangeAsync(db, row => row.DismissedBy = null);

    private async Task ChangeAsync(AccountsDb db, Action<SpendRow> change)
    {
        var row = await RowAsync(db);
        change(row);
        row.Reopen();
    }

    private async Task<SpendRow> RowAsync(AccountsDb db) =>
        (await db.Spends.FindAsync(spend.TenantId, spend.Provider, spend.Proof))!;
}
