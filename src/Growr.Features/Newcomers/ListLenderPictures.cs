using System.Collections.Immutable;
using Growr.Features.Core.Store;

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
        if (OrganizationIds.IsEmpty)
            return [];
        var places = string.Join(", ", OrganizationIds.Select((_, index) => $"@p{index + 1}"));
        var query = new Sql($"""
            SELECT "TenantId", "Kind", "Hash" FROM {LenderPictureRow.Table}
            WHERE "TenantId" IN ({places}) ORDER BY "TenantId", "Kind"
            """, [.. OrganizationIds.Select(id => id.Value)]);
        var rows = await call.Get<AccountsStore>().ReadAsync(query, row => new
        {
            TenantId = row.GetString(0),
            Kind = (LenderPictureKind)row.GetInt32(1),
            Hash = row.GetString(2),
        });
        return rows.FindAll(row => Ids.IsValid(row.Hash) && Enum.IsDefined(row.Kind))
            .ConvertAll(row => LenderPicture.Of(row.TenantId, row.Kind, row.Hash));
    }

    private const int LendersMax = 100;
}
