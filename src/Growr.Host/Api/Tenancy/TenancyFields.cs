using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Host.Api.Accounts;
using Growr.Host.Node;
using Growr.Host.Tenancy;
using GraphQL.Types;

namespace Growr.Host.Api.Tenancy;

/// <summary>Quotas of organizations, and their deletion.</summary>
internal static class TenancyFields
{
    public static void Add(Gate query, Gate mutation, RecordTypes types, GrowrNode node)
    {
        var (deletion, operators) = (types.Output<OrganizationDeletion>(), Access.To(Act.ManageNode));
        query.Search("organizationUsage",
            "The quota of an organization and what it uses; null if there is none that you may see. Operators can see "
                + "all, admins their own.",
            types.Output<OrganizationUsage>(), Access.To(Act.ReadOrganization), call => UsageAsync(node, call),
            AccountFields.Id("id"));
        mutation.Command("setOrganizationQuota",
            "Replaces the quota of an organization. Repayments, signing in, exports and erasure work with a full "
                + "quota, too.",
            RecordTypes.Required(types.Output<OrganizationView>("Organization")), operators,
            call => SetQuotaAsync(node, call), AccountFields.Id("id"),
            new QueryArgument(RecordTypes.Required(types.Input<Quota>())) { Name = "quota" });
        mutation.Command("deleteOrganization",
            "Deletes an organization for good, with its people, events, documents, keys and books. It must be "
                + "suspended and, unless it is a sandbox, have no open loans and owe nothing. It is gone at once; its "
                + "data is removed in the background (`organizationDeletion`).",
            RecordTypes.Required(deletion), operators, call => DeleteAsync(node, call), AccountFields.Id("id"),
            new QueryArgument(RecordTypes.Required(new StringGraphType()))
            {
                Name = "name",
                Description = "The exact name of the organization, to confirm that you mean this one.",
            });
        query.Field("organizationDeletion", "How far the deletion of an organization is; null if it was not deleted.",
            deletion, operators, call => FindAsync(node, IdOf(call)), AccountFields.Id("id"));
    }

    private static async Task<object?> UsageAsync(GrowrNode node, ApiCall call)
    {
        if (call.Caller.Role is not (Role.NodeOperator or Role.OriginatorAdmin)
            || OrganizationChangeFields.Find(node, call, IdOf(call)) is not { Id: var tenant } found)
            return null;
        var quotas = node.Tenancy.Quotas;
        var traffic = node.Homes is null
            ? quotas.TrafficOf(tenant)
            : await TrafficActor.AskAllAsync(node.Actors, tenant);
        return RecordValue.Of(
            new OrganizationUsage(found.Quota ?? Quota.None, await quotas.StoredBytesAsync(tenant), traffic));
    }

    private static async Task<object?> SetQuotaAsync(GrowrNode node, ApiCall call)
    {
        var change = new OrganizationChange.SetQuota(call.Record<Quota>("quota")) { Command = call.Command };
        return await OrganizationFields.ShownAsync(node, node.ChangeOrganization(IdOf(call), change).OrThrow());
    }

    private static Task<object?> DeleteAsync(GrowrNode node, ApiCall call) =>
        Task.Run<object?>(() => RecordValue.Of(node.Tenancy.Deletions.Begin(IdOf(call), call.Text("name")).OrThrow()));

    private static Task<object?> FindAsync(GrowrNode node, TenantId tenant) =>
        Task.Run<object?>(() => node.Tenancy.Deletions.Find(tenant) is { } found ? RecordValue.Of(found) : null);

    private static TenantId IdOf(ApiCall call) => new(call.Id("id"));
}

/// <summary>What an organization may use of the node, and what it uses.</summary>
/// <param name="Quota">Its limits.</param>
/// <param name="StoredBytes">Bytes of its events, documents, people and audit log.</param>
/// <param name="Traffic">Its requests at the moment.</param>
internal sealed record OrganizationUsage(Quota Quota, long StoredBytes, Traffic Traffic);
