namespace Growr.Features.Tenancy;

/// <summary>The organizations you belong to.</summary>
[Named("myOrganizations"), OwnAccount]
internal sealed record ListMyOrganizations : Query<IReadOnlyList<OrganizationView>>
{
    protected override async Task<IReadOnlyList<OrganizationView>> RunAsync(Call call) =>
        call.Node.FindOrganization(call.Tenant) is { } own ? [await call.ShownAsync(own)] : [];
}
