using Growr.Features.Core.Store;
using Growr.Node.Hosting;

namespace Growr.Features.Accounts.Approving;

/// <summary>Who must agree to a decision, and how an organization changes that.</summary>
internal sealed class ApprovingFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<Approvals>().Service<SoleDecisions>().Service<PolicyChanges>()
        .Service<Proposals>().Service<InboxProposals>()
        // A change that was agreed and cut short can contain secrets.
        .OnLeaving(data => data.Tables.Run("""DELETE FROM proposal_agreements WHERE "Unfinished" IS NOT NULL"""))
        .Carried(SoleDecisions.Carry)
        .Travels("proposal_agreements", "sole_decisions")
        .StaysBehind("proposals")
        .Table<InboxProposalRow>("proposals", TableOwner.Organization, table =>
        {
            table.HasKey(row => new { row.TenantId, row.Decision, row.Subject });
            table.Property(row => row.Id).IsRequired().IsConcurrencyToken();
        })
        .Table<AgreementRow>("proposal_agreements", TableOwner.Organization, table => table.HasKey(row => row.Id))
        .DeletedAfter(TimeSpan.Zero, (db, now) => db.Set<InboxProposalRow>().Where(row => row.EndsAt <= now))
        .DeletedAfter(CommandMemory.Kept, (db, day) => db.Set<AgreementRow>().Where(row => row.At <= day))
        // A proposal of the backup may have been rejected since.
        .AfterRestore("proposals", (tables, _) => tables.Run("DELETE FROM proposals"))
        .Table<SoleDecisionRow>("sole_decisions", TableOwner.Organization,
            table => table.HasIndex(row => row.TenantId));
}
