using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts.Approving;

/// <summary>Finds the proposals that are decided in the inbox, whatever their kind.</summary>
internal sealed class InboxProposals(GrowrNode node, AccountsStore store)
{
    private readonly Dictionary<string, IProposalKind> _kinds =
        node.Features.All<IProposalKind>().ToDictionary(kind => kind.Name);

    /// <summary>Kinds with commands of their own are left out, so that nothing gets past their checks.</summary>
    public async Task<List<ProposalRow>> OpenAsync(TenantId tenant)
    {
        var now = node.Now;
        var rows = await store.DoAsync(db => db.Set<ProposalRow>().AsNoTracking()
            .Where(row => row.TenantId == tenant.Value && (row.EndsAt == null || row.EndsAt > now)).ToListAsync());
        return rows.FindAll(row => _kinds.ContainsKey(row.Decision));
    }

    /// <summary>An ID begins with its kind, which a repeat still needs when the row is gone.</summary>
    public IProposalKind KindOf(string id) =>
        _kinds.GetValueOrDefault(id.Split('-')[0]) ?? throw Proposals.NotOpen;

    /// <summary>Empty if the proposal is not open.</summary>
    public async Task<string> SubjectOfAsync(TenantId tenant, string id) =>
        (await OpenAsync(tenant)).Find(row => row.Id == id)?.Subject ?? "";
}

/// <summary>A <see cref="ProposalKind{TChange}"/>, for callers that do not know the type of its change.</summary>
internal interface IProposalKind
{
    ApprovalRule Rule { get; }

    string Name { get; }

    Task<ProposalText> DescribeAsync(Call call, ProposalRow row);

    Task ConfirmAsync(Call call, string subject, string id);

    Task RejectAsync(Call call, string subject, string id);
}
