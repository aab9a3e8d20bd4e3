using Growr.Actors.Tenancy;

namespace Growr.Features.Tenancy;

/// <summary>Changes the details of your organization. CONFLICT if they have changed since you read them.</summary>
[Needs(Act.ManageOrganization)]
internal sealed record UpdateOrganization(OrganizationTexts Changes, int ExpectedVersion) : Command<OrganizationView>
{
    protected override Task<OrganizationView> RunAsync(Call call) =>
        call.ShownAsync(call.Change(call.Tenant, Changes.With(call.Command, ExpectedVersion) with
        {
            Policy = Changes.ApprovalPolicy is { } policy
                ? new(call.NewId("policy request"), call.User, policy, null)
                : null,
        }));
}
