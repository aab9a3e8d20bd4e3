using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Store;

namespace Growr.Features.Accounting;

/// <summary>Sets a table of provisions, which is given as JSON. Its subject is the organization's ID.</summary>
internal sealed class ProvisionTableProposal(string sentTable) : ProposalKind<string>(ApprovalRule.SettingProvisions)
{
    // Older releases record the command in this form.
    public override string[] ContentOf(UseCase command) => ["provisions", sentTable];

    public override async Task StoreAsync(AccountsDb db, Call call, Agreed<string> agreed)
    {
        if (await db.FindAsync<ProvisionRow>(call.Tenant.Value) is { } row)
            row.Provisions = agreed.Change;
        else
            db.Add(new ProvisionRow { TenantId = call.Tenant.Value, Provisions = agreed.Change });
    }

    public override async Task<Proposal<string>?> ReadAsync(AccountsDb db, Call call, string subject) =>
        await db.FindAsync<ProvisionProposalRow>(subject) is { } row
            ? new(subject, row.Provisions, new(row.ProposedBy), row.ProposedAt ?? default)
            : null;

    public override async Task WriteAsync(AccountsDb db, Call call, Proposal<string> proposal)
    {
        await RemoveAsync(db, call, proposal.Subject);
        db.Add(new ProvisionProposalRow(proposal.Subject, proposal.Change, proposal.By.Value)
        {
            ProposedAt = proposal.At,
        });
    }

    public override async Task RemoveAsync(AccountsDb db, Call call, string subject)
    {
        if (await db.FindAsync<ProvisionProposalRow>(subject) is { } row)
            db.Remove(row);
    }
}
