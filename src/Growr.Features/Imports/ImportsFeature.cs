using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Node.Hosting;

namespace Growr.Features.Imports;

/// <summary>Lists of the members and loans that an organization had before.</summary>
internal sealed class ImportsFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<MemberImport>().Service<LoanImport>().Service<ListedGuarantors>()
        .DeletedAfter(ImportProposalRow.Kept, (db, day) => db.Set<ImportProposalRow>().Where(row => row.At <= day))
        .Travels("import_proposals")
        .Table<ImportProposalRow>("import_proposals", TableOwner.Organization,
            table => table.HasKey(row => new { row.TenantId, row.ProjectKey }));
}
