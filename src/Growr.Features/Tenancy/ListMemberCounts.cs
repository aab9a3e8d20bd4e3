using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Tenancy;

/// <summary>Number of people in each organization, by kind and status of account.</summary>
[Named("memberCounts"), Needs(Act.ManageNode)]
internal sealed record ListMemberCounts : ListQuery<Page<MemberCount>>
{
    /// <summary>For the page of one organization.</summary>
    internal TenantId? Only { get; init; }

    protected override async Task<Page<MemberCount>> RunAsync(Call call) =>
        this.PageOf(
            await call.Get<Members>().CountAsync(Only), "member-count/",
            one => $"{one.OrganizationId}/{one.Type}/{one.Status}");
}
