using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Store;

namespace Growr.Features.Accounting;

/// <summary>Sets a table of provisions, which is given as JSON. Its subject is the organization's ID.</summary>
internal sealed class ProvisionTableProposal(string sentTable) : ProposalKind<string>(ApprovalRule.SettingProvisions)
{
    public override TimeSpan? Lifetime => null;

    // A stored digest cannot be converted, so with another form the repeat of its command would be refused.
    public override string[] ContentOf(UseCase command) => ["provisions", sentTable];

    public override async Task StoreAsync(AccountsDb db, Call call, Agreed<string> agreed)
    {
        if (await db.FindAsync<ProvisionRow>(call.Tenant.Value) is { } row)
            row.Provisions = agreed.Change;
        else
            db.Add(new ProvisionRow { TenantId = call.Tenant.Value, Provisions = agreed.Change });
    }
}
