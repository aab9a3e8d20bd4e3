using Growr.Features.Core.Store;

namespace Growr.Features.Accounting;

/// <summary>A table of provisions that waits for approval, as JSON. An organization has at most one.</summary>
internal sealed record ProvisionProposalRow(string TenantId, string Provisions, string ProposedBy)
{
    public DateTimeOffset? ProposedAt { get; init; }

    public static Task<ProvisionProposalRow?> OfAsync(AccountsDb db, TenantId tenant) =>
        db.Set<ProvisionProposalRow>().FindAsync(tenant.Value).AsTask();
}
