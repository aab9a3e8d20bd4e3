using Growr.Actors.Tenancy;

namespace Growr.Features.Network.Remote;

/// <summary>The funds of this node, to which investments can be handed over. For investors and operators.</summary>
[Named("funds"), Needs(Act.ReadOrganization)]
internal sealed record ListFunds : ListQuery<Page<FundName>>
{
    protected override Task<Page<FundName>> RunAsync(Call call) => Task.FromResult(this.PageOf(
        from one in call.Node.Organizations
        where call.Tenant == MembershipRules.Node && one is { IsFund: true, Status: OrganizationStatus.Active }
        select new FundName(one.Id, one.Name),
        "fund/", one => one.Id.Value));
}

/// <summary>A fund of this node.</summary>
/// <param name="Id">ID of the organization.</param>
/// <param name="Name">Name of the organization.</param>
internal sealed record FundName(TenantId Id, string Name);
