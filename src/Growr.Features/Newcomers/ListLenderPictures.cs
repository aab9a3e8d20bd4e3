using System.Collections.Immutable;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Newcomers;

/// <summary>The logos and photos of some lenders of this node. Those of other nodes are never shown.</summary>
/// <param name="OrganizationIds">IDs of up to 100 organizations.</param>
[Named("lenderPictures"), Anyone]
internal sealed record ListLenderPictures(ImmutableArray<TenantId> OrganizationIds)
    : Query<IReadOnlyList<LenderPicture>>
{
    protected override async Task<IReadOnlyList<LenderPicture>> RunAsync(Call call)
    {
        if (OrganizationIds.Length > LendersMax)
            throw RefusedError.Invalid("organizationIds", $"Give at most {LendersMax}.");
        var ids = OrganizationIds.Select(id => id.Value).ToList();
        var rows = await call.Get<AccountsStore>().DoAsync(db => db.Set<LenderPictureRow>()
            .Where(row => ids.Contains(row.TenantId)).OrderBy(row => row.TenantId).ThenBy(row => row.Kind)
            .Select(row => new { row.TenantId, row.Kind, row.Hash }).ToListAsync());
        return rows.FindAll(row => Ids.IsValid(row.Hash) && Enum.IsDefined(row.Kind))
            .ConvertAll(row => LenderPicture.Of(row.TenantId, row.Kind, row.Hash));
    }

    private const int LendersMax = 100;
}
