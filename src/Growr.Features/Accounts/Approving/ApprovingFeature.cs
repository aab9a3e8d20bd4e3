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
        .OnLeaving(data => data.Tables.Run(DropProposals))
        .Carried(SoleDecisions.Carry).Carried(ProposalJson.Carry)
        .Travels(Fate.GoesBack, "proposals", "proposal_agreements").Travels(Fate.Stays, "sole_decisions")
        .Table<ProposalRow>("proposals", TableOwner.Organization, table =>
        {
            table.HasKey(row => new { row.TenantId, row.Decision, row.Subject });
            table.Property(row => row.Id).IsRequired().IsConcurrencyToken();
        })
        .Table<AgreementRow>("proposal_agreements", TableOwner.Organization, table => table.HasKey(row => row.Id))
        .DeletedAfter(TimeSpan.Zero, (db, now) => db.Set<ProposalRow>().Where(row => row.EndsAt <= now))
        .DeletedAfter(CommandMemory.Kept, (db, day) => db.Set<AgreementRow>().Where(row => row.At <= day))
        .AfterRestore("proposals", (tables, _) => tables.Run(DropProposals))
        .Table<SoleDecisionRow>("sole_decisions", TableOwner.Organization,
            table => table.HasIndex(row => row.TenantId));

    // A proposal of a backup or copy may have been rejected since. For the kinds that are named here that does no harm,
    // because their second admin must send the whole change again.
    private const string DropProposals = """
        DELETE FROM proposals WHERE "Decision" NOT IN
        ('ReversingPayment', 'SettingProvisions', 'ImportingLoans', 'DismissingSpend', 'SigningInvestment')
        """;
}
